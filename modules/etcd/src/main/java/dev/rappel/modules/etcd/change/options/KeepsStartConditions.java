package dev.rappel.modules.etcd.change.options;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Effect;
import dev.rappel.modules.etcd.change.leadership.LeadershipTransfer;
import dev.rappel.modules.etcd.member.discovery.PlannedMemberStart;
import java.util.List;

/**
 * Marks an act that changes none of the files, packages, addresses and data that a member needs. What the plan finds
 * about those therefore still holds after the act.
 */
public record KeepsStartConditions() implements Effect {
    /** Whether the plan's findings about a host still hold after these acts on it. */
    public static boolean holdAfter(List<Act> earlier) {
        return earlier.stream()
                .allMatch(act -> !act.kind().changes()
                        || act.effects(KeepsStartConditions.class).findAny().isPresent()
                        || act.effects(PlannedMemberStart.class).findAny().isPresent()
                        || LeadershipTransfer.is(act));
    }

    /** Returns what may still remove a blocker that the plan has found on a host. */
    public static Change.Lifted liftedAfter(List<Act> earlier) {
        return holdAfter(earlier) ? Change.Lifted.BY_PROGRAMS : Change.Lifted.BY_ACTS;
    }
}
