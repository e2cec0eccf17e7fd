package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.BatchFailure;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.guard.PlayGuards;
import dev.rappel.engine.run.rollback.HostFailure;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Runs the tasks of a play on one batch of hosts, in the order of a {@link BatchSchedule}. When a host fails, the others
 * finish their current task and no new task starts. Hosts that completed all tasks keep their changes, unless they left
 * a cluster member down; {@link FailureHandling} takes care of the rest.
 */
record BatchRunner(
        RunLog log,
        RunControl control,
        BatchSchedule.Factory schedules,
        FailureHandling failureHandling,
        StartedServicesCheck startedServices) {

    /** Runs the batch; returns the hosts that failed. */
    List<HostFailure> run(PlayGuards guards, List<String> hosts) throws InterruptedException {
        control.prompts().beginBatch(hosts);
        BatchSchedule schedule = schedules.create(guards, hosts);
        Optional<BatchSchedule.Failures> failures = schedule.run();
        if (failures.isEmpty()) {
            startedServices.settle(hosts);
            hosts.forEach(host -> finish(guards, host));
            return List.of();
        }
        Map<Boolean, List<String>> byCompletion = hosts.stream()
                .collect(Collectors.partitioningBy(host ->
                        schedule.isDone(host) && log.ledger().awaited(host).isEmpty()));
        List<String> unfinished = byCompletion.getOrDefault(false, List.of());
        List<Entry> open = open(unfinished);
        byCompletion.getOrDefault(true, List.of()).forEach(host -> finish(guards, host));
        Set<Long> stillOpen = open(unfinished).stream().map(Entry::id).collect(Collectors.toSet());
        open.stream()
                .filter(entry -> !stillOpen.contains(entry.id()))
                .forEach(entry -> log.reportKept(entry, "is needed by other hosts"));
        Map<String, Failure> byHost = failures.get().byHost();
        return failureHandling.handle(
                guards,
                failures.get().task(),
                unfinished.stream()
                        .map(host -> new BatchFailure.HostState(
                                host,
                                Optional.ofNullable(byHost.get(host)),
                                false,
                                schedule.openBlocks(host, byHost.containsKey(host))))
                        .toList());
    }

    private List<Entry> open(List<String> some) {
        return some.stream().flatMap(host -> log.ledger().open(host).stream()).toList();
    }

    /** Commits a host's changes, and those of other hosts that it depends on. */
    private void finish(PlayGuards guards, String host) {
        log.emit(new Event.HostDone(log.now(), guards.plan().number(), host));
    }

    /** Rolls back the hosts on which a service started by this run has since stopped. */
    List<HostFailure> rollBackCrashedServices(PlayGuards guards, List<String> hosts) throws InterruptedException {
        List<BatchFailure.HostState> crashed = startedServices.findCrashed(hosts).stream()
                .map(failed ->
                        new BatchFailure.HostState(failed.host(), Optional.of(failed.failure()), true, List.of()))
                .toList();
        return crashed.isEmpty() ? List.of() : failureHandling.handle(guards, Place.REMOVED, crashed);
    }
}
