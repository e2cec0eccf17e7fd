package dev.rappel.engine.report;

import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.ClientForecast;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.Note;
import dev.rappel.engine.plan.CommandTurns;
import dev.rappel.engine.plan.GuardedCluster;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanDirectory;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayHazards;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.RewritingMember;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.text.TerminalCapabilities.TextStyle;
import dev.rappel.engine.text.syntax.ShellWords;
import java.time.Duration;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders a plan as human-readable text. */
public final class PlanText {
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);
    private static final int MAX_HOSTS_WIDTH = 24;
    private static final int MAX_TITLE_WIDTH = 40;

    /** The cells that a terminal must have left for the acts; otherwise they go below the task's title. */
    private static final int MIN_ACTS_WIDTH = 60;

    private static final String STACKED_INDENT = "    ";

    private final OutputSanitizer style;
    private final PlannedOutcomeText outcomeText;
    private final ZoneId zone;

    /**
     * @param verbose whether to also show unchanged and skipped tasks, and complete diffs
     * @param zone the time zone for timestamps
     */
    public PlanText(OutputSanitizer style, boolean verbose, ZoneId zone) {
        this(style, verbose, false, zone);
    }

    /** @param completeDiffs whether to show long diffs in full, even if not verbose */
    public PlanText(OutputSanitizer style, boolean verbose, boolean completeDiffs, ZoneId zone) {
        this.style = style;
        this.outcomeText = new PlannedOutcomeText(style, verbose, completeDiffs);
        this.zone = zone;
    }

    /** Returns the plan without its summary line. */
    public List<String> lines(Plan plan, Duration observing) {
        List<String> lines = new ArrayList<>();
        lines.addAll(head(plan, CLOCK.format(plan.made().atZone(zone)) + " (" + OutputSanitizer.time(observing) + ")"));
        lines.addAll(plays(plan));
        return lines;
    }

    /** Returns a plan that was created earlier, without its summary line. */
    public List<String> saved(Plan plan) {
        return Stream.concat(head(plan, RecordedRun.time(plan.made(), zone)).stream(), plays(plan).stream())
                .toList();
    }

    /** Returns the plan without its first line and its summary line. */
    List<String> plays(Plan plan) {
        List<String> lines = new ArrayList<>(showsOnlyCauses(plan) ? findings(plan) : work(plan));
        if (!plan.hazards().isEmpty()) {
            lines.add("");
            lines.add(style.paint(plan.openHazards().isEmpty() ? TextStyle.WARNING : TextStyle.ERROR, "Hazards"));
            HazardText.of(plan.hazards()).forEach(hazard -> lines.addAll(hazard.lines(style)));
        }
        if (plan.hasBlockers()) {
            lines.add("");
            lines.add(style.paint(TextStyle.ERROR, "Blocked"));
            lines.addAll(new BlockedPlanText(plan).lines(style));
        }
        lines.add("");
        return lines;
    }

    /**
     * The work of a plan with blockers will never run. That of an undo shows what can be skipped, and that of a plan with
     * hazards what accepting them would do.
     */
    private boolean showsOnlyCauses(Plan plan) {
        return plan.hasBlockers() && !outcomeText.verbose() && !plan.resumed().isReverting();
    }

    /** Returns the warnings and messages of a plan, which often explain why it is blocked. */
    private List<String> findings(Plan plan) {
        int lastBlocked = plan.plays().stream()
                .filter(play -> play.tasks().stream()
                        .flatMap(TaskPlan::outcomes)
                        .anyMatch(PlannedOutcome.Blocked.class::isInstance))
                .mapToInt(PlayPlan::number)
                .max()
                .orElse(Integer.MAX_VALUE);
        List<String> lines = new ArrayList<>();
        for (PlayPlan play : plan.plays()) {
            lines.addAll(warnings(play.warnings()));
            play.clusters().forEach(cluster -> lines.addAll(warnings(cluster.warnings())));
            if (play.number() > lastBlocked) {
                continue; // Its messages may say what to do after a change that will not be made.
            }
            lines.addAll(byTask(play.withTasks(play.tasks().stream()
                    .filter(task -> task.outcomes()
                            .anyMatch(outcome -> outcome instanceof PlannedOutcome.Same(Optional<String> message)
                                    && message.isPresent()))
                    .toList())));
        }
        return lines.isEmpty()
                ? lines
                : Stream.concat(Stream.of(""), lines.stream()).toList();
    }

    private List<String> work(Plan plan) {
        List<String> lines = new ArrayList<>();
        List<PlayPlan> idle = new ArrayList<>();
        MoreWorkText moreWork = new MoreWorkText(style, !plan.isNoOp());
        for (PlayPlan play : plan.plays()) {
            PlayPlan shown =
                    outcomeText.verbose() ? play : play.withTasks(FoldedTasks.of(play.tasks(), this::hasLines));
            List<String> tasks = play.rolls() ? byHost(shown) : byTask(shown);
            List<String> removals = moreWork.removals(play);
            if (tasks.isEmpty() && removals.isEmpty()) {
                if (!plan.resumed().isReverting()) {
                    idle.add(play);
                }
                if (!play.warnings().isEmpty()) {
                    lines.addAll(folded(idle));
                    idle.clear();
                    lines.addAll(warnings(play.warnings()));
                }
            } else {
                lines.addAll(folded(idle));
                idle.clear();
                lines.addAll(heading(play));
                lines.addAll(tasks);

                lines.addAll(removals);
            }
        }
        lines.addAll(folded(idle));
        lines.addAll(moreWork.note(plan.plays()));
        plan.clientImpact().forecasts().forEach(forecast -> lines.addAll(forecast(forecast)));
        return lines;
    }

    private List<String> forecast(ClientForecast forecast) {
        List<String> lines = new ArrayList<>(
                List.of("", style.paint(TextStyle.BOLD, "Clients") + style.text("   " + forecast.cluster())));
        lines.addAll(warnings(forecast.note().map(Note::line).stream().toList()));
        forecast.lines().forEach(line -> lines.addAll(style.wrap(0, "  ", style.line(line))));
        return lines;
    }

    /** Returns one line for consecutive plays that have nothing to show. */
    private List<String> folded(List<PlayPlan> plays) {
        if (plays.isEmpty()) {
            return List.of();
        }
        boolean reads = plays.stream().flatMap(play -> play.tasks().stream()).anyMatch(TaskPlan::hasLaterOutcome);
        String titles = plays.stream()
                .map(play -> "\"" + play.title() + "\"")
                .distinct()
                .collect(Collectors.joining(", ", plays.size() == 1 ? "Play " : "Plays ", ""));
        List<String> lines = new ArrayList<>(List.of(""));

        String idle = plays.stream().allMatch(play -> play.hosts().isEmpty()) ? ": no hosts" : ": nothing to do";
        style.wrap(0, "", style.line(titles + (reads ? ": only read-only tasks" : idle)))
                .forEach(line -> lines.add(style.paint(TextStyle.FAINT, line)));
        return Collections.unmodifiableList(lines);
    }

    /**
     * Returns the summary, which says what a run would do and how to start it.
     *
     * @param saved the plan file; empty if the plan was not saved
     */
    public List<String> end(Plan plan, Optional<String> saved) {
        long blocked =
                plan.outcomes().filter(PlannedOutcome.Blocked.class::isInstance).count()
                        + HazardText.of(plan.openHazards()).size();
        if (blocked == 0 && !plan.hasPendingWork()) {
            return List.of(noWork(plan));
        }
        List<String> lines = new ArrayList<>();
        if (showsOnlyCauses(plan)) {
            lines.add(style.paint(TextStyle.BOLD, "Plan: " + blocked + " blocked.") + " -v shows the other tasks.");
        } else {
            String counts = "Plan: %s to change, %s, %d blocked."
                    .formatted(QuantityText.count(changing(plan), "host"), restarts(plan), blocked);
            style.wrap(0, "", counts + acceptedHazards(plan) + commandsOnMembers(plan) + uncertainties(plan))
                    .forEach(line -> lines.add(style.paint(TextStyle.BOLD, line)));
            if (plan.plays().stream().anyMatch(PlayPlan::risksOutage)) {
                lines.add(lines.removeLast() + "  " + style.paint(TextStyle.ERROR, "OUTAGE ALLOWED."));
            }
        }
        saved.map(file -> blocked == 0
                        ? "Saved. Run it: "
                                + PlanDirectory.runCommand(file, plan.request().access())
                        : "Saved: " + ShellWords.quote(file))
                .map(style::text)
                .ifPresent(lines::add);
        return List.copyOf(lines);
    }

    private String noWork(Plan plan) {
        String hosts = QuantityText.count(hosts(plan), "host");
        if (plan.resumed().isUndo()) {
            return style.paint(TextStyle.BOLD, "Nothing to revert") + style.text(" on " + hosts + ".");
        }
        // If every task was skipped, nothing was checked, so do not claim "up to date".
        return plan.outcomes().anyMatch(o -> !(o instanceof PlannedOutcome.Skipped))
                ? style.paint(TextStyle.ADDED, "No changes.") + style.text(" " + hosts + " up to date.")
                : style.paint(TextStyle.BOLD, "Nothing to do.") + style.text(" No task applies to the " + hosts + ".");
    }

    private static String acceptedHazards(Plan plan) {
        List<String> names = plan.hazards().stream()
                .filter(Hazard::isAccepted)
                .map(Hazard::name)
                .filter(name -> !name.equals(PlayHazards.OUTAGE.name())) // It has a banner of its own.
                .distinct()
                .toList();
        return names.isEmpty() ? "" : " Accepted: " + String.join(", ", names) + ".";
    }

    /** Counts what an approval covers without showing it, and what a rollback cannot undo. */
    private static String uncertainties(Plan plan) {
        List<TaskPlan> later = plan.plays().stream()
                .flatMap(play -> play.tasks().stream())
                .filter(task -> task.hasLaterOutcome() || hasUnknownChanges(task))
                .toList();
        long irreversible = plan.outcomes()
                .filter(outcome -> outcome instanceof PlannedOutcome.Acts acts
                        && acts.cannotUndo().isPresent()
                        && !mayChangeNothing(plan, outcome))
                .mapToLong(outcome -> outcome.changingActs().size())
                .sum();
        irreversible += later.stream()
                .filter(task -> task.isThroughAnsible() && !task.readOnly() && !task.onFailure())
                .flatMap(TaskPlan::outcomes)
                .filter(PlannedOutcome.Later.class::isInstance)
                .count();
        long commands = plan.outcomes()
                .filter(outcome -> mayChangeNothing(plan, outcome))
                .count();
        return (commands == 0
                        ? ""
                        : " " + QuantityText.count(commands, "command")
                                + " to run, which may change nothing and cannot be rolled back.")
                + knownLater(later)
                + (irreversible == 0
                        ? ""
                        : " " + QuantityText.count(irreversible, "change") + " cannot be rolled back.");
    }

    /** Whether Ansible executes a task that could not be previewed in check mode. */
    private static boolean hasUnknownChanges(TaskPlan task) {
        return task.isThroughAnsible()
                && task.outcomes()
                        .anyMatch(outcome -> outcome instanceof PlannedOutcome.Acts acts
                                && acts.unknown().contains("changed"));
    }

    private static String knownLater(List<TaskPlan> tasks) {
        long reading = tasks.stream().filter(TaskPlan::readOnly).count();
        long changing = tasks.size() - reading;
        if (changing == 0) {
            return reading == 0 ? "" : " " + QuantityText.count(reading, "read-only task") + " known later.";
        }
        return " " + QuantityText.count(changing, "task") + " known later"
                + (reading == 0 ? "." : " (and " + reading + " read-only).");
    }

    private List<String> head(Plan plan, String observed) {
        List<String> lines = new ArrayList<>(style.wrap(
                0,
                style.paint(TextStyle.BOLD, "plan") + "  ",
                String.join(
                        "   ",
                        style.line(plan.line()),
                        QuantityText.count(hosts(plan), "host"),
                        "observed " + observed)));
        inferred(plan).forEach(line -> lines.addAll(style.wrap(0, "      ", style.line(line))));
        return lines;
    }

    /** Names the variables that Rappel has set from what it found on the hosts. */
    public static List<String> inferred(Plan plan) {
        return plan.binding().inferredAssignments().entrySet().stream()
                .map(found -> found.getKey() + ", as found on " + HostNameRanges.brief(found.getValue()))
                .toList();
    }

    private List<String> heading(PlayPlan play) {
        List<String> lines = new ArrayList<>();
        lines.add("");
        lines.add(style.paint(TextStyle.BOLD, play.title()) + style.text("   " + HostNameRanges.brief(play.hosts())));
        String policy = outcomeText.verbose()
                ? play.policy()
                : play.policy().replace(PlayPlan.ON_FAILURE, "").replace(PlayPlan.ALL_AT_ONCE, "");
        if (!policy.isBlank()) {
            lines.addAll(style.wrap(0, "  ", style.line(policy)));
        }
        if (play.risksOutage()) {
            lines.addAll(style.wrap(
                    0,
                    "  ",
                    style.paint(TextStyle.ERROR, "! OUTAGE ALLOWED")
                            + style.text(
                                    ": allow_outage turns the service guards off; clusters may lose their quorum")));
        }
        play.clusters().forEach(cluster -> cluster(cluster, lines));
        play.rewritingMembers().stream()
                .filter(RewritingMember::leads)
                .forEach(leader -> lines.addAll(style.wrap(0, "  ", style.line(earlyHandover(play, leader)))));
        play.turns().forEach(turns -> lines.addAll(style.wrap(0, "  ", style.line(turns(play, turns)))));
        lines.addAll(warnings(play.warnings()));
        return lines;
    }

    private void cluster(GuardedCluster cluster, List<String> lines) {
        String name = clusterName(cluster.service(), cluster.id());
        String order = cluster.hosts().size() == 1 ? "interrupts " : "one member at a time: ";
        String leader = cluster.leader()
                .flatMap(host -> cluster.handover()
                        .map(handover -> "; " + host
                                + switch (handover) {
                                    case TRANSFER -> " transfers leadership first";
                                    case SWITCHOVER -> " switches over first";
                                }))
                .orElse("");
        lines.addAll(style.wrap(
                0, "  ", style.line("guard for " + name + ": " + order + String.join(", ", cluster.hosts()) + leader)));
        lines.addAll(warnings(cluster.warnings()));
    }

    private static String earlyHandover(PlayPlan play, RewritingMember leader) {
        // In a roll, the order of the batches decides who is done by then.
        boolean waits = !play.rolls() && play.rewritingPeers(leader.member()).size() > 1;
        return "%s rewrites its configuration in a handover, so %s %s before %s"
                .formatted(
                        leader.member().service(),
                        leader.host(),
                        waits ? "waits for the other members and hands over" : "hands over",
                        leader.certain() ? "its first change" : "a change that needs a restart");
    }

    private static String turns(PlayPlan play, CommandTurns turns) {
        return "commands take turns on " + clusterName(turns.service(), turns.id()) + ", one member at a time"
                // The hosts of a roll are listed in order below.
                + (play.rolls() ? "" : ": " + String.join(", ", turns.hosts()));
    }

    private static String clusterName(String service, Optional<String> id) {
        return service + id.map(known -> " cluster " + known).orElse("");
    }

    private List<String> warnings(List<String> warnings) {
        return NoteText.lines(style, "  ", warnings);
    }

    /** Groups the output by host, for rolling plays. */
    private List<String> byHost(PlayPlan play) {
        int hostWidth = width(play.hosts(), MAX_HOSTS_WIDTH);
        int titleWidth = width(shownTitles(play), MAX_TITLE_WIDTH);
        SequencedMap<List<String>, List<String>> groups = new LinkedHashMap<>();
        List<String> lines = new ArrayList<>();
        List<String> same = new ArrayList<>();
        List<String> sameAs = List.of();
        RepeatedDiffs repeated = RepeatedDiffs.in(play);
        for (String host : play.hosts()) {
            List<String> body = body(
                    play,
                    host,
                    hostWidth + 4,
                    titleWidth,
                    RepeatedDiffs.NONE,
                    line -> new HostText(host, line).withHostAs("HOST"));
            boolean known = groups.containsKey(body);
            groups.computeIfAbsent(body, _ -> new ArrayList<>()).add(host);
            if (known && (same.isEmpty() || body.equals(sameAs))) {
                same.add(host);
                sameAs = body;
                continue;
            }
            lines.addAll(sameLines(same, sameAs, groups, hostWidth));
            same = new ArrayList<>();
            if (known) {
                same.add(host);
                sameAs = body;
            } else {
                lines.addAll(OutputSanitizer.withPrefix(
                        "  " + style.paint(TextStyle.BOLD, cutPad(host, hostWidth)) + "  ",
                        body(play, host, hostWidth + 4, titleWidth, repeated, UnaryOperator.identity())));
            }
        }
        lines.addAll(sameLines(same, sameAs, groups, hostWidth));
        return lines;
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

    /** @param inHook rewrites the lines of hooks, which usually name their host and would keep equal hosts from folding */
    private List<String> body(
            PlayPlan play,
            String host,
            int margin,
            int titleWidth,
            RepeatedDiffs repeated,
            UnaryOperator<String> inHook) {
        boolean stacked = !style.fits(margin + titleWidth + 2 + MIN_ACTS_WIDTH);
        List<String> body = new ArrayList<>();
        // The lines of a rollback, which have no module, run before its `always` tasks.
        for (TaskPlan task : play.tasks().stream()
                .sorted(Comparator.comparing((TaskPlan task) -> !task.isInBeforeHook())
                        .thenComparing(task -> !task.module().isEmpty()))
                .toList()) {
            String prefix = stacked ? "  " : cutPad(task.title(), titleWidth) + "  ";
            List<String> lines = task.on(host)
                    .map(o -> outcomeText.lines(task, o, margin + OutputSanitizer.width(prefix), repeated))
                    .orElse(List.of());
            if (stacked && !lines.isEmpty()) {
                body.addAll(style.wrap(margin, "", style.line(task.title())));
            }
            body.addAll(OutputSanitizer.withPrefix(
                    prefix, task.hook().isPresent() ? lines.stream().map(inHook).toList() : lines));
        }
        return body;
    }

    /** Groups the output by task, for plays that run on all hosts at once. */
    private List<String> byTask(PlayPlan play) {
        int titleWidth = width(shownTitles(play), MAX_TITLE_WIDTH);
        int hostWidth = width(
                play.tasks().stream()
                        .flatMap(t -> groupByLines(play, t, 0).keySet().stream())
                        .toList(),
                MAX_HOSTS_WIDTH);
        boolean stacked = !style.fits(titleWidth + hostWidth + 6 + MIN_ACTS_WIDTH);
        List<String> lines = new ArrayList<>();
        for (TaskPlan task : play.tasks()) {
            if (hasBlockMessage(task)) {
                groupByLines(play, task, 2).forEach((hosts, outcome) -> {
                    lines.add("  " + style.line(task.title() + "  " + hosts));
                    lines.addAll(OutputSanitizer.withPrefix("  ", outcome));
                });
                continue;
            }
            String prefix = stacked ? STACKED_INDENT : "  " + cutPad(task.title(), titleWidth) + "  ";
            List<String> body = new ArrayList<>();
            groupByLines(play, task, OutputSanitizer.width(prefix) + hostWidth + 2)
                    .forEach((hosts, outcome) -> body.addAll(OutputSanitizer.withPrefix(
                            OutputSanitizer.pad(style.line(hosts), hostWidth) + "  ", outcome)));
            if (stacked && !body.isEmpty()) {
                lines.addAll(style.wrap(0, "  ", style.line(task.title())));
            }
            lines.addAll(OutputSanitizer.withPrefix(prefix, body));
        }
        return lines;
    }

    /** Whether a task has a message of several lines, such as a table, which needs the full width. */
    private static boolean hasBlockMessage(TaskPlan task) {
        return task.hostPlans().stream()
                .flatMap(hostPlan -> hostPlan.iterations().stream())
                .anyMatch(outcome -> outcome instanceof PlannedOutcome.Same(Optional<String> message)
                        && message.orElse("").strip().contains("\n"));
    }

    /** Returns a task's lines, keyed by the hosts that share them. */
    private SequencedMap<String, List<String>> groupByLines(PlayPlan play, TaskPlan task, int margin) {
        SequencedMap<List<String>, List<String>> hosts = new LinkedHashMap<>();
        task.hostPlans()
                .forEach(o -> hosts.computeIfAbsent(outcomeText.lines(task, o, margin), _ -> new ArrayList<>())
                        .add(o.host()));
        SequencedMap<String, List<String>> groups = new LinkedHashMap<>();
        RepeatedDiffs repeated = RepeatedDiffs.in(play.withTasks(List.of(task)));
        hosts.forEach((lines, names) -> {
            if (!lines.isEmpty()) {
                boolean everywhere =
                        names.size() > 1 && names.size() == play.hosts().size();
                groups.put(
                        everywhere ? "all" : HostNameRanges.brief(names),
                        repeated.isEmpty()
                                ? lines
                                : outcomeText.lines(
                                        task, task.on(names.getFirst()).orElseThrow(), margin, repeated));
            }
        });
        return groups;
    }

    private List<String> shownTitles(PlayPlan play) {
        return play.tasks().stream().filter(this::hasLines).map(TaskPlan::title).toList();
    }

    private boolean hasLines(TaskPlan task) {
        return task.hostPlans().stream()
                .anyMatch(host -> host.changingActs().findAny().isPresent()
                        || !outcomeText.lines(task, host, 0).isEmpty());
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
                .filter(o -> o.iterations().stream()
                        .anyMatch(outcome -> outcome.changes() && !mayChangeNothing(plan, outcome)))
                .forEach(o -> hosts.add(o.host()));
        return hosts.size();
    }

    /** Whether a command of an Ansible playbook runs in any case. Many such commands only read. */
    private static boolean mayChangeNothing(Plan plan, PlannedOutcome outcome) {
        return plan.request().ansible()
                && outcome instanceof PlannedOutcome.Acts acts
                && acts.unknown().contains("rc")
                && !acts.changingActs().isEmpty()
                && acts.changingActs().stream().allMatch(act -> act.kind() == Act.Kind.CHANGE && !act.disrupts());
    }

    /** A task counts once for each host and target, although a handler is copied to each flush. */
    private static String restarts(Plan plan) {
        long certain = 0;
        Set<List<Object>> possible = new HashSet<>();
        for (TaskPlan task :
                plan.plays().stream().flatMap(play -> play.tasks().stream()).toList()) {
            for (TaskPlan.HostPlan host : task.hostPlans()) {
                certain += host.certainInterruptions();
                host.interruptions().stream()
                        .filter(interruption -> !interruption.certain())
                        .forEach(interruption ->
                                possible.add(List.of(task.where(), host.host(), interruption.targets())));
            }
        }
        long stalls = plan.outcomes()
                .flatMap(outcome -> outcome.changingActs().stream())
                .flatMap(act -> act.effects(Disruption.Stall.class))
                .count();
        return QuantityText.count(certain - stalls, "restart")
                + (stalls == 0 ? "" : ", " + QuantityText.count(stalls, "stall"))
                + (possible.isEmpty() ? "" : ", " + QuantityText.count(possible.size(), "possible restart"));
    }

    /** A command that declares nothing may interrupt any member on its host. */
    private static String commandsOnMembers(Plan plan) {
        List<String> services = plan.plays().stream()
                .flatMap(play -> play.turns().stream())
                .map(CommandTurns::service)
                .distinct()
                .toList();
        return services.isEmpty()
                ? ""
                : " Commands may interrupt " + String.join(" and ", services) + ", one member at a time.";
    }
}
