package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.BatchFailure;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.guard.PlayGuards;
import dev.rappel.engine.run.guard.RunGuards;
import dev.rappel.engine.run.rollback.HostFailure;
import dev.rappel.engine.run.rollback.HostRollback;
import dev.rappel.engine.run.rollback.RollbackJournal;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Handles a failure that nothing has rescued: journals it, rolls back the failed and the unfinished hosts, and then runs
 * the {@code always} tasks of the blocks that they had entered. A resumed run enters here again if a kill cut that short.
 */
record FailureHandling(RunLog log, RunControl control, RunGuards runGuards, BatchSchedule.Factory schedules) {

    List<HostFailure> handle(PlayGuards guards, int task, List<BatchFailure.HostState> hosts)
            throws InterruptedException {
        int play = guards.plan().number();
        Set<String> listed = hosts.stream().map(BatchFailure.HostState::host).collect(Collectors.toSet());
        // A resumed run may fail before it reaches the play in which the killed run left a host unfinished.
        Stream<BatchFailure.HostState> waiting = log.ledger().all().stream()
                .filter(entry -> entry.isOpen() && entry.place().play() > play)
                .map(entry -> entry.place().host())
                .distinct()
                .filter(host -> !listed.contains(host) && log.state().takesPart(host))
                .map(host -> new BatchFailure.HostState(host, Optional.empty(), false, List.of()));
        BatchFailure failure = new BatchFailure(
                play, task, Stream.concat(hosts.stream(), waiting).toList());
        new RollbackJournal(log)
                .write(new Event.BatchFailed(
                        log.now(), failure, control.settings().rollsBack()));
        return finish(guards, failure);
    }

    /** Returns the hosts that have failed, with the results of their rollbacks. */
    List<HostFailure> finish(PlayGuards guards, BatchFailure failure) throws InterruptedException {
        List<HostRollback.Result> results =
                control.parallel().each(failure.hosts(), host -> rollBack(guards, host, failure));
        boolean othersRolledBack = results.stream().anyMatch(HostRollback.Result::rolledBack);
        // One schedule for all hosts, so that a `run_once` task in `always` runs once.
        BatchSchedule schedule = schedules.create(
                guards,
                failure.hosts().stream().map(BatchFailure.HostState::host).toList());
        List<HostFailure> failures = new ArrayList<>();
        for (int i = 0; i < results.size(); i++) {
            BatchFailure.HostState host = failure.hosts().get(i);
            Optional<HostFailure> own =
                    results.get(i).failure().map(found -> othersRolledBack ? found.withBatchRolledBack() : found);
            Optional<Failure> always = control.settings().rollsBack() ? runAlways(schedule, host) : Optional.empty();
            always.map(why -> own.map(found -> found.withFailedAlways(why))
                            .orElseGet(() ->
                                    new HostFailure(host.host(), why, Optional.empty(), false).withFailedAlways(why)))
                    .or(() -> own)
                    .ifPresent(failures::add);
        }
        return failures;
    }

    private HostRollback.Result rollBack(PlayGuards guards, BatchFailure.HostState host, BatchFailure failure) {
        HostRollback rollback = new HostRollback(log, control, runGuards, host.host());
        boolean delegated = failure.task() != Place.REMOVED
                && guards.play().tasks().get(failure.task()).delegateTo().isPresent();
        return host.failure()
                .map(own -> new HostRollback.Result(false, Optional.of(rollback.afterOwnFailure(own, delegated))))
                .orElseGet(() -> rollback.afterFailureOf(failure));
    }

    /** Runs a host's remaining {@code always} tasks, innermost block first. Returns the first failure. */
    private static Optional<Failure> runAlways(BatchSchedule schedule, BatchFailure.HostState host)
            throws InterruptedException {
        Optional<Failure> first = Optional.empty();
        for (BatchFailure.OpenBlock block : host.blocks()) {
            Optional<Failure> failed = schedule.runAlways(host.host(), block);
            first = first.or(() -> failed);
        }
        return first;
    }
}
