package dev.rappel.engine.run;

import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.HostPartitions;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Optional;

/**
 * Rolls back a host that is partway through a play when another host of its batch fails, because the unfinished
 * host's service may be stopped. Changes up to the last one that needed a guard are kept, because undoing them would
 * interrupt the host again; a change whose member is still down does not count.
 * If nothing was interrupted and any change is irreversible, all changes are kept, since a
 * successful run passes through the same state.
 *
 * @param task the number of the task that failed
 */
record UnfinishedHostRollback(RunContext context, HostPartitions parts, String host, int task) {

    /** Whether the host was rolled back, and the failure if its rollback failed. */
    record Result(boolean rolledBack, Optional<HostFailure> failure) {}

    Result rollBack(HostFailure failed) {
        List<StartedChange> all = context.changes().begun(host);
        List<StartedChange> unguarded = all.subList(afterGuards(all), all.size());
        // An irreversible change of the failed task is excluded, as it is on the failed host.
        List<StartedChange> kept =
                unguarded.stream().filter(b -> isIrreversible(b) && isOfTask(b)).toList();
        List<StartedChange> toUndo =
                unguarded.stream().filter(b -> !kept.contains(b)).toList();
        if (toUndo.isEmpty()
                || (unguarded.stream().anyMatch(UnfinishedHostRollback::isIrreversible)
                        && unguarded.stream().noneMatch(StartedChange::disrupts))) {
            return new Result(false, Optional.empty());
        }
        Optional<Failure> stuck = new Rollback(context, parts).undo(host, toUndo, unguarded.size() < all.size());
        context.changes().close(host);
        if (stuck.isPresent()) {
            Failure why = Failure.of(Failure.Kind.FAILED, "was partially changed when " + failed.host() + " failed");
            return new Result(
                    false, Optional.of(new HostFailure(host, why, Optional.empty(), false).stuck(stuck.get(), toUndo)));
        }
        kept.forEach(b -> context.reportKept(b, "cannot be rolled back"));
        return new Result(true, Optional.empty());
    }

    private static int afterGuards(List<StartedChange> all) {
        int after = 0;
        for (int i = 0; i < all.size(); i++) {
            after = all.get(i).needsSecondInterruption() ? i + 1 : after;
        }
        return after;
    }

    private static boolean isIrreversible(StartedChange change) {
        return change.undo() instanceof Undo.Impossible;
    }

    private boolean isOfTask(StartedChange change) {
        return change.place().task() == task;
    }
}
