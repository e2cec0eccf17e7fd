package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.BatchFailure;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.rollback.HostFailure;
import dev.rappel.engine.run.rollback.HostRollback;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.run.task.StartedServicesCheck;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the tasks of a play on one batch of hosts, in the order of a {@link BatchSchedule}.
 *
 * <p>When a host fails and nothing rescues it, the others finish their current task. Hosts that completed all tasks
 * keep their changes, unless they left a member down. The failure is journalled, the other hosts are rolled back, and
 * then they run the {@code always} tasks of the blocks that they had entered.
 */
record BatchRunner(
        RunLog log,
        RunControl control,
        RunPlaybook playbook,
        BatchSchedule.Factory schedules,
        HostRollback rollback,
        StartedServicesCheck services) {

    /** Returns the hosts that have failed. */
    List<HostFailure> run(int play, List<String> batch) throws InterruptedException {
        control.beginBatch(batch);
        BatchSchedule schedule = schedules.create(play, batch);
        Optional<BatchSchedule.Failures> failures = schedule.run();
        if (failures.isEmpty()) {
            services.settle(batch);
        }
        List<String> unfinished = batch.stream()
                .filter(host -> failures.isPresent()
                        && !(schedule.isDone(host) && log.ledger().awaited(host).isEmpty()))
                .toList();
        List<Entry> open = open(unfinished);
        // This commits a host's changes, and those of other hosts that it depends on.
        batch.stream()
                .filter(Predicate.not(Set.copyOf(unfinished)::contains))
                .forEach(host -> log.emit(new Event.HostDone(log.now(), play, host)));
        if (failures.isEmpty()) {
            return List.of();
        }
        Set<Long> stillOpen = open(unfinished).stream().map(Entry::id).collect(Collectors.toSet());
        open.stream()
                .filter(entry -> !stillOpen.contains(entry.id()))
                .forEach(entry -> log.reportKept(entry, "is needed by other hosts"));
        Map<String, Failure> byHost = failures.get().byHost();
        return fail(
                play,
                failures.get().task(),
                unfinished.stream()
                        .map(host -> new BatchFailure.HostState(
                                host,
                                Optional.ofNullable(byHost.get(host)),
                                false,
                                schedule.openBlocks(host, byHost.containsKey(host)))));
    }

    private List<Entry> open(List<String> some) {
        return some.stream().flatMap(host -> log.ledger().open(host).stream()).toList();
    }

    /** Rolls back the hosts on which a service has crashed after they had finished the play. */
    List<HostFailure> rollBackCrashed(int play, List<String> hosts) throws InterruptedException {
        Map<String, Failure> crashed = services.findCrashed(hosts);
        return crashed.isEmpty()
                ? List.of()
                : fail(
                        play,
                        Place.REMOVED,
                        crashed.entrySet().stream()
                                .map(host -> new BatchFailure.HostState(
                                        host.getKey(), Optional.of(host.getValue()), true, List.of())));
    }

    private List<HostFailure> fail(int play, int task, Stream<BatchFailure.HostState> stopped)
            throws InterruptedException {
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
        return handle(failure);
    }

    /** Handles a failure that is in the ledger. Returns the hosts that have failed, with the results of their rollbacks. */
    List<HostFailure> handle(BatchFailure failure) throws InterruptedException {
        List<HostRollback.Result> results = control.each(failure.hosts(), host -> rollBack(host, failure));
        boolean othersRolledBack = results.stream().anyMatch(HostRollback.Result::rolledBack);
        // One schedule for all hosts, so that a `run_once` task in `always` runs once.
        BatchSchedule schedule = schedules.create(
                failure.play(),
                failure.hosts().stream().map(BatchFailure.HostState::host).toList());
        List<HostFailure> failures = new ArrayList<>();
        for (int i = 0; i < results.size(); i++) {
            BatchFailure.HostState host = failure.hosts().get(i);
            Optional<HostFailure> own =
                    results.get(i).failure().map(found -> othersRolledBack ? found.withBatchRolledBack() : found);
            Optional<Failure> always = control.settings().rollsBack() ? runAlways(schedule, host) : Optional.empty();
            always.map(why -> own.orElse(new HostFailure(host.host(), why)).withFailedAlways(why))
                    .or(() -> own)
                    .ifPresent(failures::add);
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
        return host.failure()
                .map(own -> new HostRollback.Result(
                        false, Optional.of(rollback.afterOwnFailure(host.host(), own, delegated))))
                .orElseGet(() -> rollback.afterFailureOf(host.host(), failure));
    }

    /** Runs a host's remaining {@code always} tasks, innermost block first. Returns the first failure. */
    private Optional<Failure> runAlways(BatchSchedule schedule, BatchFailure.HostState host)
            throws InterruptedException {
        Optional<Failure> first = Optional.empty();
        for (BatchFailure.OpenBlock block : host.blocks()) {
            control.beginBatch(List.of(host.host()));
            Optional<Failure> failed = schedule.runAlways(host.host(), block);
            first = first.or(() -> failed);
        }
        return first;
    }
}
