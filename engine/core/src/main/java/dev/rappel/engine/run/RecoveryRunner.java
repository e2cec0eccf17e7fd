package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.BatchFailure;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.RollbackScope;
import dev.rappel.engine.ledger.UndoOptions;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.playbook.model.Hook;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.rollback.HostFailure;
import dev.rappel.engine.run.rollback.HostRollback;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.run.task.StateRecorder;
import dev.rappel.engine.run.turn.Ending;
import dev.rappel.engine.run.turn.Group;
import dev.rappel.engine.run.turn.Turns;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Takes hosts back after a failure or in an {@code undo}: it reverts their changes, runs the {@code always} tasks of the
 * blocks that they had entered, and only then removes the new files that those tasks name.
 */
record RecoveryRunner(
        RunLog log,
        RunControl control,
        RunPlaybook playbook,
        BatchTaskRunner.Factory runners,
        HostRollback rollback,
        StateRecorder recorder) {
    /** Journals a failure, and handles it. */
    List<HostFailure> fail(int play, int task, Stream<BatchFailure.HostState> stopped) throws InterruptedException {
        SequencedMap<String, BatchFailure.HostState> states = new LinkedHashMap<>();
        stopped.forEach(state -> states.put(state.host(), state));
        // A kill may have left a host unfinished in a play that this run has not reached.
        log.ledger().all().stream()
                .filter(entry -> entry.isOpen() && entry.place().play() > play)
                .map(entry -> entry.place().host())
                .filter(Set.copyOf(playbook.hosts())::contains)
                .forEach(host ->
                        states.putIfAbsent(host, new BatchFailure.HostState(host, Optional.empty(), false, List.of())));
        BatchFailure failure = new BatchFailure(play, task, List.copyOf(states.values()));
        log.tryEmitDurably(
                new Event.BatchFailed(log.now(), failure, control.settings().rollsBack()));
        drainCrashed(failure);
        return handle(failure);
    }

    /**
     * Runs the {@code before} hook of a host whose service has crashed after its turn, because the rollback interrupts
     * it again. Nothing that happens in the hook stops the rollback. The {@code after} hook follows at the end of the run.
     */
    private void drainCrashed(BatchFailure failure) {
        if (failure.hosts().size() != 1 || !log.ledger().openHooks().isEmpty()) {
            return; // No two hosts are drained at once.
        }
        BatchFailure.HostState first = failure.hosts().getFirst();
        String host = first.host();
        // The plan of a resumed run has no hooks for a host that an earlier run has finished.
        boolean hasPlannedHook = playbook.plan(failure.play()).tasks().stream()
                .anyMatch(task -> task.hook().equals(Optional.of(Hook.BEFORE)) && task.mayChange(host));
        if (!first.crashed() || !hasPlannedHook || !control.settings().rollsBack()) {
            return;
        }
        List<Entry> reverted = RollbackScope.of(log.ledger().open(host), true).reverted();
        if (reverted.stream().noneMatch(Entry::controlsService)) {
            return;
        }
        try {
            control.beginBatch(List.of(host));
            new HookRun(log, control, playbook, runners.create(failure.play(), List.of(host)), host)
                    .before()
                    .ifPresent(why -> log.report(
                            reverted.getLast().place(),
                            "it is rolled back although its `before` hook has failed: " + why.why()));
        } catch (InterruptedException stopped) {
            // A stop request ends the hook, and not the rollback.
        }
    }

    /** Handles a failure that is in the ledger. Returns the hosts that have failed, with the results of their rollbacks. */
    List<HostFailure> handle(BatchFailure failure) throws InterruptedException {
        rollback.revertSharedPaths(failure.hosts());
        List<HostRollback.Result> results =
                control.each(failure.hosts(), host -> control.forHost(host.host(), () -> rollBack(host, failure)));
        boolean othersRolledBack = results.stream().anyMatch(HostRollback.Result::rolledBack);
        // One runner for all hosts, so that a `run_once` task in `always` runs once.
        BatchTaskRunner runner = runners.create(
                failure.play(),
                failure.hosts().stream().map(BatchFailure.HostState::host).toList());
        List<HostFailure> failures = new ArrayList<>();
        for (int i = 0; i < results.size(); i++) {
            BatchFailure.HostState host = failure.hosts().get(i);
            Optional<HostFailure> own =
                    results.get(i).failure().map(found -> othersRolledBack ? found.withBatchRolledBack() : found);
            Optional<Failure> always =
                    control.settings().rollsBack() ? runAlways(runner, host.host(), host.blocks()) : Optional.empty();
            always.map(why -> own.orElse(new HostFailure(host.host(), why)).withFailedAlways(why))
                    .or(() -> own)
                    .ifPresent(failures::add);
            if (own.stream()
                    .flatMap(found -> Stream.concat(Stream.of(found.failure()), found.stuck().stream()))
                    .noneMatch(why -> why.kind() == Failure.Kind.UNREACHABLE)) {
                recorder.afterPlay(failure.play(), host.host());
            }
        }
        return failures;
    }

    private HostRollback.Result rollBack(BatchFailure.HostState host, BatchFailure failure) {
        boolean delegated = failure.task() != Place.REMOVED
                && playbook.play(failure.play())
                        .tasks()
                        .get(failure.task())
                        .delegateTo()
                        .isPresent();
        Predicate<String> needed = namedBy(failure.play(), host.host(), host.blocks());
        return host.failure()
                .map(own -> new HostRollback.Result(
                        false, Optional.of(rollback.afterOwnFailure(host.host(), own, delegated, needed))))
                .orElseGet(() -> rollback.afterFailureOf(host.host(), failure, needed));
    }

    /** Undoes one host after the other, and stops at the first that fails. */
    void undo(Ledger ledger, Turns turns) throws Failure, InterruptedException {
        Map<String, List<Entry>> undoable = ledger.toUndo();
        List<String> hosts = playbook.plan(0).hosts();
        for (String host : hosts) {
            control.checkStop();
            rollback.requireStillRestored(PlayRunner.RECENT_HOSTS);
            Ending ending = turns.take(
                    Group.undo(host), () -> undo(host, undoable.getOrDefault(host, List.of()), ledger.undoOptions()));
            if (ending instanceof Ending.Failed failed) {
                throw HostFailure.combine(failed.hosts(), true);
            } else if (ending instanceof Ending.Halted(Failure why)) {
                throw why;
            }
        }
        rollback.requireStillRestored(hosts.size());
    }

    private Ending undo(String host, List<Entry> changes, UndoOptions options) throws InterruptedException {
        Optional<Ledger.DueBlocks> due = log.ledger().due(host).filter(_ -> options.runsAlways());
        int play = due.map(Ledger.DueBlocks::play).orElse(0);
        List<BatchFailure.OpenBlock> blocks = due.map(Ledger.DueBlocks::blocks).orElse(List.of());
        List<Act> approved = playbook.plan(0).tasks().stream()
                .flatMap(task -> task.on(host).stream())
                .flatMap(TaskPlan.HostPlan::changingActs)
                .toList();
        try {
            rollback.undo(host, changes, options, approved, namedBy(play, host, blocks));
        } catch (Failure stuck) {
            return new Ending.Halted(stuck);
        }
        Optional<Failure> always =
                blocks.isEmpty() ? Optional.empty() : runAlways(runners.create(play, List.of(host)), host, blocks);
        return Ending.of(always.map(why -> new HostFailure(host, why).withFailedAlways(why)).stream()
                .toList());
    }

    /** Selects the paths whose file names occur in the arguments of the {@code always} tasks of some blocks. */
    private Predicate<String> namedBy(int play, String host, List<BatchFailure.OpenBlock> blocks) {
        return MentionedPaths.of(
                playbook,
                play,
                host,
                blocks.stream()
                        .flatMap(block -> playbook.play(play).tasks().subList(block.always(), block.end()).stream()));
    }

    /** Runs a host's remaining {@code always} tasks, innermost block first. Returns the first failure. */
    private Optional<Failure> runAlways(BatchTaskRunner runner, String host, List<BatchFailure.OpenBlock> blocks)
            throws InterruptedException {
        Optional<Failure> first = Optional.empty();
        for (BatchFailure.OpenBlock block : blocks) {
            control.beginBatch(List.of(host));
            Optional<Failure> failed = runner.runAlways(host, block);
            first = first.or(() -> failed);
        }
        // After a failure, whoever finishes those tasks needs their files.
        return first.or(() -> rollback.afterAlways(host));
    }
}
