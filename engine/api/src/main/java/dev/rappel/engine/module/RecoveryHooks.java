package dev.rappel.engine.module;

import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Optional methods of a {@link Module} for lost connections, failed rollbacks and resumed runs. */
public interface RecoveryHooks<A extends Record, S> {
    /**
     * Returns how long to wait, after a connection loss during an act, for the host to reach the desired state by
     * itself, for example by booting and starting the service. If the duration is zero, the act fails and is rolled
     * back. Has no side effects.
     *
     * @param state the state observed after reconnecting, which differs from the desired state
     */
    default Duration settlingTime(S state, ModuleCall<A> call) {
        return Duration.ZERO;
    }

    /**
     * Returns a one-line explanation of a rollback script's failure. The text is printed after a colon, above the
     * script's last lines of output. Has no side effects.
     */
    default String undoFailure(ScriptResult reply) {
        return reply.err()
                .lines()
                .filter(line -> !line.isBlank())
                .findFirst()
                .orElse("a script exited with status " + reply.status());
    }

    /**
     * Returns why {@code undo} must not revert these finished acts any more, although their own subjects are unchanged.
     * The rollback of a failed run does not ask. Read-only.
     */
    default Optional<GuardVerdict.Denied> refusalToUndo(HostAccess host, ModuleCall<A> call, List<Act> acts)
            throws Failure, InterruptedException {
        return Optional.empty();
    }

    /**
     * Whether the result selects the current phase of a multi-phase procedure, and that phase cannot be derived from
     * the hosts' state alone. If so, a resumed run passes the earlier result as {@link ModuleCall#resumed}.
     */
    default boolean choosesPhase() {
        return false;
    }

    /** Returns how to record a {@link ResumePoint} for an act. It is observed before the first act of the change. */
    default ObservationMethod<Optional<ResumePoint>> resumePoint(ModuleCall<A> call, Act act) {
        return new ObservationMethod.Known<>(Optional.empty());
    }

    /**
     * Whether a resumed run repeats the acts even though they finished, because they are harmless
     * and a fresh result is more useful.
     */
    default boolean repeatsOnResume() {
        return false;
    }
}
