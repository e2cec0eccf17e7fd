package dev.rappel.engine.module;

import java.util.Map;

/**
 * What a guard has found out about the hosts before a plan.
 *
 * @param byHost the values for variables that the operator has not set
 * @param notices about the inventory; any line after the first is meant to be copied
 */
public record InferredVariables(Map<String, Map<String, String>> byHost, Notices notices) {
    public static final InferredVariables NONE = new InferredVariables(Map.of(), Notices.NONE);

    public InferredVariables {
        byHost = Map.copyOf(byHost);
    }
}
