package dev.rappel.engine.plan;

import dev.rappel.engine.module.Act;
import java.util.List;
import java.util.Optional;

/**
 * One task of a plan.
 *
 * @param number counting from 0 within its play
 * @param title the task's name with its templates filled in as far as they are the same everywhere,
 *     or the module's name
 * @param module the module's name
 * @param where {@code file:line:column}
 * @param follows the earlier tasks of which it asks whether they changed anything
 * @param changedEarlier the hosts for which it changed something in the run that is resumed
 * @param outlooks for each host on which it is done, in the play's order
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

    /** A task of a play, both by their numbers. */
    public record Followed(int play, int task) {}

    /** A task that asks no other one. */
    public TaskPlan(
            int number, String title, String module, String where, List<HostOutlook> outlooks) {
        this(number, title, module, where, List.of(), List.of(), outlooks);
    }

    /**
     * @param host the host that it is done for
     * @param turns one, or one for each element of a loop
     */
    public record HostOutlook(String host, List<PlannedOutcome> turns) {
        public HostOutlook {
            turns = List.copyOf(turns);
        }

        HostOutlook withTurns(List<PlannedOutcome> others) {
            return new HostOutlook(host, others);
        }
    }

    /** Whether it goes on only once a person has answered. */
    public boolean asks() {
        return outlooks.stream()
                .flatMap(o -> o.turns().stream())
                .anyMatch(turn ->
                        turn instanceof PlannedOutcome.Acts(var acts, var _, var _)
                                && acts.stream().anyMatch(a -> a.kind() == Act.Kind.ASK));
    }

    public Optional<HostOutlook> on(String host) {
        return outlooks.stream().filter(o -> o.host().equals(host)).findFirst();
    }

    TaskPlan withOutlooks(List<HostOutlook> others) {
        return new TaskPlan(number, title, module, where, follows, changedEarlier, others);
    }

    /** The outcomes on a host; none if the task was not planned there. */
    public List<PlannedOutcome> turns(String host) {
        return on(host).map(HostOutlook::turns).orElse(List.of());
    }
}
