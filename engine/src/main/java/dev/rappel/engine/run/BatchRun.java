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
 * The tasks of a play on the hosts of one batch, in the order of a {@link BatchSchedule}. When a
 * host fails, the others finish the task they are at, the host that failed is put back, and nothing
 * is begun any more. Other hosts keep what was done there where all their tasks are done; those
 * that are {@link UnfinishedHostRollback} are put back too.
 */
final class BatchRun {
    private final PlayGuards guards;
    private final RunContext context;
    private final Play play;
    private final PlayPlan plan;
    private final HostPartitions parts;
    private final List<String> hosts;

    BatchRun(PlayGuards guards, List<String> hosts) {
        this.guards = guards;
        this.context = guards.context();
        this.play = guards.play();
        this.plan = guards.plan();
        this.parts = guards.partitions();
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
                                            context.stays(change, "is needed by others")));
            return putBack(failures.get().hosts(), failures.get().task());
        }
        new StartedServicesCheck(context).settle(hosts);
        hosts.forEach(this::finish);
        return List.of();
    }

    /** Keeps what was done for a host; returns what stays of others because this one needs it. */
    private List<StartedChange> finish(String host) {
        context.tell(new Event.HostDone(context.now(), plan.number(), host));
        return context.changes().settle(host);
    }

    /** Rolls back the hosts on which something has ended that was started there. */
    List<HostFailure> ended() throws InterruptedException {
        List<HostFailure> ended = new StartedServicesCheck(context).ended(hosts);
        ended.forEach(wrong -> context.changes().reopen(wrong.host(), plan.number()));
        return context.parallel().each(ended, wrong -> putBack(wrong, false));
    }

    /** Puts failed hosts back, and those that are half-way beside them, side by side. */
    private List<HostFailure> putBack(List<HostFailure> failed, int task)
            throws InterruptedException {
        List<UnfinishedHostRollback.End> ends =
                context.parallel().each(hosts, host -> putBack(host, failed, task));
        boolean others = ends.stream().anyMatch(UnfinishedHostRollback.End::putBack);
        return ends.stream()
                .flatMap(end -> end.wrong().stream())
                .map(wrong -> others ? wrong.besideOthers() : wrong)
                .toList();
    }

    private UnfinishedHostRollback.End putBack(String host, List<HostFailure> failed, int task) {
        Optional<HostFailure> own = failed.stream().filter(w -> w.host().equals(host)).findFirst();
        return own.isPresent()
                ? new UnfinishedHostRollback.End(
                        false, own.map(wrong -> putBack(wrong, isDelegated(task))))
                : new UnfinishedHostRollback(context, parts, host, task).putBack(failed.getFirst());
    }

    private boolean isDelegated(int task) {
        return play.tasks().get(task).delegateTo().isPresent();
    }

    /**
     * @param elsewhere whether it failed on another host, which then is the one that may be away
     */
    private HostFailure putBack(HostFailure wrong, boolean elsewhere) {
        String host = wrong.host();
        List<StartedChange> begun = context.changes().begun(host);
        // An act in which the connection was lost has failed, even if the host was found again.
        boolean away =
                wrong.failure().kind() == Failure.Kind.UNREACHABLE
                        && (begun.isEmpty() || !begun.getLast().hasFailedItself());
        if (away && !(elsewhere && begun.isEmpty())) {
            context.tell(new Event.HostLost(context.now(), host, wrong.failure()));
        }
        if (begun.isEmpty()) {
            return wrong;
        }
        if (begun.stream().allMatch(b -> b.undo() instanceof Undo.Impossible)
                && (away || begun.stream().allMatch(StartedChange::hasFailedItself))) {
            // Nothing was done but what failed, however often it was tried, or nobody can look:
            // there is nothing to go back to.
            context.changes().close(host);
            return away ? wrong.left(begun) : wrong;
        }
        Optional<Failure> stuck = new Rollback(context, parts).undo(host, begun, false);
        context.changes().close(host);
        if (stuck.isEmpty()) {
            return new HostFailure(host, wrong.failure(), stuck, true);
        }
        return away && stuck.get().kind() == Failure.Kind.UNREACHABLE
                ? wrong.left(begun)
                : wrong.stuck(stuck.get(), begun);
    }
}
