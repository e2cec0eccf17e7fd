package dev.rappel.engine.report;

import dev.rappel.engine.fleet.ClusterRecord;
import dev.rappel.engine.fleet.ClusterRecord.State;
import dev.rappel.engine.fleet.FleetEntry;
import dev.rappel.engine.fleet.FleetLog;
import dev.rappel.engine.fleet.FleetState;
import dev.rappel.engine.fleet.RecordedFleet;
import dev.rappel.engine.fleet.SkipReason;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.text.TerminalCapabilities.TextStyle;
import dev.rappel.engine.value.DurationText;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Renders the progress and the state of a fleet run. */
public record FleetText(OutputSanitizer style) {
    private static final int MAX_NAME_WIDTH = 32;
    private static final int BAR_WIDTH = 20;

    /** Returns the state of a cluster in a word or two. */
    static String label(ClusterRecord cluster) {
        Failure.Kind kind = cluster.failure().map(Failure::kind).orElse(Failure.Kind.FAILED);
        if (cluster.failure()
                .filter(failure -> failure.is(SkipReason.ALREADY_APPLIED))
                .isPresent()) {
            return "already applied";
        } else if (cluster.state() == State.INTERRUPTED && kind == Failure.Kind.STUCK) {
            return "NEEDS ATTENTION";
        }
        return switch (cluster.state()) {
            case WAITING -> "not planned";
            case PENDING -> "pending";
            case CHANGED -> "changed";
            case SKIPPED ->
                switch (kind) {
                    case UNREACHABLE -> "unreachable";
                    case LOCKED -> "locked";
                    case STALE -> "out of date";
                    case INVALID, USAGE -> "invalid";
                    case FAILED, PUT_BACK, STUCK -> "failed";
                    default -> "blocked";
                };
            case FAILED ->
                switch (kind) {
                    case PUT_BACK -> "rolled back";
                    case STUCK -> "NEEDS ATTENTION";
                    default -> "failed";
                };
            case UNCHANGED, RUNNING, INTERRUPTED, UNHEALTHY, OUTDATED, DONE ->
                cluster.state().id();
        };
    }

    /** Returns how many clusters are in each state, such as {@code 4 done, 1 unreachable}. */
    static String counts(List<ClusterRecord> clusters) {
        SequencedMap<String, Integer> counts = new LinkedHashMap<>();
        clusters.stream()
                .sorted(Comparator.comparing(ClusterRecord::state).reversed())
                .forEach(cluster -> counts.merge(label(cluster), 1, Integer::sum));
        return counts.entrySet().stream()
                .map(count -> count.getValue() + " " + count.getKey())
                .collect(Collectors.joining(", "));
    }

    static String verdict(RecordedFleet fleet, List<ClusterRecord> clusters) {
        if (fleet.isRunning()) {
            return "Running.";
        } else if (FleetState.outcome(clusters).isEmpty()) {
            return "Done.";
        }
        boolean finished = clusters.stream()
                .noneMatch(cluster ->
                        cluster.needsRun() || cluster.state() == State.WAITING || cluster.state() == State.CHANGED);
        return finished ? "Incomplete." : "Stopped.";
    }

    private static String names(List<ClusterRecord> clusters) {
        return HostNameRanges.brief(clusters.stream().map(ClusterRecord::name).toList());
    }

    public List<String> wave(int wave, List<ClusterRecord> clusters) {
        List<String> lines = new ArrayList<>(List.of(""));
        lines.addAll(style.wrap(0, style.paint(TextStyle.BOLD, "Wave " + wave) + "   ", style.line(names(clusters))));
        return lines;
    }

    public List<String> soak(int wave, Duration time) {
        return List.of(style.text("   ▸ wave " + wave + " soaks for " + DurationText.print(time)));
    }

    public List<String> waiting(List<ClusterRecord> firstWave, Duration timeout) {
        return List.of(style.line("waiting up to " + DurationText.print(timeout)
                + " for the first wave, in another shard: " + names(firstWave)));
    }

    /** Returns the log line for a cluster's new state. */
    public List<String> update(ClusterRecord cluster) {
        String name = style.line(cluster.name()) + "  ";
        String good = " " + style.paint(TextStyle.ADDED, "✓") + " " + name;
        return switch (cluster.state()) {
            case WAITING, PENDING -> List.of();
            case RUNNING ->
                List.of(style.text("   ▸ ")
                        + name
                        + style.line("run " + cluster.runs().getLast()));
            case CHANGED -> List.of(good + "changed in " + OutputSanitizer.time(cluster.took()));
            case UNCHANGED -> List.of(good + "nothing left to change");
            case DONE -> List.of(good + "still healthy");
            case SKIPPED, INTERRUPTED, FAILED, UNHEALTHY, OUTDATED ->
                style.wrap(
                        0,
                        " " + style.paint(TextStyle.ERROR, "✗") + " " + name,
                        style.line(label(cluster)
                                + cluster.failure()
                                        .map(failure -> ": " + failure.what())
                                        .orElse("")));
        };
    }

