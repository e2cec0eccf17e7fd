package dev.rappel.engine.report;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.plan.GuardedCluster;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.text.TerminalCapabilities.TextStyle;
import java.time.Duration;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;

/** Renders a plan as human-readable text. */
public final class PlanText {
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);
    private static final int MAX_HOSTS_WIDTH = 24;
    private static final int MAX_TITLE_WIDTH = 40;

    private final OutputSanitizer style;
    private final PlannedOutcomeText outcomeText;
    private final ZoneId zone;

    /**
     * @param verbose whether to also show unchanged and skipped tasks, and complete diffs
     * @param zone the time zone for timestamps
     */
    public PlanText(OutputSanitizer style, boolean verbose, ZoneId zone) {
        this.style = style;
        this.outcomeText = new PlannedOutcomeText(style, verbose);
        this.zone = zone;
    }

    /** Returns the plan without its summary line. */
    public List<String> lines(Plan plan, Duration observing) {
        List<String> lines = new ArrayList<>();
        lines.add(head(plan, observing));
        plan.plays().forEach(p -> play(p, lines));
        lines.add("");
        return lines;
    }

    /**
     * Returns the summary line, which says what a run would do and how to start it.
     *
     * @param saved the plan file; empty if the plan was not saved
     */
    public String end(Plan plan, Optional<String> saved) {
        long blocked =
                plan.outcomes().filter(PlannedOutcome.Blocked.class::isInstance).count();
        boolean later = plan.outcomes().anyMatch(PlannedOutcome.Later.class::isInstance);
        if (blocked == 0 && !plan.changes() && !later) {
            String hosts = QuantityText.count(hosts(plan), "host");
            // If every task was skipped, nothing was checked, so do not claim "up to date".
            return plan.outcomes().anyMatch(o -> !(o instanceof PlannedOutcome.Skipped))
                    ? style.paint(TextStyle.ADDED, "No changes.") + style.text(" " + hosts + " up to date.")
                    : style.paint(TextStyle.BOLD, "Nothing to do.")
                            + style.text(" No task applies to the " + hosts + ".");
        }
        StringBuilder end = new StringBuilder("Plan: ");
        end.append(QuantityText.count(changing(plan), "host")).append(" to change, ");
        end.append(QuantityText.count(restarts(plan), "restart")).append(", ");
        end.append(blocked).append(" blocked.");
        end.append(uncertainties(plan));
        StringBuilder line = new StringBuilder(style.paint(TextStyle.BOLD, end.toString()));
        if (plan.plays().stream().anyMatch(PlanText::risksOutage)) {
            line.append("  ").append(style.paint(TextStyle.ERROR, "OUTAGE ALLOWED."));
        }
        saved.ifPresent(file -> {
            line.append("  Saved: ").append(style.text(file));
            if (blocked == 0) {
                line.append("  Run it: rappel run ").append(style.text(file));
            }
        });
        return line.toString();
    }

    /** Counts what an approval covers without showing it, and what a rollback cannot undo. */
    private static String uncertainties(Plan plan) {
        long later =
                plan.outcomes().filter(PlannedOutcome.Later.class::isInstance).count();
        long irreversible = plan.outcomes()
                .filter(outcome -> outcome instanceof PlannedOutcome.Acts acts
                        && acts.cannotUndo().isPresent())
                .mapToLong(outcome -> outcome.changingActs().size())
                .sum();
        return (later == 0 ? "" : " " + QuantityText.count(later, "task") + " known later.")
                + (irreversible == 0 ? "" : " " + QuantityText.count(irreversible, "act") + " cannot be rolled back.");
    }

    private String head(Plan plan, Duration observing) {
        List<String> parts = new ArrayList<>();
        parts.add(style.paint(TextStyle.BOLD, "plan") + "  "
                + style.line(plan.request().line()));
        parts.add(QuantityText.count(hosts(plan), "host"));
        parts.add("observed " + CLOCK.format(plan.made().atZone(zone)) + " (" + OutputSanitizer.time(observing) + ")");
        return String.join("   ", parts);
    }

    private void play(PlayPlan play, List<String> lines) {
        lines.add("");
        lines.add(style.paint(TextStyle.BOLD, play.title()) + style.text("   " + HostNameRanges.brief(play.hosts())));
        if (!play.policy().isBlank()) {
            lines.add("  " + style.line(play.policy()));
        }
        if (risksOutage(play)) {
            lines.add("  "
                    + style.paint(TextStyle.ERROR, "! OUTAGE ALLOWED")
                    + style.text(": allow_outage turns the service guards off; clusters may lose their quorum"));
        }
        play.clusters().forEach(cluster -> cluster(cluster, lines));
        List<List<String>> blocks = play.rolls() ? byHost(play) : byTask(play);
        blocks.forEach(lines::addAll);
        if (blocks.stream().allMatch(List::isEmpty)) {
            lines.add("  " + style.paint(TextStyle.FAINT, "nothing to do"));
        }
    }

    /** Whether a play allows an outage and has something to do. */
    private static boolean risksOutage(PlayPlan play) {
        return play.allowsOutage()
                && play.tasks().stream()
                        .flatMap(task -> task.hostPlans().stream())
                        .flatMap(host -> host.iterations().stream())
                        .anyMatch(PlannedOutcome::mayChange);
    }

    private void cluster(GuardedCluster cluster, List<String> lines) {
        String name =
                cluster.service() + cluster.id().map(id -> " cluster " + id).orElse("");
        String order = cluster.hosts().size() == 1 ? "interrupts " : "one member at a time: ";
        String leader = cluster.leader()
                .flatMap(host -> cluster.handover()
                        .map(handover -> "; " + host
                                + switch (handover) {
                                    case TRANSFER -> " transfers leadership first";
                                    case SWITCHOVER -> " switches over first";
                                }))
                .orElse("");
        lines.add("  " + style.line("guard for " + name + ": " + order + String.join(", ", cluster.hosts()) + leader));
        cluster.warnings()
                .forEach(warning ->
                        lines.add("  " + style.paint(TextStyle.WARNING, "warning") + style.line(": " + warning)));
    }

    /** Groups the output by host, for rolling plays. */
    private List<List<String>> byHost(PlayPlan play) {
        int hostWidth = width(play.hosts(), MAX_HOSTS_WIDTH);
        SequencedMap<List<String>, List<String>> groups = new LinkedHashMap<>();
        List<List<String>> blocks = new ArrayList<>();
        List<String> same = new ArrayList<>();
        List<String> sameAs = List.of();
        for (String host : play.hosts()) {
            List<String> body = body(play, host);
            boolean known = groups.containsKey(body);
            groups.computeIfAbsent(body, _ -> new ArrayList<>()).add(host);
            if (known && (same.isEmpty() || body.equals(sameAs))) {
                same.add(host);
                sameAs = body;
                continue;
            }
            blocks.add(sameLines(same, sameAs, groups, hostWidth));
            same = new ArrayList<>();
            if (known) {
                same.add(host);
                sameAs = body;
            } else {
                blocks.add(PlannedOutcomeText.withPrefix(
                        "  " + style.paint(TextStyle.BOLD, cutPad(host, hostWidth)) + "  ", body));
            }
        }
        blocks.add(sameLines(same, sameAs, groups, hostWidth));
        return blocks;
    }

    private List<String> sameLines(
            List<String> same, List<String> body, SequencedMap<List<String>, List<String>> groups, int hostWidth) {
        if (same.isEmpty() || body.isEmpty()) {
            return List.of();
        }
        List<String> first = groups.getOrDefault(body, List.of());
        String what = groups.size() == 1 || first.isEmpty() ? "(same as above)" : "(same as " + first.getFirst() + ")";
        return List.of("  "
                + style.paint(TextStyle.BOLD, OutputSanitizer.pad(HostNameRanges.brief(same), hostWidth))
                + "  "
                + style.text(what));
    }

    private List<String> body(PlayPlan play, String host) {
        int titleWidth = width(shownTitles(play), MAX_TITLE_WIDTH);
        List<String> body = new ArrayList<>();
        for (TaskPlan task : play.tasks()) {
            List<String> lines =
                    task.on(host).map(o -> outcomeText.lines(o.iterations())).orElse(List.of());
            body.addAll(PlannedOutcomeText.withPrefix(cutPad(task.title(), titleWidth) + "  ", lines));
        }
        return body;
    }

    /** Groups the output by task, for plays that run on all hosts at once. */
    private List<List<String>> byTask(PlayPlan play) {
        int titleWidth = width(shownTitles(play), MAX_TITLE_WIDTH);
        int hostWidth = width(
                play.tasks().stream()
                        .flatMap(t -> groupByLines(play, t).keySet().stream())
                        .toList(),
                MAX_HOSTS_WIDTH);
        List<List<String>> blocks = new ArrayList<>();
        for (TaskPlan task : play.tasks()) {
            String title = cutPad(task.title(), titleWidth);
            for (var group : groupByLines(play, task).entrySet()) {
                String hosts = OutputSanitizer.pad(style.line(group.getKey()), hostWidth);
                blocks.add(PlannedOutcomeText.withPrefix("  " + title + "  " + hosts + "  ", group.getValue()));
                title = " ".repeat(titleWidth);
            }
        }
        return blocks;
    }

    /** Returns a task's lines, keyed by the hosts that share them. */
    private SequencedMap<String, List<String>> groupByLines(PlayPlan play, TaskPlan task) {
        SequencedMap<List<String>, List<String>> hosts = new LinkedHashMap<>();
        task.hostPlans()
                .forEach(o -> hosts.computeIfAbsent(outcomeText.lines(o.iterations()), _ -> new ArrayList<>())
                        .add(o.host()));
        SequencedMap<String, List<String>> groups = new LinkedHashMap<>();
        hosts.forEach((lines, names) -> {
            if (!lines.isEmpty()) {
                boolean everywhere =
                        names.size() > 1 && names.size() == play.hosts().size();
                groups.put(everywhere ? "all" : HostNameRanges.brief(names), lines);
            }
        });
        return groups;
    }

    private List<String> shownTitles(PlayPlan play) {
        return play.tasks().stream()
                .filter(t -> t.hostPlans().stream()
                        .anyMatch(o -> !outcomeText.lines(o.iterations()).isEmpty()))
                .map(TaskPlan::title)
                .toList();
    }

    private int width(List<String> texts, int max) {
        return Math.min(
                max,
                texts.stream()
                        .mapToInt(w -> OutputSanitizer.width(style.line(w)))
                        .max()
                        .orElse(0));
    }

    private String cutPad(String text, int width) {
        return OutputSanitizer.pad(style.truncate(style.line(text), width), width);
    }

    private static int hosts(Plan plan) {
        SequencedSet<String> hosts = new LinkedHashSet<>();
        plan.plays().forEach(p -> hosts.addAll(p.hosts()));
        return hosts.size();
    }

    private static int changing(Plan plan) {
        SequencedSet<String> hosts = new LinkedHashSet<>();
        plan.plays().stream()
                .flatMap(p -> p.tasks().stream())
                .flatMap(t -> t.hostPlans().stream())
                .filter(o -> o.iterations().stream().anyMatch(PlannedOutcome::changes))
                .forEach(o -> hosts.add(o.host()));
        return hosts.size();
    }

    private static long restarts(Plan plan) {
        return plan.outcomes()
                .flatMap(o ->
                        o instanceof PlannedOutcome.Acts acts ? acts.acts().stream() : java.util.stream.Stream.of())
                .filter(a -> a.kind() == Act.Kind.INTERRUPT || a.disrupts())
                .count();
    }
}
