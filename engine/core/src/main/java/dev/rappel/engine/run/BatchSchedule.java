package dev.rappel.engine.run;

import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.TaskIndex;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.run.guard.BatchQueue;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.run.task.StartedServicesCheck;
import dev.rappel.engine.run.turn.Ending;
import dev.rappel.engine.run.turn.Group;
import dev.rappel.engine.run.turn.Turns;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides when each host of a batch runs each task, so that no two members of a cluster are interrupted together. The
 * {@link BatchTaskRunner} runs the tasks.
 *
 * <p>Hosts go through the tasks in lockstep. A host whose task would interrupt a cluster member is deferred before it
 * changes anything. Deferred hosts then run in waves of at most one member per cluster, and a leader waits until none
 * of its followers is queued. A host that leaves a member down continues with the following tasks, ahead of the other
 * hosts, until the member is back. Commands that declare no interruption stay in lockstep: see {@code CommandTurn}.
 *
 * <p>A leader whose handover rewrites configuration files is held back before its first change instead. Once the others
 * have passed their last interruption, it hands over and catches up with them.
 *
 * <p>In a resumed run, hosts that had run ahead do so again, so that every host is where it was at the kill before
 * anything new happens. Other hosts that will start a stopped member advance to that task before the first wave.
 */
final class BatchSchedule {
    private final RunLog log;
    private final RunPlaybook playbook;
    private final BatchTaskRunner runner;
    private final Turns turns;
    private final StartedServicesCheck services;
    private final BatchQueue queue;
    private final Play play;
    private final PlayPlan plan;
    private final List<String> hosts;
    private final Set<String> ranAhead = new HashSet<>();

    BatchSchedule(
            RunLog log, RunPlaybook playbook, BatchTaskRunner runner, Turns turns, StartedServicesCheck services) {
        this.turns = turns;
        this.services = services;
        this.log = log;
        this.playbook = playbook;
        this.runner = runner;
        this.queue = runner.queue();
        this.play = playbook.play(queue.play());
        this.plan = playbook.plan(queue.play());
        this.hosts = queue.hosts();
    }

    Ending run(EarlyUpload uploads) throws InterruptedException {
        for (int task = 0; task < play.body().size(); task++) {
            uploads.beforeTask(at(task, hosts), task);
            Ending ending = advance(hosts, task);
            while (ending.goesOn() && !heldBack().isEmpty() && !hasInterruptionAfter(task)) {
                ending = catchUp(nextWave(heldBack()), task);
            }
            if (!ending.goesOn()) {
                return ending;
            }
        }
        return plan.rolls()
                ? Ending.NEXT
                : turns.catchUp(Group.wave(plan.number(), hosts), new Wave(List.of(), Place.REMOVED));
    }

    /** Runs a task on those of the hosts that have reached it: together, and then in waves where it interrupts a member. */
    private Ending advance(List<String> group, int task) throws InterruptedException {
        List<String> due = at(task, group);
        queue.admit(List.of());
        // With a pace, even the only host that is left at a task must be deferred, to take its turn as a wave.
        boolean paced = turns.rules().pace().isSet() && hosts.size() > 1;
        Ending ending = due.size() == 1 && !paced ? runWave(due, task) : runInLockstep(due, task);
        if (ending.goesOn() && !queuedAt(task).isEmpty()) {
            ending = startStoppedMembers();
        }
        while (ending.goesOn() && !queuedAt(task).isEmpty()) {
            ending = paced ? runPacedWave(task) : runWave(nextWave(queuedAt(task)), task);
        }
        return ending;
    }

    private Ending runPacedWave(int task) throws InterruptedException {
        Ending ending = turns.catchUp(Group.wave(plan.number(), hosts), new Wave(List.of(), task));
        if (ending.goesOn()) {
            List<String> wave = turns.limit(Group.Kind.WAVE, plan.number(), nextWave(queuedAt(task)));
            ending = turns.take(Group.wave(plan.number(), wave), new Wave(wave, task));
        }
        // The wave's hosts are in the middle of the play, so a failure in their soak counts as that of their task.
        return ending instanceof Ending.Failed failed && failed.task() == Place.REMOVED
                ? new Ending.Failed(task, failed.hosts())
                : ending;
    }

    private final class Wave implements Turns.Work {
        private final List<String> members;
        private final int task;

        Wave(List<String> members, int task) {
            this.members = members;
            this.task = task;
        }

        @Override
        public Ending run() throws InterruptedException {
            return runWave(members, task);
        }

