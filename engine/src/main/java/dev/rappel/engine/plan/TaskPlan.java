package dev.rappel.engine.plan;

import dev.rappel.engine.module.Act;
import java.util.List;
import java.util.Optional;

/**
 * One task of a plan.
 *
 * @param number the zero-based index within its play
 * @param title the task's name, rendered if it is the same on all hosts, or the module's name
 * @param module the module's name
 * @param where {@code file:line:column}
 * @param follows the earlier tasks whose {@code changed} result this task tests
 * @param changedEarlier the hosts that it changed in the run being resumed
 * @param outlooks the outcomes on each host that runs it, in the play's order
 */
public record TaskPlan(
        int number,
        String title,
        String module,
        String where,
        List<Followed> follows,
        List<String> changedEarlier,
        List<HostOutlook> outlooks) {
    public TaskPlan {
        follows = List.copyOf(follows);
        changedEarlier = List.copyOf(changedEarlier);
        outlooks = List.copyOf(outlooks);
    }

    /** Identifies a task by play and task index. */
    public record Followed(int play, int task) {}

    /** Creates a plan for a task that does not depend on another task's changes. */
    public TaskPlan(int number, String title, String module, String where, List<HostOutlook> outlooks) {
        this(number, title, module, where, List.of(), List.of(), outlooks);
    }

    /**
     * @param host the host that the task runs for
     * @param iterations one outcome per iteration
     */
    public record HostOutlook(String host, List<PlannedOutcome> iterations) {
        public HostOutlook {
            iterations = List.copyOf(iterations);
        }

        HostOutlook withIterations(List<PlannedOutcome> others) {
            return new HostOutlook(host, others);
        }
    }

    /** Whether the task waits for user input. */
    public boolean asks() {
        return outlooks.stream()
                .flatMap(o -> o.iterations().stream())
                .anyMatch(iteration -> iteration instanceof PlannedOutcome.Acts(var acts, var _, var _)
                        && acts.stream().anyMatch(a -> a.kind() == Act.Kind.ASK));
    }

    public Optional<HostOutlook> on(String host) {
        return outlooks.stream().filter(o -> o.host().equals(host)).findFirst();
    }

    TaskPlan withOutlooks(List<HostOutlook> others) {
        return new TaskPlan(number, title, module, where, follows, changedEarlier, others);
    }

    /** The outcomes on a host; none if the task was not planned there. */
    public List<PlannedOutcome> iterations(String host) {
        return on(host).map(HostOutlook::iterations).orElse(List.of());
    }
}
