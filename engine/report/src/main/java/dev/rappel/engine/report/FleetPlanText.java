package dev.rappel.engine.report;

import dev.rappel.engine.fleet.ClusterRecord;
import dev.rappel.engine.fleet.ClusterRecord.State;
import dev.rappel.engine.fleet.FleetPlan;
import dev.rappel.engine.fleet.RolloutPolicy;
import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.text.TerminalCapabilities.TextStyle;
import dev.rappel.engine.value.DurationText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the plan of a fleet: each distinct set of changes once, then the clusters that will not be changed. */
public final class FleetPlanText {
    private static final int MAX_LISTED_WAVES = 8;

    private static final NoteKind DIVIDED = new NoteKind("divided-cluster");

    private final OutputSanitizer style;
    private final FleetText fleetText;
    private final PlanText planText;

    public FleetPlanText(OutputSanitizer style, PlanText planText) {
        this.style = style;
        this.fleetText = new FleetText(style);
        this.planText = planText;
    }

    public List<String> head(FleetPlan plan) {
        int all = plan.request().clusters().size();
        String clusters = (plan.clusters().size() == all ? "" : plan.clusters().size() + " of ")
                + QuantityText.count(all, "cluster");
        List<String> lines = new ArrayList<>(style.wrap(
                0,
                style.paint(TextStyle.BOLD, "plan") + "  ",
                style.line(plan.request().plan().request().line() + "   " + clusters + "   observed in "
                        + OutputSanitizer.time(plan.took()))));
        if (!plan.sharedHosts().isEmpty()) {
            lines.addAll(names("      in no cluster: ", plan.sharedHosts()));
        }
        for (FleetPlan.Divided divided : plan.divided()) {
            lines.addAll(style.wrap(
                    0,
                    Note.LABEL,
                    style.line(DIVIDED.of(divided.describe(plan.request().each())
                                    + "; they are never changed at the same time")
                            .line())));
        }
        return lines;
    }

    /** Renders the plan of a group's first cluster, which stands for the others. */
    public List<String> group(List<String> clusters, Plan first) {
        List<String> lines = new ArrayList<>(List.of(""));
        lines.addAll(names(
                style.paint(TextStyle.BOLD, "== " + QuantityText.count(clusters.size(), "cluster")) + "   ", clusters));
        if (clusters.size() > 1) {
            lines.add(style.line("They have the same changes. This is the plan of " + clusters.getFirst() + ":"));
        }
        lines.addAll(planText.plays(first));
        lines.addAll(planText.end(first, Optional.empty()));
        return lines;
    }

    /** Renders what the playbook reports about the clusters that are not run, and why some of them cannot be. */
    public List<String> results(FleetPlan plan) {
        List<String> lines = new ArrayList<>(overview(plan));
        SequencedMap<List<String>, List<String>> unchanged = new LinkedHashMap<>();
        for (FleetPlan.Cluster cluster : plan.clusters()) {
            boolean finished = cluster.record().state() == State.UNCHANGED;
            if (finished && (cluster.overview().isEmpty() || !cluster.messages().isEmpty())) {
                unchanged
                        .computeIfAbsent(cluster.messages(), _ -> new ArrayList<>())
                        .add(cluster.record().name());
            }
        }
        unchanged.forEach((messages, clusters) -> {
            lines.add("");
            lines.addAll(
                    names(style.paint(TextStyle.BOLD, plan.wroteLocally() ? "Done" : "No changes") + "   ", clusters));
            messages.forEach(message -> lines.addAll(style.message(0, style.text("  · "), message)));
        });
        lines.addAll(fleetText.failures(
                plan.records().stream().filter(cluster -> !cluster.needsRun()).toList()));
        return lines;
    }

    private List<String> overview(FleetPlan plan) {
        List<String> columns = plan.clusters().stream()
                .flatMap(cluster -> cluster.overview().keySet().stream())
                .distinct()
                .toList();
        if (columns.isEmpty()) {
            return List.of();
        }
        List<List<String>> rows = new ArrayList<>();
        rows.add(Stream.concat(Stream.of("cluster"), columns.stream())
                .map(name -> name.toUpperCase(Locale.ROOT))
                .toList());
        for (FleetPlan.Cluster cluster : plan.clusters()) {
            List<String> row = new ArrayList<>(List.of(cluster.record().name()));
            columns.forEach(column -> row.add(cluster.overview().getOrDefault(column, "-")));
            if (cluster.overview().isEmpty()) {
                row.set(1, FleetText.label(cluster.record()));
            }
            rows.add(row);
        }
        return Stream.concat(Stream.of(""), fleetText.table(rows).stream()).toList();
    }

    /**
     * Returns the summary.
     *
     * @param policy empty if the plan is not about to be run
     * @param firstRun whether the waves are still to be formed, from these clusters alone
     */
    public List<String> end(FleetPlan plan, Optional<RolloutPolicy> policy, boolean firstRun) {
        List<ClusterRecord> others =
                plan.records().stream().filter(cluster -> !cluster.needsRun()).toList();
        int pending = plan.clusters().size() - others.size();
        String rest = FleetText.counts(others);
        String summary = pending == 0
                ? (plan.wroteLocally() ? "No host was changed. " : "No changes. ")
                        + QuantityText.count(others.size(), "cluster")
                        + (others.isEmpty() ? "" : ": " + rest)
                : "Fleet: " + QuantityText.count(pending, "cluster") + " to change"
                        + (others.isEmpty() ? "" : ", " + rest);
        List<String> lines = new ArrayList<>(List.of(""));
        style.wrap(0, "", summary + ".").forEach(line -> lines.add(style.paint(TextStyle.BOLD, line)));
        policy.filter(_ -> pending > 0)
                .ifPresent(known -> lines.addAll(style.wrap(0, "", pace(known, pending, firstRun))));
        return lines;
    }

    private static String pace(RolloutPolicy policy, int pending, boolean firstRun) {
        List<Integer> sizes = policy.waves().split(pending);
        String waves = firstRun && sizes.size() <= MAX_LISTED_WAVES
                ? sizes.stream().map(String::valueOf).collect(Collectors.joining(", "))
                : policy.waves().written();
        return "Waves of " + waves + ", at most " + policy.parallel() + " at once, "
                + soak(policy)
                + ". "
                + (policy.maxFailed() == 0
                        ? "Any failure stops the fleet."
                        : "The fleet stops at any failure in the first wave, or at more than " + policy.maxFailed()
                                + " later.");
    }

    private static String soak(RolloutPolicy policy) {
        if (policy.soaksOnlyCanary()) {
            return DurationText.print(RolloutPolicy.CANARY_SOAK) + " of soak for the services of the first";
        }
        return policy.soak().isZero() ? "no soak" : DurationText.print(policy.soak()) + " of soak between them";
    }

    private List<String> names(String prefix, List<String> names) {
        return style.wrap(0, prefix, style.line(HostNameRanges.brief(names)));
    }
}
