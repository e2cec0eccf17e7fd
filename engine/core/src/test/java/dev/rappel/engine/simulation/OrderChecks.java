package dev.rappel.engine.simulation;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.plan.GuardedCluster;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Compares the order in which one run takes its hosts with the order in its plan. */
record OrderChecks(Trace run, Invariant.Reporter reporter) {
    void check() {
        for (PlayPlan play : run.events(Event.RunStarted.class)
                .findFirst()
                .orElseThrow()
                .plan()
                .plays()) {
            Trace trace = run.prefix(startOf(play.number() + 1)).from(startOf(play.number()));
            if (play.rolls()) {
                checkBatches(play, trace);
            }
            // The rollback and the `always` tasks after a failure have no planned order.
            play.clusters().forEach(cluster -> checkInterruptions(play, cluster, trace.beforeFailure()));
        }
    }

    private int startOf(int play) {
        return run.indexesOf(Event.PlayStarted.class, started -> started.play() >= play)
                .min()
                .orElse(run.size());
    }

    private void checkBatches(PlayPlan play, Trace trace) {
        List<String> remaining = new ArrayList<>(play.hosts());
        for (int i = 0; i < trace.size(); i++) {
            if (trace.entries().get(i) instanceof Trace.Logged(Event.BatchStarted batch)) {
                if (Collections.indexOfSubList(remaining, batch.hosts()) != 0 && !hasLeadershipMoved(trace.prefix(i))) {
                    reporter.report(
                            Invariant.PLANNED_ORDER_IS_KEPT, "batch " + batch.hosts() + "; planned: " + play.hosts());
                }
                remaining.removeAll(batch.hosts());
            }
        }
    }

    private void checkInterruptions(PlayPlan play, GuardedCluster cluster, Trace trace) {
        Set<String> seen = new HashSet<>();
        List<String> actual = trace.operations()
                .filter(operation -> isDeclaredInterruption(operation) && seen.add(operation.host()))
                .filter(first -> !wasSparedEarlier(play, first))
                .map(Operation::host)
                .toList();
        // A task that the plan could not evaluate may interrupt further members, and a failure may spare some.
        List<String> remaining = new ArrayList<>(cluster.hosts());
        remaining.retainAll(actual);
        for (String host : actual) {
            if (remaining.indexOf(host) > 0 && !hasLeadershipMoved(beforeInterruption(host, trace))) {
                reporter.report(
                        Invariant.PLANNED_ORDER_IS_KEPT, "interrupted " + actual + "; planned: " + cluster.hosts());
            }
            remaining.remove(host);
        }
    }

    /** Whether the member has its place in the planned order from an earlier task, which had nothing to do after all. */
    private static boolean wasSparedEarlier(PlayPlan play, Operation first) {
        return play.tasks().stream()
                .takeWhile(task -> !task.title().equals(first.task()))
                .flatMap(task -> task.on(first.host()).stream())
                .flatMap(TaskPlan.HostPlan::changingActs)
                .anyMatch(act -> act.kind() == Act.Kind.INTERRUPT);
    }

    /**
     * Returns what precedes both the first interruption of a member and the transfer of leadership that it needed.
     *
     * <p>A transfer for an earlier command is included. It has made another member the leader, and keeping that one for
     * last spares the clients a further transfer, even if the plan showed it first.
     */
    private static Trace beforeInterruption(String host, Trace trace) {
        int transfer = trace.size();
        for (int i = 0; i < trace.size(); i++) {
            if (trace.entries().get(i) instanceof Operation operation
                    && operation.host().equals(host)) {
                if (isDeclaredInterruption(operation)) {
                    return trace.prefix(Math.min(transfer, i));
                } else if (operation.kind() == Operation.Kind.TRANSFER_LEADERSHIP) {
                    transfer = Math.min(transfer, i);
                } else if (operation.kind() == Operation.Kind.COMMAND) {
                    transfer = trace.size();
                }
            }
        }
        return trace.prefix(transfer);
    }

    /** The plan does not know what a command does to the member. */
    private static boolean isDeclaredInterruption(Operation operation) {
        return operation.kind() == Operation.Kind.RESTART || operation.kind() == Operation.Kind.STOP;
    }

    /** The leader at a play's start decides which host is held back, even if it later hands back to the planned one. */
    private boolean hasLeadershipMoved(Trace playSoFar) {
        String planned = run.initial().leader();
        return !playSoFar.initial().leader().equals(planned)
                || !playSoFar.state().leader().equals(planned);
    }
}
