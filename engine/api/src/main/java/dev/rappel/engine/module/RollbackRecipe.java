package dev.rappel.engine.module;

import java.util.List;
import java.util.Optional;

/**
 * Instructions for undoing a run's changes, in the form of a playbook to run with the same inventory and limit.
 *
 * @param playbook a file name, looked up in the directory of the run's playbook, or empty to use the run's playbook
 * @param variables {@code NAME=VALUE} arguments for {@code -e}, which override the run's variables
 * @param inputs the placeholders in those values
 * @param dropped variables of the run that must not be passed to the rollback
 * @param hostsVariable a variable that receives the hosts with unfinished changes in the current play. If there are
 *     no such hosts, the rollback is not offered.
 */
public record RollbackRecipe(
        Optional<String> playbook,
        List<String> variables,
        List<Input> inputs,
        List<String> dropped,
        Optional<String> hostsVariable) {
    public RollbackRecipe {
        variables = List.copyOf(variables);
        inputs = List.copyOf(inputs);
        dropped = List.copyOf(dropped);
    }

    /** A value that the operator must supply, and its placeholder. */
    public record Input(String placeholder, String description) {}
}
