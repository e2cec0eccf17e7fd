package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.text.Failure;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.stream.Collectors;

/**
 * A problem found in a cluster.
 *
 * @param who the affected host or member, or {@code the cluster}
 * @param seen the observation, printed after {@code who:}
 * @param help the remedy
 */
public record ClusterProblem(String who, String seen, String help) {
    /** The help for a symptom whose remedy depends on the rest of the cluster. */
    public static final String SEE_DIAGNOSIS = "etcd-health.yml shows the diagnosis";

    /** Merges the problems that differ only in whom they affect. */
    public static List<ClusterProblem> merged(List<ClusterProblem> findings) {
        SequencedMap<List<String>, SequencedSet<String>> affected = new LinkedHashMap<>();
        findings.forEach(f -> affected.computeIfAbsent(List.of(f.seen, f.help), _ -> new LinkedHashSet<>())
                .add(f.who));
        return affected.entrySet().stream()
                .map(e -> new ClusterProblem(
                        String.join(", ", e.getValue()),
                        e.getKey().getFirst(),
                        e.getKey().getLast()))
                .toList();
    }

    /** Returns a failure that lists the problems and their remedies. */
    public static Failure failure(Failure.Kind kind, String what, List<ClusterProblem> findings) {
        return Failure.of(kind, what).why(seen(findings)).help(help(findings));
    }

    /** Joins the distinct hosts or members that the problems affect. */
    public static String affected(List<ClusterProblem> findings) {
        return findings.stream().map(ClusterProblem::who).distinct().collect(Collectors.joining(", "));
    }

    /** Joins the problems into one line, grouping the hosts that share an observation. */
    public static String seen(List<ClusterProblem> findings) {
        return seen(findings, "; ");
    }

    /** Like {@link #seen(List)}, with another separator. */
    public static String seen(List<ClusterProblem> findings, String separator) {
        SequencedMap<String, SequencedSet<String>> hostsByObservation = new LinkedHashMap<>();
        findings.forEach(f -> hostsByObservation
                .computeIfAbsent(f.seen, _ -> new LinkedHashSet<>())
                .add(f.who));
        return hostsByObservation.entrySet().stream()
                .map(e -> String.join(", ", e.getValue()) + ": " + e.getKey())
                .collect(Collectors.joining(separator));
    }

    /** Joins the distinct remedies of the problems. */
    public static String help(List<ClusterProblem> findings) {
        return help(findings, "; ");
    }

    /** Like {@link #help(List)}, with another separator. */
    public static String help(List<ClusterProblem> findings, String separator) {
        return findings.stream()
                .map(ClusterProblem::help)
                .filter(h -> !h.isEmpty())
                .distinct()
                .collect(Collectors.joining(separator));
    }
}
