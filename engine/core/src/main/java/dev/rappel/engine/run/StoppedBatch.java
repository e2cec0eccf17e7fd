package dev.rappel.engine.run;

import dev.rappel.engine.ledger.BatchFailure;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.control.StopCause;
import dev.rappel.engine.run.rollback.HostFailure;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.turn.Ending;
import java.util.List;
import java.util.Optional;

/** Handles the hosts of a batch whose members are down when a stop request ends its schedule. See {@link StopCause}. */
record StoppedBatch(
        RunLog log, PendingStarts starts, RunControl control, BatchTaskRunner runner, RecoveryRunner recovery) {

    /** After a hang-up, runs the tasks of each such host until its services are back. */
    Ending bringMembersBack() {
        if (!control.stopCause().equals(Optional.of(StopCause.HANG_UP))) {
            return Ending.NEXT;
        }
        for (String host : runner.queue().hosts()) {
            Ending ending = advance(host);
            if (!ending.goesOn()) {
                return ending;
            }
        }
        return Ending.NEXT;
    }

    private Ending advance(String host) {
        List<String> alone = List.of(host);
        runner.queue().admit(alone);
        Ending ending = Ending.NEXT;
        try {
            while (ending.goesOn()
                    && !runner.isDone(host)
                    && starts.isPendingInPlay(host)
                    && !control.isUnanswered(host)) {
                ending = runner.run(alone, runner.nextTask(host));
            }
        } catch (InterruptedException stopped) {
            // The member has come back in the middle of a task, or the task has asked a question.
        }
        return ending;
    }

    /** Rolls back the hosts whose members are still down, as after a failure. Returns empty if none is rolled back. */
    Optional<List<HostFailure>> rollBack() throws InterruptedException {
        List<String> down =
                runner.queue().hosts().stream().filter(this::hasMemberDown).toList();
        if (down.isEmpty()
                || !control.settings().rollsBack()
                || control.stopCause().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(recovery.fail(
                runner.queue().play(),
                runner.nextTask(down.getFirst()),
                down.stream().map(BatchFailure.HostState::stopped)));
    }

    private boolean hasMemberDown(String host) {
        return !runner.isDone(host) && !log.ledger().awaited(host).isEmpty();
    }
}
