package dev.rappel.cli.guards;

import dev.rappel.engine.registry.GuardReport;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the guards of one file see on some hosts.
 *
 * @param hosts all selected hosts, in inventory order
 * @param failures the hosts on which the guards could not look for members
 */
record Inspection(List<String> hosts, List<Finding> findings, SequencedMap<String, Failure> failures) {

    /** One unit of a service on a host. */
    record Finding(String host, String service, GuardReport report) {}

    List<ClusterStatus> clusters() {
        SequencedMap<List<String>, List<ClusterStatus.View>> byCluster = new LinkedHashMap<>();
        for (Finding finding : findings) {
            if (finding.report().state() instanceof GuardReport.Clustered state) {
                byCluster
                        .computeIfAbsent(List.of(finding.service(), state.id()), _ -> new ArrayList<>())
                        .add(new ClusterStatus.View(
                                finding.host(), finding.report().unit(), state));
            }
        }
        return byCluster.entrySet().stream()
                .map(cluster -> new ClusterStatus(
                        cluster.getKey().getFirst(), cluster.getKey().getLast(), cluster.getValue()))
                .toList();
    }

    List<Finding> findings(Class<? extends GuardReport.State> state) {
        return findings.stream()
                .filter(finding -> state.isInstance(finding.report().state()))
                .toList();
    }

    /** Returns the hosts that have neither a process nor a unit of the services. */
    List<String> hostsWithoutService() {
        Set<String> found = findings.stream().map(Finding::host).collect(Collectors.toSet());
        return hosts.stream()
                .filter(host -> !found.contains(host) && !failures.containsKey(host))
                .toList();
    }

    /** Returns why the health check fails; empty if it passes. */
    Optional<Failure> failure() {
        List<ClusterStatus> clusters = clusters();
        long unreachable = failures.values().stream()
                .filter(failure -> failure.kind() == Failure.Kind.UNREACHABLE)
                .count();
        List<String> causes = new ArrayList<>();
        count(clusters.stream().filter(cluster -> !cluster.isHealthy()).count(), "cluster", "unhealthy", causes);
        count(findings(GuardReport.Stopped.class).size(), "unit", "stopped", causes);
        count(
                findings(GuardReport.Unknown.class).size() + failures.size() - unreachable,
                "server",
                "not queryable",
                causes);
        count(unreachable, "host", "unreachable", causes);
        if (causes.isEmpty() && clusters.isEmpty()) {
            return Optional.of(Failure.of(
                            Failure.Kind.REFUSED,
                            "no cluster member was found on " + QuantityText.count(hosts.size(), "host"))
                    .help(
                            findings.isEmpty()
                                    ? "check the inventory, and that the guard's `process` matches an argument of the"
                                            + " server"
                                    : "a standalone server needs no guard"));
        }
        if (causes.isEmpty()) {
            return Optional.empty();
        }
        Failure.Kind kind = unreachable > 0 ? Failure.Kind.UNREACHABLE : Failure.Kind.REFUSED;
        boolean lacksRemedy = findings.stream()
                .anyMatch(finding -> finding.report().state() instanceof GuardReport.Unknown(Failure failure)
                        && failure.help().isEmpty());
        return Optional.of(Failure.of(kind, String.join(", ", causes))
                .help(
                        lacksRemedy
                                ? "check the probe in the guard's file, and the guard's variables; -v shows the probe's output"
                                : ""));
    }

    private static void count(long number, String noun, String state, List<String> causes) {
        if (number > 0) {
            causes.add(QuantityText.count(number, noun) + (number == 1 ? " is " : " are ") + state);
        }
    }
}
