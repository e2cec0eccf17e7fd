package dev.rappel.engine.ledger;

import dev.rappel.engine.ledger.Entry.Mark;
import dev.rappel.engine.ledger.Entry.State;
import dev.rappel.engine.module.Undo;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Updates the ledger when a run ends by itself, as opposed to being killed.
 *
 * <p>After a kill, a resumed run continues where the killed one was, even in a rollback. After a settlement it tries
 * again: it repeats the failed task, and everything that followed a reverted change or the start of a block whose
 * {@code always} has run.
 */
public final class Settlement {
    private record HostPlay(String host, int play) {}

    private record HostTask(String host, int play, int task) {}

    /** The first iteration of each host's play that must be done again. */
    private final Map<HostPlay, Place> repeatFrom = new HashMap<>();

    private final Set<HostTask> failedTasks = new HashSet<>();
    private final boolean failed;

    /** The changes whose undo steps have run, in a rollback that has not finished, by machine. */
    private final Map<String, List<Entry>> restored;

    /** @param failed whether the run has failed */
    public Settlement(List<Entry> entries, List<BatchFailure> failures, boolean failed) {
        this.failed = failed;
        this.restored = entries.stream()
                .filter(entry -> entry.isInEffect() && entry.state().hasReached(State.RESTORED))
                .collect(Collectors.groupingBy(entry -> entry.invocation().machine()));
        entries.stream()
                .filter(entry -> entry.isReverting() && entry.undo() instanceof Undo.Steps)
                .filter(entry -> entry.place().task() != Place.REMOVED)
                .forEach(entry -> repeatFrom(entry.place()));
        for (BatchFailure failure : failures) {
            for (BatchFailure.HostState host : failure.hosts()) {
                host.blocks()
                        .forEach(block -> repeatFrom(new Place(failure.play(), block.start(), 0, host.host(), "")));
                failedTasks.add(new HostTask(host.host(), failure.play(), failure.task()));
            }
        }
    }

    private void repeatFrom(Place place) {
        repeatFrom.merge(
                new HostPlay(place.host(), place.play()), place, (one, other) -> one.isBefore(other) ? one : other);
    }

    /** Returns what remains of an entry; empty if it has been reverted. */
    public Optional<Entry> settle(Entry entry) {
        if (entry.isInHook()) {
            return Optional.of(entry.state() == State.FAILED ? entry.with(Mark.OUTDATED) : entry);
        } else if (entry.isUndone()) {
            return Optional.empty();
        }
        Entry settled = entry;
        if (entry.isReverting()) {
            // A later rollback starts over, because a person may have intervened. Without steps there is nothing to do.
            settled = entry.undo() instanceof Undo.Steps
                    ? entry.with(isRestoredFurther(entry) ? State.RESTORED : State.REVERTING)
                    : entry.with(entry.hasSucceeded() ? State.DONE : State.FAILED)
                            .with(Mark.COMMITTED);
        }
        // After a failure, an operator may stop or kill a service to repair it, which is no reason for a rollback.
        settled = settled.withExpiredWatch().without(Mark.SUSPECT);
        boolean outdated = isRepeated(entry.place())
                || entry.has(Mark.SUSPECT)
                || (settled.state() == State.FAILED && hasFailed(entry.place()));
        // What the operator has declared does not cover a later rollback.
        return Optional.of(outdated ? settled.with(Mark.OUTDATED).without(Mark.DECLARED_DONE) : settled);
    }

    /**
     * Whether the rollback has gone on to revert an older change of the same subjects. For example, two tasks have
     * edited one file, and both edits were reverted. The undo steps of the second edit cannot run again: its backup is
     * used up, and the file is no longer what that backup held.
     */
    private boolean isRestoredFurther(Entry entry) {
        return entry.state().hasReached(State.RESTORED)
                && restored.getOrDefault(entry.invocation().machine(), List.of()).stream()
                        .anyMatch(older -> older.id() < entry.id() && older.coversSubjectsOf(entry));
    }

    /** Whether a resumed run may still replay an outcome. After a failure, it checks and queries the hosts again. */
    public boolean stillHolds(TaskOutcome outcome) {
        if (outcome.isInHook()) {
            return true; // The second hook needs the results of the first, whatever has happened in between.
        } else if (isRepeated(outcome.place())) {
            return false;
        }
        return outcome.failed().isPresent()
                ? !hasFailed(outcome.place())
                : !(failed && outcome.invocation().has(Invocation.Trait.READ_ONLY));
    }

    /**
     * Whether a resumed run reuses the result of a lookup. It does not if the iteration has failed or was reverted,
     * unless it is a generated secret, which may be in use by now.
     *
     * @param outcomes those that still hold
     */
    public boolean stillHolds(Ledger.Lookup lookup, Collection<TaskOutcome> outcomes) {
        if (lookup.recorded().generated()) {
            return true;
        }
        Place place = lookup.place();
        return !isRepeated(place)
                && (!hasFailed(place)
                        || outcomes.stream().map(TaskOutcome::place).anyMatch(place::isSameIteration));
    }

    private boolean isRepeated(Place place) {
        Place first = repeatFrom.get(new HostPlay(place.host(), place.play()));
        return first != null && !place.isBefore(first);
    }

    private boolean hasFailed(Place place) {
        return failedTasks.contains(new HostTask(place.host(), place.play(), place.task()));
    }
}
