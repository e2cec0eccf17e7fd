package dev.rappel.modules;

import dev.rappel.engine.module.Module;
import java.util.Map;

/** A module that may interrupt a service, whatever its arguments are. */
public interface DisruptingModule<A extends Record, S> extends Module<A, S> {
    @Override
    default boolean mayDisrupt(Map<String, String> arguments) {
        return true;
    }
}
