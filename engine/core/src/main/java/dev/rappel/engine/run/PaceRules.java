package dev.rappel.engine.run;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.TaskIndex;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Staging;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlannedTurns;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.Turn;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.run.control.Pace;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Refuses a {@link Pace} that a plan cannot keep, before anything has changed. */
public final class PaceRules {
    private final Plan plan;
    private final List<Play> plays;
    private final PlannedTurns turns;

    public PaceRules(Plan plan, List<Play> plays) {
        this.plan = plan;
        this.plays = plays;
        this.turns = new PlannedTurns(plan);
    }

    /** @param interactive whether there is a terminal to ask on */
    public void check(Pace pace, boolean interactive) throws Failure {
        if (!pace.inherited() && pace.slowsDown()) {
            requireEffect(pace);
        }
        if (pace.confirm() && !interactive && turns.size() > 1) {
            throw refusal("--confirm needs a terminal", "there is none to ask on")
                    .help("run the command in a terminal, or use --stop-after 1 and resume");
        }
    }

    private void requireEffect(Pace pace) throws Failure {
        String first = pace.options().getFirst();
        if (plan.resumed().isReverting()) {
            throw noEffect(first, "this run only finishes a rollback");
        } else if (turns.size() == 0) {
            // Running a finished roll again is no mistake.
            if (!plan.hasPendingWork()
                    && plays.stream().anyMatch(play -> play.strategy().rolls())) {
                return;
            }
            throw noEffect(first, "no play changes its hosts one after the other")
                    .help("omit it, add `serial: 1` to the play, or declare what a command `disrupts`");
        }
        if (pace.confirm() && steps() < 2) {
            throw noEffect("--confirm", "all remaining hosts are changed in one step");
        }
        if (pace.stopAfter().isPresent()) {
            int count = pace.stopAfter().getAsInt();
            if (count >= turns.size()) {
                throw noEffect(
                        "--stop-after " + count,
                        "the plan has only " + QuantityText.count(turns.size(), "member") + " left to change");
            }
            requireNothingHalfDone(count);
        }
    }

    /** Counts the batches and waves in which hosts are changed. */
    private long steps() {
        long steps = 0;
        for (PlayPlan play : plan.plays()) {
            long batches = plays.get(play.number()).strategy().batches(play.hosts()).stream()
                    .filter(batch -> batch.stream().anyMatch(host -> turns.contains(play.number(), host)))
                    .count();
            long waves = play.clusters().stream()
                    .mapToLong(cluster -> cluster.hosts().size())
                    .max()
                    .orElse(0);
            steps += Math.max(batches, waves);
        }
        return steps;
    }

    /** The order of the hosts may change, so any member may be among those whose turn comes after the pause. */
    private void requireNothingHalfDone(int count) throws Failure {
        int pausePlay = turns.playOf(count);
        for (String host : turns.all().stream().map(Turn::host).distinct().toList()) {
            Optional<TaskPlan> waiting = unloadedAtPause(host, pausePlay);
            if (waiting.isPresent()) {
                throw refusal(
                                "--stop-after " + count + " would leave a change on " + host
                                        + " that its member has not loaded",
                                "\"%s\" (%s) runs on all hosts before the pause, and any restart would load it unchecked"
                                        .formatted(
                                                waiting.get().title(),
                                                waiting.get().where()))
                        .help("put that task and the restart into one play with `serial: 1`, or use --confirm");
            }
        }
    }

    /** Returns a task up to the play of the pause whose work on a host waits for an interruption that may follow the pause. */
    private Optional<TaskPlan> unloadedAtPause(String host, int pausePlay) {
        record Pending(TaskIndex index, TaskPlan task) {}
        List<Pending> pending = new ArrayList<>();
        for (PlayPlan play : plan.plays()) {
            for (TaskPlan task : play.tasks()) {
                if (task.hook().isPresent() || task.onFailure() || task.readOnly()) {
                    continue;
                }
                if (loads(task, host)) {
                    Optional<TaskPlan> early = pending.stream()
                            .filter(edit -> play.number() >= pausePlay && turns.contains(play.number(), host))
                            .filter(edit -> edit.index().play() == play.number()
                                    ? !play.rolls() && mayEdit(edit.task(), host)
                                    : edits(edit.task(), host) || task.follows().contains(edit.index()))
                            .map(Pending::task)
                            .findFirst();
                    if (early.isPresent()) {
                        return early;
                    }
                    pending.clear();
                } else if (play.number() <= pausePlay
                        && plays.get(play.number())
                                .tasks()
                                .get(task.number())
                                .delegateTo()
                                .isEmpty()) {
                    pending.add(new Pending(new TaskIndex(play.number(), task.number()), task));
                }
            }
        }
        return Optional.empty();
    }

    private static boolean loads(TaskPlan task, String host) {
        return task.on(host).stream()
                .anyMatch(planned -> planned.changingActs().anyMatch(Entry::loadsService)
                        || (planned.changingActs().findAny().isEmpty()
                                && !planned.interruptions().isEmpty()));
    }

    /** In the play of the interruption, any change may prepare it, also a command or a task that is known later. */
    private static boolean mayEdit(TaskPlan task, String host) {
        return task.iterations(host).stream()
                .anyMatch(outcome -> outcome.isKnownLater()
                        || outcome.changingActs().stream().anyMatch(act -> !act.followsRole() && !isStaging(act)));
    }

    /** In an earlier play, a command is more likely a backup than an edit, unless it triggers the interruption. */
    private static boolean edits(TaskPlan task, String host) {
        return task.iterations(host).stream()
                .anyMatch(outcome -> outcome instanceof PlannedOutcome.Acts(var acts, var cannotUndo, var _)
                        && acts.stream()
                                .anyMatch(act -> Entry.stopsService(act) || (cannotUndo.isEmpty() && isEdit(act))));
    }

    private static boolean isEdit(Act act) {
        return (Entry.requiresRestart(act) || act.difference().isPresent()) && !isStaging(act);
    }

    private static boolean isStaging(Act act) {
        return act.effects(Staging.class).findAny().isPresent();
    }

    private static Failure noEffect(String option, String why) {
        return refusal(option + " would have no effect", why).help("omit it");
    }

    private static Failure refusal(String what, String why) {
        return Failure.of(Failure.Kind.REFUSED, what).why(why + "; nothing was touched");
    }
}
