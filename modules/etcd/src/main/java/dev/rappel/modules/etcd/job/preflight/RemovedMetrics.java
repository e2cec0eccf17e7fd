package dev.rappel.modules.etcd.job.preflight;

import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.modules.etcd.format.config.ResourceTable;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The Prometheus metrics that one minor version exports and the next in a version change does not. {@code MetricsIT}
 * derives the table from the etcd binaries.
 */
record RemovedMetrics(List<String> names, Set<String> remaining, MinorVersion to) {
    private static final NoteKind REMOVED = new NoteKind("etcd-removed-metrics");
    private static final String TABLE = "metrics.tsv";

    /** The smallest number of metrics that is shortened to a pattern. */
    private static final int MIN_GROUP_SIZE = 3;

    /** Compares two minor versions. Nothing counts as removed if either is not in the table. */
    static RemovedMetrics between(MinorVersion from, MinorVersion to) {
        List<String[]> rows = ResourceTable.rows(RemovedMetrics.class, TABLE, 2);
        Set<String> remaining = Set.copyOf(exportedBy(to, rows));
        return new RemovedMetrics(
                exportedBy(from, rows).stream()
                        .filter(name -> !remaining.isEmpty() && !remaining.contains(name))
                        .toList(),
                remaining,
                to);
    }

    private static List<String> exportedBy(MinorVersion minor, List<String[]> rows) {
        return rows.stream()
                .filter(row -> List.of(row[1].split(" ", -1)).contains(minor.toString()))
                .map(row -> row[0])
                .toList();
    }

    /** Returns empty if no metric is removed. */
    Optional<Note> note() {
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(REMOVED.of("%s does not export %s; check dashboards and alerts: %s"
                        .formatted(to, QuantityText.count(names.size(), "metric"), String.join(", ", patterns()))));
    }

    /** Returns the names, with {@code prefix_*} for a group of which the target version exports none. */
    List<String> patterns() {
        SequencedMap<String, List<String>> groups = new LinkedHashMap<>();
        names.forEach(name -> groups.computeIfAbsent(removedPrefix(name), _ -> new ArrayList<>())
                .add(name));
        return groups.values().stream()
                .flatMap(group -> group.size() < MIN_GROUP_SIZE
                        ? group.stream()
                        : Stream.of(commonPrefix(group) + "* (" + group.size() + ")"))
                .toList();
    }

    /** Returns the shortest prefix of whole words that no remaining metric has, or else the name. */
    private String removedPrefix(String name) {
        return prefixes(name)
                .filter(prefix -> remaining.stream().noneMatch(other -> other.startsWith(prefix)))
                .findFirst()
                .orElse(name);
    }

    private static String commonPrefix(List<String> group) {
        return prefixes(group.getFirst())
                .filter(prefix -> group.stream().allMatch(name -> name.startsWith(prefix)))
                .reduce("", (_, longer) -> longer);
    }

    private static Stream<String> prefixes(String name) {
        return IntStream.range(0, name.length())
                .filter(i -> name.charAt(i) == '_')
                .mapToObj(i -> name.substring(0, i + 1));
    }
}
