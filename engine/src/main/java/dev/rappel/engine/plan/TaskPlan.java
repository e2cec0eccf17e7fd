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
 * @param readOnly whether the task cannot modify any host, whatever state it finds
 * @param onFailure whether the task runs only to rescue a failure
 * @param follows the earlier tasks whose {@code changed} result this task tests
 * @param changedEarlier the hosts that it changed in the run being resumed
 * @param hostPlans the outcomes on each host that runs it, in the play's order
 */
public record TaskPlan(
        int number,
        String title,
        String module,
        String where,
        boolean readOnly,
        boolean onFailure,
        List<Followed> follows,
        List<String> changedEarlier,
        List<HostPlan> hostPlans) {
    public TaskPlan {
        follows = List.copyOf(follows);
        changedEarlier = List.copyOf(changedEarlier);
        hostPlans = List.copyOf(hostPlans);
    }

    /** Identifies a task by play and task index. */
    public record Followed(int play, int task) {}

    /** Creates a plan for a task that does not depend on another task's changes. */
    public TaskPlan(int number, String title, String module, String where, List<HostPlan> hostPlans) {
        this(number, title, module, where, false, false, List.of(), List.of(), hostPlans);
    }

    /**
     * @param host the host that the task runs for
     * @param iterations one outcome per iteration
     */
    public record HostPlan(String host, List<PlannedOutcome> iterations) {
        public HostPlan {
            iterations = List.copyOf(iterations);
        }

        HostPlan withIterations(List<PlannedOutcome> others) {
            return new HostPlan(host, others);
        }
    }

    /** Whether the task waits for user input. */
    public boolean isInteractive() {
        return hostPlans.stream()
                .flatMap(o -> o.iterations().stream())
                .anyMatch(iteration -> iteration instanceof PlannedOutcome.Acts(var acts, var _, var _)
                        && acts.stream().anyMatch(a -> a.kind() == Act.Kind.ASK));
    }

    public Optional<HostPlan> on(String host) {
        return hostPlans.stream().filter(o -> o.host().equals(host)).findFirst();
    }

    TaskPlan withHostPlans(List<HostPlan> others) {
        return new TaskPlan(number, title, module, where, readOnly, onFailure, follows, changedEarlier, others);
    }

    /** The outcomes on a host; none if the task was not planned there. */
    public List<PlannedOutcome> iterations(String host) {
        return on(host).map(HostPlan::iterations).orElse(List.of());
    }
}
