package dev.rappel.engine.plan.resolve;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.TaskIndex;
import dev.rappel.engine.ledger.TaskOutcome;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ResumePoint;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The part of a ledger that concerns one call.
 *
 * @param attempts its changes that are still in effect, oldest first
 * @param finished the last of them, if it ran to its end with the same arguments and is not outdated
 * @param outcome how it ended with the same arguments, if that can be replayed
 * @param later the host's changes at later places in the playbook, in the order in which they were made
 * @param follows the tasks whose changes make the finished call run, as a handler or through its condition
 * @param batches those that had started by the time of the finished change
 */
public record CallHistory(
        List<Entry> attempts,
        Optional<Entry> finished,
        Optional<TaskOutcome> outcome,
        List<Entry> later,
        List<TaskIndex> follows,
        List<Ledger.Batch> batches,
        Set<Fact> facts) {

    /** A call that no earlier run has reached. */
    static final CallHistory NONE =
            new CallHistory(List.of(), Optional.empty(), Optional.empty(), List.of(), List.of(), List.of(), Set.of());

    /** Returns the history of a call that ends with this result, unless one of the tasks that it follows changes the host. */
    static CallHistory ofOtherRun(Entry done, Value.MapValue result, List<TaskIndex> follows) {
        TaskOutcome outcome =
                new TaskOutcome(done.place(), done.invocation(), result, ModuleCall.nothing(), Optional.empty());
        return new CallHistory(
                List.of(),
                Optional.empty(),
                Optional.of(outcome),
                List.of(),
                follows,
                List.of(),
                Set.of(Fact.DONE_BY_OTHER_RUN));
    }

    public enum Fact {
        /** An unfinished run that this one does not continue has done its work. */
        DONE_BY_OTHER_RUN,
        /** The call is still due, and follows a change of a killed run. */
        FOLLOWS_KILL,
        /** Its host has finished its play. */
        PLAY_FINISHED,
        /** Its host has finished its play, and was changed in it. */
        TURN_FINISHED,
        /**
         * It follows a change of that play, and a later play has run a command or interrupted a service on any host.
         * That may have changed what the call sees, such as the host's role.
         */
        PLAY_SUPERSEDED,
        /** Its registered result contained a secret, which journals do not hold. */
        RESULT_LOST,
        /** Its own conditions or a remaining task may read that result. */
        RESULT_NEEDED
    }

    public boolean has(Fact fact) {
        return facts.contains(fact);
    }

    /** Whether the call has changed the host, and therefore still reports a change. */
    public boolean hasChanged() {
        return attempts.stream().anyMatch(Entry::reportsChange);
    }

    /** Returns the last attempt, if the operator has said that it need not be repeated. */
    public Optional<Entry> declaredDone() {
        return attempts.reversed().stream().findFirst().filter(last -> last.has(Entry.Mark.DECLARED_DONE));
    }

    /** Whether the call has ended, so that it may need no acts. */
    public boolean hasEnded() {
        return finished.isPresent() || outcome.isPresent();
    }

    /** Returns the last attempt that has a {@link ResumePoint}, if it and all later ones were cut off. */
    public Optional<Entry> resumable() {
        return attempts.reversed().stream()
                .takeWhile(entry -> entry.state() == Entry.State.STARTED && !entry.has(Entry.Mark.OUTDATED))
                .filter(entry -> pointOf(entry).isPresent())
                .findFirst();
    }

    public static Optional<ResumePoint> pointOf(Entry entry) {
        return entry.acts().reversed().stream()
                .flatMap(act -> act.effects(ResumePoint.class))
                .findFirst();
    }

    /** Returns the history for a retry, which executes the call again. */
    CallHistory forRetry() {
        return new CallHistory(attempts, Optional.empty(), Optional.empty(), List.of(), List.of(), List.of(), facts);
    }
}
