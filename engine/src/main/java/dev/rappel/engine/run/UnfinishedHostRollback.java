package dev.rappel.engine.run;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.HostPartitions;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Optional;

/**
 * A host that is half-way through a play when another one of its batch fails: what it served may be
 * stopped, so it is put back as well. What a guard had to allow stays, because it would have to be
 * interrupted a second time; and so does all where nothing was interrupted and something cannot be
 * taken back: that is a state which the play goes through anyway.
 *
 * @param task the number of the task that failed
 */
record UnfinishedHostRollback(RunContext context, HostPartitions parts, String host, int task) {

    /** The result: whether anything was rolled back, and a failure of that. */
    record End(boolean putBack, Optional<HostFailure> wrong) {}

    End putBack(HostFailure failed) {
        List<StartedChange> all = context.changes().begun(host);
        List<StartedChange> free = all.subList(afterGuards(all), all.size());
        // On the host that failed it is not counted either.
        List<StartedChange> stays = free.stream().filter(b -> isFinal(b) && isOfTask(b)).toList();
        List<StartedChange> back = free.stream().filter(b -> !stays.contains(b)).toList();
        if (back.isEmpty()
                || (free.stream().anyMatch(UnfinishedHostRollback::isFinal)
                        && free.stream().noneMatch(UnfinishedHostRollback::interrupted))) {
            return new End(false, Optional.empty());
        }
        Optional<Failure> stuck =
                new Rollback(context, parts).undo(host, back, free.size() < all.size());
        context.changes().close(host);
        if (stuck.isPresent()) {
            Failure why =
                    Failure.of(
                            Failure.Kind.FAILED, "was half done when " + failed.host() + " failed");
            return new End(
                    false,
                    Optional.of(
                            new HostFailure(host, why, Optional.empty(), false)
                                    .stuck(stuck.get(), back)));
        }
        stays.forEach(b -> context.stays(b, "cannot be rolled back"));
        return new End(true, Optional.empty());
    }

    private static int afterGuards(List<StartedChange> all) {
        int after = 0;
        for (int i = 0; i < all.size(); i++) {
            after = all.get(i).needsSecondInterruption() ? i + 1 : after;
        }
        return after;
    }

    private static boolean isFinal(StartedChange begun) {
        return begun.undo() instanceof Undo.Impossible;
    }

    private boolean isOfTask(StartedChange begun) {
        return begun.place().task() == task;
    }

    private static boolean interrupted(StartedChange begun) {
        return begun.acts().stream().anyMatch(Act::disrupts);
    }
}
