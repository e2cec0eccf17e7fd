package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.BatchFailure;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.run.approval.ApprovalRefusal;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.rollback.HostFailure;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.run.task.StartedServicesCheck;
import dev.rappel.engine.run.task.StateRecorder;
import dev.rappel.engine.run.turn.Ending;
import dev.rappel.engine.run.turn.Turns;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Runs the tasks of a play on one batch of hosts, in the order of a {@link BatchSchedule}.
 *
 * <p>When a host fails and nothing rescues it, the others finish their current task. Hosts that completed all tasks
 * keep their changes, unless they left a member down. The {@link RecoveryRunner} takes care of the others.
 */
record BatchRunner(
        RunLog log,
        RunControl control,
        RunPlaybook playbook,
        BatchTaskRunner.Factory runners,
        RecoveryRunner recovery,
        StartedServicesCheck services,
        StateRecorder recorder,
        Turns turns) {

    Ending run(int play, List<String> batch, EarlyUpload uploads) throws InterruptedException {
        control.beginBatch(batch);
        Set<String> crashed = crashedBeforeResume(play, batch);
        BatchTaskRunner runner = runners.create(play, batch);
        Ending ending;
        try {
            ending = new BatchSchedule(log, playbook, runner, turns, services).run(uploads);
        } catch (InterruptedException stopped) {
            return afterStop(runner, crashed).orElseThrow(() -> stopped);
        }
        return switch (ending) {
            case Ending.Next _ -> finish(runner, Optional.empty(), crashed);
            case Ending.Failed failed -> finish(runner, Optional.of(failed), crashed);
            // A stop request may have come at the same time.
            case Ending.Halted _ -> afterStop(runner, crashed).orElse(ending);
        };
    }

    /** Returns empty if no host has failed or was rolled back in order to bring its member back. */
    private Optional<Ending> afterStop(BatchTaskRunner runner, Set<String> crashed) throws InterruptedException {
        StoppedBatch remainder =
                new StoppedBatch(log, new PendingStarts(log.ledger(), playbook.plan()), control, runner, recovery);
        return remainder.bringMembersBack() instanceof Ending.Failed failed
                ? Optional.of(finish(runner, Optional.of(failed), crashed))
                : remainder.rollBack().map(Ending::of);
    }

    private Ending finish(BatchTaskRunner runner, Optional<Ending.Failed> failures, Set<String> crashed)
            throws InterruptedException {
        int play = runner.queue().play();
        List<String> batch = runner.queue().hosts();
        Map<String, Failure> byHost = failures.map(Ending.Failed::byHost).orElse(Map.of());
        List<String> unfinished = batch.stream()
                .filter(host -> failures.isPresent()
                        && !(runner.isDone(host)
                                && !byHost.containsKey(host)
                                && log.ledger().awaited(host).isEmpty()))
                .toList();
        List<Entry> open = open(unfinished);
        List<String> finished = batch.stream()
                .filter(Predicate.not(Set.copyOf(unfinished)::contains))
                .toList();
        var _ = control.each(
                finished.stream()
                        .filter(host -> !log.ledger().open(host).isEmpty())
                        .toList(),
                host -> {
                    recorder.afterPlay(play, host);
                    return host;
                });
        // This commits a host's changes, and those of other hosts that it depends on.
        finished.forEach(host -> log.emit(new Event.HostDone(log.now(), play, host)));
        if (failures.isEmpty()) {
            services.settle(batch);
            return Ending.NEXT;
        }
        Set<Long> stillOpen = open(unfinished).stream().map(Entry::id).collect(Collectors.toSet());
        open.stream()
                .filter(entry -> !stillOpen.contains(entry.id()))
                .forEach(entry -> log.reportKept(entry, "is needed by other hosts"));
        return Ending.of(recovery.fail(
                play,
                failures.get().task(),
                unfinished.stream()
                        .map(host -> new BatchFailure.HostState(
                                host,
                                Optional.ofNullable(byHost.get(host)),
                                crashed.contains(host) && byHost.containsKey(host),
                                runner.openBlocks(host, byHost.containsKey(host))))));
    }

    /**
     * Returns the hosts that an earlier run has finished, and whose service has crashed since. The resumed plan may show a
     * task that starts it again. If that fails, the host is rolled back as it would have been without the kill.
     */
    private Set<String> crashedBeforeResume(int play, List<String> batch) throws InterruptedException {
        return playbook.plan().resumed().isResumed() && !turns.rules().isBehind(play)
                ? services.hostsWithCrash(
                        play,
                        batch.stream()
                                .filter(host -> log.ledger().open(host).isEmpty())
                                .toList())
                : Set.of();
    }

    private List<Entry> open(List<String> some) {
        return some.stream().flatMap(host -> log.ledger().open(host).stream()).toList();
    }

    /** Rolls back the hosts on which a service has crashed after they had finished the play. */
    Ending rollBackCrashed(int play, List<String> hosts) throws InterruptedException {
        Map<String, Failure> failures = services.findCrashed(hosts);
        List<BatchFailure.HostState> crashed = failures.entrySet().stream()
                .filter(host -> host.getValue().kind() != Failure.Kind.UNREACHABLE)
                .map(host -> new BatchFailure.HostState(host.getKey(), Optional.of(host.getValue()), true, List.of()))
                .toList();
        return Ending.of(crashed.isEmpty() ? report(failures) : recovery.fail(play, Place.REMOVED, crashed.stream()));
    }

    /** Checks the services before the verdict of a run. The last play has just done so for its own hosts. */
    List<HostFailure> checkAtEnd() throws InterruptedException {
        Set<String> checked = playbook.plan().plays().reversed().stream()
                .limit(1)
                .flatMap(last -> playbook.play(last.number()).hosts().stream())
                .collect(Collectors.toSet());
        List<HostFailure> crashed = report(services.findCrashed(playbook.hosts().stream()
                .filter(Predicate.not(checked::contains))
                .toList()));
        if (!crashed.isEmpty()) {
            return crashed;
        }
        List<HostFailure> failed = report(services.findFailedMembers(playbook.hosts()));
        return failed.isEmpty() ? report(recorder.loadedFiles(control).findOverwritten(playbook.hosts())) : failed;
    }

    /** A later play of a roll needs a restart that is not in the plan if a member's file has been put back. */
    Ending withOverwrittenFiles(Ending ending) throws InterruptedException {
        Predicate<HostFailure> isUnplanned = host -> host.failure().is(ApprovalRefusal.Reason.NOT_IN_PLAN);
        if (!(ending instanceof Ending.Failed(int task, List<HostFailure> hosts))
                || hosts.stream().noneMatch(isUnplanned)) {
            return ending;
        }
        Map<String, Failure> causes = recorder.loadedFiles(control)
                .findOverwritten(hosts.stream()
                        .filter(isUnplanned)
                        .map(HostFailure::host)
                        .toList());
        return new Ending.Failed(
                task,
                hosts.stream()
                        .map(host -> isUnplanned.test(host)
                                ? host.dueTo(causes.getOrDefault(host.host(), host.failure()))
                                : host)
                        .toList());
    }

    /** A lost host is not known to be up, but a playbook with {@code ignore_unreachable} expects to lose hosts. */
    private List<HostFailure> report(Map<String, Failure> failures) {
        List<HostFailure> reported = new ArrayList<>();
        failures.forEach((host, failure) -> {
            if (failure.kind() != Failure.Kind.UNREACHABLE) {
                reported.add(new HostFailure(host, failure));
            } else if (!ignoresUnreachable()) {
                log.emit(new Event.HostLost(log.now(), host, failure));
                reported.add(new HostFailure(host, failure));
            }
        });
        return reported;
    }

    private boolean ignoresUnreachable() {
        return playbook.plan().plays().stream()
                .flatMap(play -> playbook.play(play.number()).tasks().stream())
                .anyMatch(task -> !task.results().ignoreUnreachable().isEmpty());
    }
}
