package dev.rappel.engine.ledger;

import dev.rappel.engine.module.Act;
import java.util.List;

/**
 * Finds the change after which a failure no longer rolls a host back: an irreversible one that has finished after a
 * service was started or restarted in the same play, and was seen to serve. A run applies these rules to its ledger,
 * and a plan to the entries that it predicts.
 */
public final class PointOfNoReturn {
    private PointOfNoReturn() {}

    /**
     * Whether a task that has passed without reporting a change has seen the host's services work: a probe has, a task
     * that ran nothing but checks on the host, and a command.
     */
    public static boolean seesServices(boolean probe, List<Act> acts, List<Entry> changes) {
        return probe
                || (!acts.isEmpty()
                        && acts.stream()
                                .allMatch(act -> act.kind() == Act.Kind.CHECK
                                        && !act.steps().isEmpty()))
                || changes.stream().anyMatch(Entry::isIrreversible);
    }

    /** Returns a change after such a task or a guard has seen its host's services work. */
    public static Entry served(Entry change) {
        return change.state() == Entry.State.DONE && change.loadsService() ? change.with(Entry.Mark.SERVED) : change;
    }

    /** Returns a change as it starts after the earlier ones of its host. */
    public static Entry started(Entry change, List<Entry> earlier) {
        boolean afterServing = change.isIrreversible()
                && earlier.stream()
                        .anyMatch(other -> other.has(Entry.Mark.SERVED)
                                && other.place().play() == change.place().play()
                                && other.invocation()
                                        .machine()
                                        .equals(change.invocation().machine()));
        return afterServing ? change.with(Entry.Mark.AFTER_SERVING) : change;
    }

    public static boolean isPassedBy(Entry change) {
        return change.isIrrevocablyDone() && change.has(Entry.Mark.AFTER_SERVING);
    }
}
