package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.BatchFailure;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.resolve.ReplayedValues;
import dev.rappel.engine.plan.undo.UndoBlockers;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.guard.RecordedChange;
import dev.rappel.engine.run.guard.RunGuards;
import dev.rappel.engine.run.rollback.HostFailure;
import dev.rappel.engine.run.rollback.HostRollback;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.TaskInputs;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs a plan that reverts changes instead of running the playbook: an {@code undo}, or a rollback that was killed. */
record ReversalRun(
        RunLog log,
        RunControl control,
        TaskInputs inputs,
        RunGuards runGuards,
        FailureHandling failureHandling,
        Plan plan,
        List<Play> plays) {

    /** Returns the hosts that have failed. */
    List<HostFailure> run() throws Failure, InterruptedException {
        Ledger ledger = plan.resumed();
        ReplayedValues.restore(plays, ledger, inputs.inventory(), inputs.values());
        List<HostFailure> failures = new ArrayList<>();
        for (BatchFailure failure : ledger.failures()) {
            new RollbackTracker(log, inputs).enter(plays.get(failure.play()));
            announce(failure.play(), plays.get(failure.play()).title());
            failures.addAll(failureHandling.finish(runGuards.of(failure.play()), failure));
        }
        if (!ledger.undoing().isEmpty()) {
            announce(0, "Undo " + ledger.origin());
            undo(ledger.undoable());
        }
        return failures;
    }

    private void announce(int play, String title) {
        log.emit(new Event.PlayStarted(
                log.now(), play, title, plan.plays().get(play).hosts(), true));
    }

    /** Reverts one host at a time, and stops at the first that cannot be reverted. */
    private void undo(Map<String, List<Entry>> undoable) throws Failure, InterruptedException {
        for (String host : plan.plays().getFirst().hosts()) {
            control.stop().check();
            List<Entry> entries = undoable.getOrDefault(host, List.of());
            reserve(host, entries);
            // The host may have been edited while it waited for its turn.
            Optional<PlannedOutcome.Blocked> blocker = UndoBlockers.find(
                            entries,
                            entry -> runGuards.change(entry).host(),
                            entry -> runGuards.change(entry).call())
                    .values()
                    .stream()
                    .findFirst();
            if (blocker.isPresent()) {
                throw Failure.of(Failure.Kind.FAILED, host + " cannot be undone")
                        .why(blocker.get().why())
                        .help(blocker.get().help());
            }
            Optional<Failure> stuck = new HostRollback(log, control, runGuards, host).undo(entries);
            if (stuck.isPresent()) {
                throw Failure.of(Failure.Kind.STUCK, host + " could not be undone")
                        .why(stuck.get().getMessage())
                        .help(stuck.get().help())
                        .evidence(stuck.get().evidence());
            }
        }
    }

    /** Waits for other runs before a host's undo begins, so that giving up leaves nothing to repair. */
    private void reserve(String host, List<Entry> entries) throws Failure, InterruptedException {
        try {
            for (Entry entry : entries.stream().filter(Entry::isInEffect).toList()) {
                RecordedChange change = runGuards.change(entry);
                control.stop().interruptibly(() -> {
                    runGuards.reservations().reserve(change.guards(), change.place(), change.membersAffectedByUndo());
                    return true;
                });
            }
        } catch (Failure failure) {
            // The rollback meets any other failure again, and reports it.
            if (failure.kind() == Failure.Kind.LOCKED) {
                throw HostFailure.combine(
                        List.of(new HostFailure(host, failure, Optional.empty(), false)),
                        log.ledger().hasChangedHosts());
            }
        }
    }
}
