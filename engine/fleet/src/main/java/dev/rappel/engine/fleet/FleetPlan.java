package dev.rappel.engine.fleet;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * What planning has found on each cluster.
 *
 * @param divided the services' clusters that {@code --each} divides
 * @param took how long planning took
 * @param wroteLocally whether plans that write only on the control machine were run
 */
public record FleetPlan(
        FleetRequest request,
        List<Cluster> clusters,
        List<String> sharedHosts,
        List<Divided> divided,
        Duration took,
        boolean wroteLocally) {
    public FleetPlan {
        clusters = List.copyOf(clusters);
        sharedHosts = List.copyOf(sharedHosts);
        divided = List.copyOf(divided);
    }

    /**
     * Clusters of the fleet that a service reports to be one.
     *
     * @param clusterId see {@link HostMembersProbe#clusterIds}
     */
    public record Divided(String clusterId, List<String> parts) {
        public Divided {
            parts = List.copyOf(parts);
        }

        /**
         * Returns the cluster that these parts with one ID divide, if any. A cluster has only one majority, so several
         * majorities are separate clusters.
         */
        public static Optional<Divided> of(String clusterId, SequencedMap<String, HostMembersProbe.Share> parts) {
            boolean separate = Collections.frequency(parts.values(), HostMembersProbe.Share.MAJORITY) > 1;
            // The majority that a minority belongs to is unknown, so they are all listed.
            return parts.size() < 2 || (separate && !parts.containsValue(HostMembersProbe.Share.MINORITY))
                    ? Optional.empty()
                    : Optional.of(new Divided(clusterId, List.copyOf(parts.keySet())));
        }

        /** @param each {@code --each} */
        public String describe(String each) {
            return "--each " + each + " divides one cluster (" + clusterId + ") into " + String.join(", ", parts);
        }
    }

    /**
     * @param shape the {@link ChangeShape} of its plan, if it is to be run
     * @param overview the cluster's row in a table of the fleet, by column; empty if no task returns one
     * @param messages what its other tasks print
     */
    public record Cluster(
            ClusterRecord record,
            Optional<String> shape,
            SequencedMap<String, String> overview,
            List<String> messages) {
        public Cluster {
            overview = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(overview));
            messages = List.copyOf(messages);
        }

        /** Returns a cluster for which no plan was created. */
        public static Cluster of(ClusterRecord record) {
            return new Cluster(record, Optional.empty(), new LinkedHashMap<>(), List.of());
        }
    }

    public List<ClusterRecord> records() {
        return clusters.stream().map(Cluster::record).toList();
    }

    /** Returns the names of the clusters to run, grouped by their changes. */
    public List<List<String>> groups() {
        SequencedMap<String, List<String>> groups = new LinkedHashMap<>();
        clusters.forEach(cluster -> cluster.shape()
                .ifPresent(shape -> groups.computeIfAbsent(shape, _ -> new ArrayList<>())
                        .add(cluster.record().name())));
        return List.copyOf(groups.values());
    }
}
