package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.journal.Omissions;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.OpenHooks;
import dev.rappel.engine.ledger.OpenHooks.Stage;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.plan.resume.DrainedHosts;
import dev.rappel.engine.playbook.model.Hook;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Optional;

/**
 * Runs the hooks of one host in one play. Each stage is journalled before it begins, so a resumed run knows what is due.
 *
 * @param runner one that runs nothing else
 */
record HookRun(RunLog log, RunControl control, RunPlaybook playbook, BatchTaskRunner runner, String host) {

    /** Runs what remains of the first hook. Returns its failure, after which the host must not be interrupted. */
    Optional<Failure> before() throws InterruptedException {
        Optional<Stage> stage = log.ledger().openHooks(play(), host).map(OpenHooks::stage);
        if (stage.equals(Optional.of(Stage.BEFORE_FINISHED))) {
            return Optional.empty();
        } else if (stage.equals(Optional.of(Stage.AFTER_BEGUN))) {
            // The second hook may have taken back any part of the first, and could not finish while the member was
            // down.
            close();
        }
        control.checkStop(List.of(host));
        try {
            requireNoOtherDrained();
        } catch (Failure hazard) {
            return Optional.of(hazard);
        }
        playbook.resetHookValues(play(), host);
        try {
            log.emitDurably(progress(Stage.BEFORE_BEGUN));
            Optional<Failure> failure = runner.runHook(host, Hook.BEFORE);
            if (failure.isEmpty()) {
                log.emitDurably(progress(Stage.BEFORE_FINISHED));
            }
            return failure.map(why -> wrap("not interrupted, because its `before` hook has failed", why));
        } catch (Failure unwritten) {
            return Optional.of(unwritten);
        } finally {
            playbook.saveHookValues(play(), host);
        }
    }

    /** The plan expects each due hook to run first, but that of a host which does not serve cannot. */
    private void requireNoOtherDrained() throws Failure {
        List<OpenHooks> others = log.ledger().openHooks().stream()
                .filter(open -> !open.host().equals(host) && !open.titles().isEmpty() && isPeer(open))
                .toList();
        // A member that is down gets no requests anyway.
        if (others.isEmpty() || log.ledger().entries(host).stream().anyMatch(Entry::leavesMemberDown)) {
            return;
        }
        Ledger ledger = log.ledger().ledger();
        List<Hazard> hazards = others.stream()
                .filter(open -> Omissions.includes(ledger, open))
                .map(open -> DrainedHosts.beside(open, ledger.origin(), host))
                .toList();
        log.notices().admit(new Place(play(), Place.REMOVED, 0, host, "the `before` hook"), Notices.of(hazards));
    }

    /** Partitions roll at the same time, each with hooks of its own. */
    private boolean isPeer(OpenHooks other) {
        return other.play() == play()
                && playbook.partitions(play()).partitionOf(host).contains(other.host());
    }

    /** Runs what remains of the second hook, even after a stop request. Returns its failure. */
    Optional<Failure> after() throws InterruptedException {
        playbook.completeHookValues(play(), host);
        log.tryEmitDurably(progress(Stage.AFTER_BEGUN));
        Optional<Failure> failure = control.despiteStop(host, () -> runner.runHook(host, Hook.AFTER));
        if (failure.isEmpty()) {
            close();
        }
        return failure.map(why -> wrap("its `after` hook has failed", why));
    }

    /** A hook's task often runs on another host, whose loss must not be taken for that of this one. */
    private static Failure wrap(String what, Failure cause) {
        return Failure.of(Failure.Kind.FAILED, what).why(cause.what()).help(cause.help());
    }

    private void close() {
        log.tryEmitDurably(progress(Stage.CLOSED));
        playbook.forgetHooks(play(), host);
    }

    private Event progress(Stage stage) {
        return new Event.HooksProgressed(log.now(), host, play(), stage);
    }

    private int play() {
        return runner.queue().play();
    }
}
