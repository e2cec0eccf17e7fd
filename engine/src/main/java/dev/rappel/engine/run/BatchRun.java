package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.HostPartitions;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.playbook.Play;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Optional;

/**
 * Runs the tasks of a play on one batch of hosts, in the order of a {@link BatchSchedule}. When a
 * host fails, the others finish their current task, no new task starts, and the failed host is
 * rolled back. Hosts that completed all tasks keep their changes; {@link UnfinishedHostRollback}
 * handles the rest.
 */
final class BatchRun {
    private final PlayGuards guards;
    private final RunContext context;
    private final Play play;
    private final PlayPlan plan;
    private final HostPartitions partitions;
    private final List<String> hosts;

    BatchRun(PlayGuards guards, List<String> hosts) {
        this.guards = guards;
        this.context = guards.context();
        this.play = guards.play();
        this.plan = guards.plan();
        this.partitions = guards.partitions();
        this.hosts = List.copyOf(hosts);
    }

    /** Runs the batch; returns the hosts that failed. */
    List<HostFailure> run() throws InterruptedException {
        context.prompts().together(hosts);
        BatchSchedule schedule = new BatchSchedule(guards, hosts);
        Optional<BatchSchedule.Failures> failures = schedule.run();
        if (failures.isPresent()) {
            hosts.stream()
                    .filter(schedule::isDone)
                    .forEach(host ->
                            finish(host)
                                    .forEach(change ->
                                            context.stays(change, "is needed by other hosts")));
            return putBack(failures.get().hosts(), failures.get().task());
        }
        new StartedServicesCheck(context).settle(hosts);
        hosts.forEach(this::finish);
        return List.of();
    }

    /**
     * Commits a host's changes; returns the changes of other hosts that it depends on, which are
     * committed too.
     */
    private List<StartedChange> finish(String host) {
        context.tell(new Event.HostDone(context.now(), plan.number(), host));
        return context.changes().settle(host);
    }

    /** Rolls back the hosts on which a service started by this run has since stopped. */
    List<HostFailure> ended() throws InterruptedException {
        List<HostFailure> ended = new StartedServicesCheck(context).ended(hosts);
        ended.forEach(hostFailure -> context.changes().reopen(hostFailure.host(), plan.number()));
        return context.parallel().each(ended, hostFailure -> putBack(hostFailure, false));
    }

    /** Rolls back the failed hosts and the unfinished hosts of the batch, in parallel. */
    private List<HostFailure> putBack(List<HostFailure> failed, int task)
            throws InterruptedException {
        List<UnfinishedHostRollback.End> results =
                context.parallel().each(hosts, host -> putBack(host, failed, task));
        boolean othersRolledBack = results.stream().anyMatch(UnfinishedHostRollback.End::putBack);
        return results.stream()
                .flatMap(end -> end.wrong().stream())
                .map(hostFailure -> othersRolledBack ? hostFailure.besideOthers() : hostFailure)
                .toList();
    }

    private UnfinishedHostRollback.End putBack(String host, List<HostFailure> failed, int task) {
        Optional<HostFailure> own = failed.stream().filter(w -> w.host().equals(host)).findFirst();
        return own.isPresent()
                ? new UnfinishedHostRollback.End(
                        false, own.map(hostFailure -> putBack(hostFailure, isDelegated(task))))
                : new UnfinishedHostRollback(context, partitions, host, task)
                        .putBack(failed.getFirst());
    }

    private boolean isDelegated(int task) {
        return play.tasks().get(task).delegateTo().isPresent();
    }

    /**
     * @param delegated whether the task was delegated, in which case the unreachable host may be
     *     the delegate
     */
    private HostFailure putBack(HostFailure hostFailure, boolean delegated) {
        String host = hostFailure.host();
        List<StartedChange> started = context.changes().begun(host);
        // An act that lost its connection counts as failed even if the host has reconnected.
        boolean unreachable =
                hostFailure.failure().kind() == Failure.Kind.UNREACHABLE
                        && (started.isEmpty() || !started.getLast().hasFailedItself());
        if (unreachable && !(delegated && started.isEmpty())) {
            context.tell(new Event.HostLost(context.now(), host, hostFailure.failure()));
        }
        if (started.isEmpty()) {
            return hostFailure;
        }
        if (started.stream().allMatch(b -> b.undo() instanceof Undo.Impossible)
                && (unreachable || started.stream().allMatch(StartedChange::hasFailedItself))) {
            // Nothing to roll back: all changes are irreversible, and either they are the attempts
            // that failed or
            // the host is unreachable.
            context.changes().close(host);
            return unreachable ? hostFailure.left(started) : hostFailure;
        }
        Optional<Failure> rollbackFailure =
                new Rollback(context, partitions).undo(host, started, false);
        context.changes().close(host);
        if (rollbackFailure.isEmpty()) {
            return new HostFailure(host, hostFailure.failure(), rollbackFailure, true);
        }
        return unreachable && rollbackFailure.get().kind() == Failure.Kind.UNREACHABLE
                ? hostFailure.left(started)
                : hostFailure.stuck(rollbackFailure.get(), started);
    }
}