    /** Returns a progress bar with its caption, cut to the terminal's width. */
    public String progress(int finished, int total, String caption) {
        int filled = BAR_WIDTH * finished / Math.max(1, total);
        String bar = "[" + "#".repeat(filled) + "-".repeat(BAR_WIDTH - filled) + "] " + finished + "/" + total + "  ";
        return style.truncate(bar + style.line(caption), style.terminal().width() - 1);
    }

    public String title(Path directory) {
        return style.paint(TextStyle.BOLD, "fleet run") + "  "
                + style.line(directory.getFileName() + "   log " + FleetLog.file(directory));
    }

    /** Returns the head of {@code rappel status}. */
    public List<String> head(RecordedFleet fleet, ZoneId zone) {
        FleetEntry.Started start = fleet.state().start();
        return List.of(
                title(fleet.directory()),
                "  "
                        + style.line(fleet.request().line()
                                + (start.shards() > 1 ? " in " + start.shards() + " shards" : "")),
                "  " + style.line("started " + RecordedRun.time(start.at(), zone) + " by " + start.by()));
    }

    /** Returns a row for each of the clusters, then their failures, the verdict and the next command. */
    public List<String> summary(RecordedFleet fleet, List<ClusterRecord> clusters) {
        List<List<String>> rows = new ArrayList<>(List.of(List.of("CLUSTER", "STATE", "WAVE", "TIME", "RUN")));
        clusters.forEach(cluster -> rows.add(cells(cluster)));
        List<String> lines = new ArrayList<>(List.of(""));
        lines.addAll(table(rows));
        lines.addAll(failures(clusters));
        lines.add("");
        fleet.state()
                .stopReason()
                .ifPresent(reason -> lines.add(style.paint(TextStyle.ERROR, "The fleet has stopped: " + reason + ".")));
        if (!fleet.isRunning() && FleetState.outcome(clusters).isPresent()) {
            NextCommandText.lines(fleet.next()).forEach(line -> lines.addAll(style.wrapIndented(0, style.text(line))));
        }
        lines.addAll(style.wrap(
                0,
                style.paint(TextStyle.BOLD, verdict(fleet, clusters)) + " ",
                QuantityText.count(clusters.size(), "cluster") + (clusters.isEmpty() ? "" : ": " + counts(clusters))
                        + "."));
        return lines;
    }

    /** Returns the state of a run in one line. */
    public String line(RecordedFleet fleet) {
        return style.line(fleet.name() + "  " + fleet.request().line() + ": " + counts(fleet.clusters()));
    }

    static List<String> cells(ClusterRecord cluster) {
        return List.of(
                cluster.name(),
                label(cluster),
                cluster.wave() == 0 ? "-" : String.valueOf(cluster.wave()),
                cluster.took().isZero() ? "-" : OutputSanitizer.time(cluster.took()),
                cluster.isStarted() ? cluster.runs().getLast() : "-");
    }

    /** Aligns the cells of a header and its rows. */
    List<String> table(List<List<String>> rows) {
        int[] widths = IntStream.range(0, rows.getFirst().size())
                .map(column -> rows.stream()
                        .mapToInt(row -> OutputSanitizer.width(style.line(row.get(column))))
                        .max()
                        .orElse(0))
                .map(width -> Math.min(width, MAX_NAME_WIDTH))
                .toArray();
        return rows.stream()
                .map(row -> IntStream.range(0, widths.length)
                        .mapToObj(column -> OutputSanitizer.pad(style.line(row.get(column)), widths[column]))
                        .collect(Collectors.joining("  "))
                        .stripTrailing())
                .toList();
    }

    /** Renders each distinct failure once, with its clusters. */
    List<String> failures(List<ClusterRecord> clusters) {
        SequencedMap<List<String>, List<ClusterRecord>> byText = new LinkedHashMap<>();
        for (ClusterRecord cluster : clusters) {
            cluster.failure()
                    .ifPresent(failure -> byText.computeIfAbsent(
                                    new FailureText(style)
                                            .lines(
                                                    label(cluster) + ": ",
                                                    NextCommandText.appendTo(failure, cluster.next())),
                                    _ -> new ArrayList<>())
                            .add(cluster));
        }
        List<String> lines = new ArrayList<>();
        byText.forEach((text, affected) -> {
            lines.add("");
            lines.addAll(style.wrap(0, style.paint(TextStyle.ERROR, "x") + " ", style.line(names(affected))));
            text.forEach(line -> lines.add("  " + line));
        });
        return lines;
    }
}
