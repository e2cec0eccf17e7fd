package dev.rappel.engine.plan;

import java.util.List;

/**
 * The task of {@code rappel exec}.
 *
 * @param pattern the hosts to run it on
 * @param arguments {@code -a}, as given; empty if the module gets none
 */
public record AdHocTask(String pattern, String module, String arguments) {
    /** Returns the arguments of {@code rappel exec} that repeat this task, unquoted. */
    List<String> commandLine() {
        return arguments.isEmpty() ? List.of(pattern, "-m", module) : List.of(pattern, "-m", module, "-a", arguments);
    }
}
