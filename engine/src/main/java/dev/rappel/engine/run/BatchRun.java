package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.HostPartitions;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Optional;

/**
 * Runs the tasks of a play on one batch of hosts, in the order of a {@link BatchSchedule}. When a
 * host fails, the others finish their current task, no new task starts, and the failed host is
 * rolled back. Hosts that completed all tasks keep their changes, unless they left a cluster member down;
 * {@link UnfinishedHostRollback} handles the rest.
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
        context.prompts().beginBatch(hosts);
        BatchSchedule schedule = new BatchSchedule(guards, hosts);
        Optional<BatchSchedule.Failures> failures = schedule.run();
        if (failures.isPresent()) {
            hosts.stream()
                    .filter(schedule::isDone)
                    .filter(host -> context.changes().begun(host).stream().noneMatch(StartedChange::leavesMemberDown))
                    .forEach(host ->
                            finish(host).forEach(change -> context.reportKept(change, "is needed by other hosts")));
            return rollBack(failures.get().hosts(), failures.get().task());
        }
        new StartedServicesCheck(context).settle(hosts);
        hosts.forEach(this::finish);
        return List.of();
    }

    /**
     * Commits a host's changes, which excludes them from rollback. Changes of other hosts that this host depends on
     * are also committed, and are returned.
     */
    private List<StartedChange> finish(String host) {
        context.emit(new Event.HostDone(context.now(), plan.number(), host));
        return context.changes().commit(host);
    }

    /** Rolls back the hosts on which a service started by this run has since stopped. */
    List<HostFailure> rollBackCrashedServices() throws InterruptedException {
        List<HostFailure> ended = new StartedServicesCheck(context).findCrashed(hosts);
        ended.forEach(hostFailure -> context.changes().reopen(hostFailure.host(), plan.number()));
        return context.parallel().each(ended, hostFailure -> rollBack(hostFailure, false));
    }

    /** Rolls back the failed hosts and the unfinished hosts of the batch, in parallel. */
    private List<HostFailure> rollBack(List<HostFailure> failed, int task) throws InterruptedException {
        List<UnfinishedHostRollback.Result> results =
                context.parallel().each(hosts, host -> rollBack(host, failed, task));
        boolean othersRolledBack = results.stream().anyMatch(UnfinishedHostRollback.Result::rolledBack);
        return results.stream()
                .flatMap(end -> end.failure().stream())
                .map(hostFailure -> othersRolledBack ? hostFailure.withBatchRolledBack() : hostFailure)
                .toList();
    }

    private UnfinishedHostRollback.Result rollBack(String host, List<HostFailure> failed, int task) {
        Optional<HostFailure> own =
                failed.stream().filter(w -> w.host().equals(host)).findFirst();
        return own.isPresent()
                ? new UnfinishedHostRollback.Result(
                        false, own.map(hostFailure -> rollBack(hostFailure, isDelegated(task))))
                : new UnfinishedHostRollback(context, partitions, host, task).rollBack(failed.getFirst());
    }

    private boolean isDelegated(int task) {
        return play.tasks().get(task).delegateTo().isPresent();
    }

    /**
     * @param delegated whether the task was delegated, in which case the unreachable host may be
     *     the delegate
     */
    private HostFailure rollBack(HostFailure hostFailure, boolean delegated) {
        String host = hostFailure.host();
        List<StartedChange> started = context.changes().begun(host);
        // An act that lost its connection counts as failed even if the host has reconnected.
        boolean unreachable = hostFailure.failure().kind() == Failure.Kind.UNREACHABLE
                && (started.isEmpty() || !started.getLast().hasFailed());
        if (unreachable && !(delegated && started.isEmpty())) {
            context.emit(new Event.HostLost(context.now(), host, hostFailure.failure()));
        }
        if (started.isEmpty()) {
            return hostFailure;
        }
        if (started.stream().allMatch(b -> b.undo() instanceof Undo.Impossible)
                && (unreachable || started.stream().allMatch(StartedChange::hasFailed))) {
            // Nothing to roll back: all changes are irreversible, and either they are the attempts
            // that failed or
            // the host is unreachable.
            context.changes().close(host);
            return unreachable ? hostFailure.withPendingChanges(started) : hostFailure;
        }
        Optional<Failure> rollbackFailure = new Rollback(context, partitions).undo(host, started, false);
        context.changes().close(host);
        if (rollbackFailure.isEmpty()) {
            return new HostFailure(host, hostFailure.failure(), rollbackFailure, true);
        }
        return unreachable && rollbackFailure.get().kind() == Failure.Kind.UNREACHABLE
                ? hostFailure.withPendingChanges(started)
                : hostFailure.stuck(rollbackFailure.get(), started);
    }
}
