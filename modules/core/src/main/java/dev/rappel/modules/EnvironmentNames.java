package dev.rappel.modules;

import java.util.Set;
import java.util.regex.Pattern;

/** Validates the names in a task's {@code environment}. */
public final class EnvironmentNames {
    private static final Pattern VALID = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

    private EnvironmentNames() {}

    /** Rejects names that a shell does not accept for a variable. */
    public static void check(Set<String> names) {
        for (String name : names) {
            if (!VALID.matcher(name).matches()) {
                throw new IllegalArgumentException("`" + name + "` is not a valid environment variable name");
            }
        }
    }
}
