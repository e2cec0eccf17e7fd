package dev.rappel.engine.run;

import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Strategy;
import dev.rappel.engine.run.control.Prompter;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The reasons to refuse a plan before anything runs. */
final class Preconditions {
    private Preconditions() {}

    static void check(Plan plan, List<Play> plays, Prompter prompter) throws Failure {
        if (plan.plays().size() != plays.size()) {
            throw Failure.of(Failure.Kind.STALE, "the plan is for another playbook")
                    .help("plan again");
        }
        if (plan.blocked()) {
            throw Failure.of(Failure.Kind.REFUSED, "the plan is blocked")
                    .help("fix the problems marked with x in the plan, then plan again");
        }
        if (!prompter.isInteractive()) {
            checkNoPrompts(plan, plays);
        }
    }

    /**
     * Refuses to start a run that would prompt when no terminal is available, so that it does not fail partway
     * through.
     */
    private static void checkNoPrompts(Plan plan, List<Play> plays) throws Failure {
        String why = "no terminal is available for the prompt";
        if (plays.stream().map(Play::strategy).anyMatch(Strategy::confirm)) {
            throw Failure.of(Failure.Kind.REFUSED, "a play requires confirmation between batches")
                    .why(why)
                    .help("run the playbook in a terminal, or remove `confirm` from the strategy");
        }
        for (PlayPlan play : plan.plays()) {
            for (TaskPlan task : play.tasks()) {
                if (task.isInteractive()) {
                    throw Failure.of(Failure.Kind.REFUSED, "task `" + task.title() + "` prompts for input")
                            .why(why)
                            .help("run the playbook in a terminal, or give the task at " + task.where()
                                    + " a duration");
                }
            }
        }
    }

    /** Refuses a play that earlier tasks have given a host for which nothing was approved. */
    static void requirePlanned(Play play, PlayPlan plan) throws Failure {
        List<String> unplanned = new ArrayList<>(play.hosts());
        unplanned.removeAll(Set.copyOf(plan.hosts()));
        if (play.selection().isPresent() && !unplanned.isEmpty()) {
            throw Failure.of(
                            Failure.Kind.REFUSED,
                            "the play `" + play.title() + "` was not planned for " + String.join(", ", unplanned))
                    .why("its groups have other members than when the plan was made")
                    .help("make a new plan");
        }
    }
}