        @Override
        public Ending checkCrashes(List<String> watched) throws InterruptedException {
            return Ending.at(task, services.findCrashed(watched));
        }
    }

    private List<String> at(int task, List<String> group) {
        return group.stream()
                .filter(host -> runner.nextTask(host) == task && !queue.isHeldBack(host))
                .toList();
    }

    private List<String> queuedAt(int task) {
        return at(task, hosts).stream().filter(runner::isDeferred).toList();
    }

    private List<String> heldBack() {
        return hosts.stream().filter(queue::isHeldBack).toList();
    }

    /** Whether a host that is not held back may have an edit that waits for a later restart. */
    private boolean hasInterruptionAfter(int task) {
        return hosts.stream()
                .filter(host -> !queue.isHeldBack(host))
                .anyMatch(host -> plan.rewritingMembersOn(host).stream()
                                .anyMatch(member -> member.tasks().getLast() > task)
                        || wasInterruptedAfter(host, task));
    }

    /**
     * Whether a killed run has interrupted a member of this host at a later task. The plan of a resumed run no longer
     * lists an interruption that has finished, so the ledger is asked.
     */
    private boolean wasInterruptedAfter(String host, int task) {
        return log.ledger().open(host).stream()
                .filter(entry ->
                        entry.place().play() == plan.number() && entry.place().task() > task)
                .flatMap(entry -> entry.interruptions().stream())
                .anyMatch(interruption -> !interruption.undeclared());
    }

    /** Releases the hosts of leaders, and runs their tasks up to and including the given one. */
    private Ending catchUp(List<String> leaders, int lastTask) throws InterruptedException {
        Ending ending = startStoppedMembers();
        queue.release(leaders);
        for (int task = 0; task <= lastTask && ending.goesOn(); task++) {
            ending = advance(leaders, task);
        }
        return ending;
    }

    private Ending runInLockstep(List<String> due, int task) throws InterruptedException {
        Ending ending = runner.run(due, task);
        // A host that has a member down runs ahead until the member is back. In lockstep, the next task could stop a
        // second member first. Only a change of a killed run or a command can have taken a member down here, because
        // any other interruption was deferred.
        List<String> ahead = due.stream()
                .filter(host -> runner.nextTask(host) > task && !runner.isDone(host) && hasMemberDown(host, task))
                .sorted(Comparator.comparing(this::isStillDown))
                .toList();
        for (String host : ahead) {
            if (ending.goesOn() || !isStillDown(host)) {
                ranAhead.add(host);
                Ending own = runWave(List.of(host), runner.nextTask(host));
                ending = ending.goesOn() ? own : ending;
            }
        }
        return ending;
    }

    private boolean isStillDown(String host) {
        return !log.ledger().awaited(host).isEmpty();
    }

    /**
     * Advances the hosts that will start a stopped member past the task that starts it, before any other member is
     * interrupted. If one of three members is down and a later task starts it, the guard would refuse to restart a
     * second member until then.
     */
    private Ending startStoppedMembers() throws InterruptedException {
        for (String host : hosts) {
            while (!ranAhead.contains(host)
                    && !runner.isDeferred(host)
                    && runner.nextTask(host)
                            <= playbook.interruptions(plan.number()).lastStart(host)) {
                Ending ending = runWave(List.of(host), runner.nextTask(host));
                if (!ending.goesOn()) {
                    return ending;
                }
            }
        }
        return Ending.NEXT;
    }

    private List<String> nextWave(List<String> queued) throws InterruptedException {
        return queue.nextWave(queued, play.strategy().keepsOrder());
    }

    private Ending runWave(List<String> wave, int firstTask) throws InterruptedException {
        queue.admit(wave);
        List<String> running = wave;
        for (int task = firstTask; task < play.body().size() && !running.isEmpty(); task++) {
            int number = task;
            Ending ending = runner.run(
                    running.stream()
                            .filter(host -> runner.nextTask(host) == number)
                            .toList(),
                    task);
            if (!ending.goesOn()) {
                return ending;
            }
            running =
                    running.stream().filter(host -> hasMemberDown(host, number)).toList();
        }
        return Ending.NEXT;
    }

    private boolean hasMemberDown(String host, int task) {
        boolean downWhenPlanned = playbook.interruptions(plan.number()).first().contains(host);
        return log.ledger().hasMemberDownAfter(host, new TaskIndex(plan.number(), task), downWhenPlanned);
    }
}
