package dev.rappel.engine.module;

import java.util.List;
import java.util.Optional;

/**
 * How to undo what a run has changed so far: a playbook to run with the same inventory and limit.
 *
 * @param playbook a file name, looked up beside the run's playbook; empty for the run's own
 * @param variables {@code NAME=VALUE} arguments for {@code -e}, which override the run's
 * @param inputs the placeholders in those values
 * @param dropped variables of the run that must not be passed on
 * @param hostsVariable a variable that receives the hosts whose change in the current play is
 *     unfinished; while there is no such host, the rollback is not offered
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
