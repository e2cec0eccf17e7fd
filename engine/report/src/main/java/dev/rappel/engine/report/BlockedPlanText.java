package dev.rappel.engine.report;

import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.text.BundledPlaybooks;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.text.TerminalCapabilities.TextStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains why a plan is blocked: each cause once, with the hosts and tasks that it affects. */
public final class BlockedPlanText {
    private static final String SUMMARY = "the plan is blocked; nothing was touched";

    /**
     * @param alone whether the task runs on no other host
     */
    private record Blocker(String host, boolean alone, String task, String where, PlannedOutcome.Blocked outcome) {
        /** Returns the summary, unless it only repeats the task's title. */
        HostText what() {
            return new HostText(host, outcome.what().equals(task) ? "" : outcome.what());
        }

        HostText why() {
            return new HostText(host, outcome.why());
        }

        HostText help() {
            return new HostText(host, outcome.help());
        }

        boolean hasSameCause(Blocker other) {
            return why().isLike(other.why())
                    && (outcome.what().equals(other.outcome.what()) || what().isLike(other.what()));
        }

        /** Whether this blocker already states the other's root cause and its remedy. */
        boolean explains(Blocker other) {
            String why = other.outcome.why();
            String rootCause = why.substring(why.lastIndexOf(": ") + 1).strip();
            return !task.equals(other.task)
                    && !rootCause.isEmpty()
                    && why.lines().count() == 1
                    && !other.outcome.help().isEmpty()
                    && outcome.why().contains(rootCause)
                    && outcome.help().contains(other.outcome.help())
                    && (other.alone || host.equals(other.host) || outcome.why().contains(other.host));
        }
    }

    /** @param explained the blockers of later tasks that add nothing to these */
    private record Cause(List<Blocker> blockers, List<Blocker> explained) {
        String hosts() {
            return HostNameRanges.brief(
                    blockers.stream().map(Blocker::host).distinct().toList());
        }

        String tasks() {
            long others = Stream.concat(blockers.stream(), explained.stream())
                            .map(Blocker::task)
                            .distinct()
                            .count()
                    - 1;
            return blockers.getFirst().task() + (others == 0 ? "" : ", and " + QuantityText.count(others, "more task"));
        }

        /** Returns the position of the first task, if that is in a file of the user's own. */
        String where() {
            String where = blockers.getFirst().where();
            return where.isEmpty() || BundledPlaybooks.contain(where) ? "" : "  (" + where + ")";
        }

        String summary() {
            return blockers.stream().allMatch(Blocker::alone) ? tasks() : hosts() + ": " + tasks();
        }

        String why() {
            return String.join(
                    "\n",
                    distinct(blocker -> new HostText(
                            blocker.host(),
                            Stream.of(blocker.what().text(), blocker.why().text())
                                    .filter(part -> !part.isBlank())
                                    .collect(Collectors.joining(": ")))));
        }

        String help() {
            return String.join("\n", distinct(Blocker::help));
        }

        private List<String> distinct(Function<Blocker, HostText> part) {
            return HostText.distinct(blockers.stream().map(part).toList());
        }
    }

    private final List<Cause> causes = new ArrayList<>();

    private final List<HazardText> hazards;

    public BlockedPlanText(Plan plan) {
        hazards = HazardText.of(plan.openHazards());
        plan.plays().stream().flatMap(play -> play.tasks().stream()).forEach(this::add);
    }

    private void add(TaskPlan task) {
        for (TaskPlan.HostPlan hostPlan : task.hostPlans()) {
            for (PlannedOutcome outcome : hostPlan.iterations()) {
                if (outcome instanceof PlannedOutcome.Blocked blocked) {
                    add(new Blocker(
                            hostPlan.host(), task.hostPlans().size() == 1, task.title(), task.where(), blocked));
                }
            }
        }
    }

    private void add(Blocker blocker) {
        for (Cause cause : causes) {
            if (cause.blockers().getFirst().hasSameCause(blocker)) {
                cause.blockers().add(blocker);
                return;
            } else if (cause.blockers().getFirst().explains(blocker)) {
                cause.explained().add(blocker);
                return;
            }
        }
        causes.add(new Cause(new ArrayList<>(List.of(blocker)), new ArrayList<>()));
    }

    /** Returns the causes in the order of their first task; empty if no task is blocked. */
    List<String> lines(OutputSanitizer style) {
        List<String> lines = new ArrayList<>();
        for (Cause cause : causes) {
            lines.addAll(style.wrap(
                    0,
                    "  " + style.paint(TextStyle.ERROR, "x") + " ",
                    style.paint(TextStyle.BOLD, cause.hosts()) + "  " + style.line(cause.tasks())
                            + style.text(cause.where())));
            lines.addAll(explanation(style, cause.why(), cause.help()));
        }
        return lines;
    }

    static List<String> explanation(OutputSanitizer style, String why, String help) {
        List<String> lines = new ArrayList<>(OutputSanitizer.withPrefix(
                "    why:  ",
                why.lines()
                        .flatMap(line -> style.wrap(10, "", style.line(line)).stream())
                        .toList()));
        lines.addAll(OutputSanitizer.withPrefix(
                "    help: ",
                help.lines()
                        .flatMap(line -> style.wrapIndented(10, style.line(line)).stream())
                        .toList()));
        return lines;
    }

    private record Problem(String summary, String why, String help) {}

    private List<Problem> problems() {
        return Stream.concat(
                        causes.stream().map(cause -> new Problem(cause.summary(), cause.why(), cause.help())),
                        hazards.stream().map(hazard -> new Problem(hazard.summary(), hazard.why(), hazard.help())))
                .toList();
    }

    /** Returns the refusal of a run whose causes have been printed with its plan. */
    public Failure refusal() {
        return Failure.of(Failure.Kind.REFUSED, SUMMARY);
    }

    /** Returns the causes as the failure of a playbook whose plan is not shown. */
    public Failure failure() {
        Failure all = refusalWithCauses();
        List<Problem> problems = problems();
        Problem first = problems.getFirst();
        return problems.size() == 1
                ? Failure.of(all.kind(), first.summary()).why(first.why()).help(all.help())
                : Failure.of(all.kind(), QuantityText.count(problems.size(), "problem"))
                        .why(all.why())
                        .help(all.help());
    }

    /** Returns the refusal of a run, with its causes. */
    public Failure refusalWithCauses() {
        return refusal()
                .why(problems().stream()
                        .map(problem -> problem.summary() + ": " + problem.why())
                        .collect(Collectors.joining("\n")))
                .help(problems().stream()
                        .map(Problem::help)
                        .filter(help -> !help.isEmpty())
                        .distinct()
                        .collect(Collectors.joining("\n")));
    }
}
