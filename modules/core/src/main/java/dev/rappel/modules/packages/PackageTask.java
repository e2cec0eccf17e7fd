package dev.rappel.modules.packages;

import dev.rappel.modules.DisruptingModule;
import java.util.Map;

/** A module that changes packages, whose scripts may restart services. */
public interface PackageTask<A extends Record, S> extends DisruptingModule<A, S> {
    /** A package that is installed stays so, but a new repository may bring a newer version. */
    @Override
    default boolean mayDisruptAfterSideEffect(Map<String, String> arguments) {
        return arguments.containsKey("upgrade")
                || !arguments.getOrDefault("state", "present").matches("present|installed|absent|removed");
    }
}
