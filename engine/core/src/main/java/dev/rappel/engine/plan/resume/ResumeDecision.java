package dev.rappel.engine.plan.resume;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.TaskOutcome;
import dev.rappel.engine.module.ResumePoint;
import java.util.Optional;

/** What a run does with a call, given the runs that it continues. {@link ResumeRules} decides. */
public sealed interface ResumeDecision<S> {
    Reason reason();

    /** No earlier run has changed the host for the call. It is observed, and performs the acts that it needs. */
    record Run<S>(Reason reason) implements ResumeDecision<S> {}

    /** Like {@link Run}, for a call that has changed the host before. The plan says so if that cannot be undone. */
    record Repeat<S>(Reason reason) implements ResumeDecision<S> {}

    /** The call was cut off after a resume point. It is observed with that, and performs the acts that it still needs. */
    record Continue<S>(Reason reason, ResumePoint point) implements ResumeDecision<S> {}

    /**
     * The call performs nothing. Its module computes the result from this state and from what the acts returned.
     *
     * @param supersededBy the last of the later changes without which the call would need acts
     */
    record Confirm<S>(Reason reason, S state, Optional<Entry> supersededBy) implements ResumeDecision<S> {}

    /** The call ends as it did before, with or without a failure. */
    record Replay<S>(Reason reason, TaskOutcome outcome, Optional<Entry> supersededBy) implements ResumeDecision<S> {}

    default Optional<Entry> supersededBy() {
        return Optional.empty();
    }

    enum Reason {
        /** No run has finished the call with these arguments. */
        NOT_FINISHED,
        /** Its change had started when the run was killed. */
        END_NOT_RECORDED,
        /** It has failed. The failure is replayed until a run has ended because of it. */
        FAILED,
        /** Its task has tolerated its failure. */
        TOLERATED,
        /** Its change rests on work that has been reverted or redone. */
        OUTDATED,
        ARGUMENTS_CHANGED,
        /** This run changes the host first, which the call cannot have picked up. */
        FOLLOWS_NEW_CHANGE,
        /** It has changed nothing, and nothing has hidden what it saw. */
        NOTHING_CHANGED,
        /** The host shows its change. */
        IN_PLACE,
        /** The host no longer shows its change, and no later change explains that. */
        DRIFTED,
        /** Later changes have replaced what it did or saw. */
        SUPERSEDED,
        /** Its result is a secret that the journal does not hold, and no remaining task needs it. */
        RESULT_LOST,
        /** Its result is such a secret, and a remaining task may need it. */
        RESULT_NEEDED,
        /** Evaluating its arguments would repeat a lookup whose result the journal does not hold. */
        LOOKUP_LOST,
        /** The operator has said that it need not run again. */
        DECLARED_DONE;

        /** Explains in a plan why a command runs again. */
        public String whyRepeated() {
            return "runs again: "
                    + switch (this) {
                        case END_NOT_RECORDED -> "its end was not recorded";
                        case FAILED -> "it failed";
                        case OUTDATED -> "the work before it has been reverted or changed";
                        case ARGUMENTS_CHANGED -> "its arguments have changed";
                        case RESULT_NEEDED -> "a remaining task may need its secret result, which was not stored";
                        default -> "its result no longer holds";
                    };
        }
    }
}
