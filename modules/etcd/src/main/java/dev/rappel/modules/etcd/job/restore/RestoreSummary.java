package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.Act;
import dev.rappel.modules.etcd.job.snapshot.SnapshotSummary;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The plan lines that describe a restore. */
final class RestoreSummary {
    static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss 'UTC'").withZone(ZoneOffset.UTC);

    private final RestoredCluster cluster;
    private final SnapshotSummary snapshot;
    private final List<Act> lines = new ArrayList<>();

    private RestoreSummary(RestoredCluster cluster) {
        this.cluster = cluster;
        this.snapshot = cluster.snapshot();
    }

    static List<Act> of(RestoredCluster cluster) {
        RestoreSummary summary = new RestoreSummary(cluster);
        summary.outage();
        summary.origin();
        summary.revisions();
        return List.copyOf(summary.lines);
    }

    /** Says why a new run has nothing to do. */
    static String alreadyRestored(RestoredCluster cluster) {
        return "nothing is restored: these hosts were already restored from %s at %s, and keep the writes made since. docs/guides/restore.md says how to restore it again"
                .formatted(
                        cluster.snapshot().describe(),
                        TIME.format(cluster.token().time()));
    }

    private void add(String subject, String description) {
        lines.add(Act.quiet(Act.Kind.CHECK, subject, description));
    }

    private void outage() {
        add(
                "outage",
                "the members on these hosts are stopped, and the cluster is unavailable until they run with the"
                        + " restored data");
        add("data loss", dataLoss());
        add("new cluster", join(cluster.members().stream().map(MemberToRestore::host)));
        for (MemberToRestore member : cluster.members()) {
            String configured = String.join(",", member.configuredPeerUrls());
            if (member.hasVerifiedPeerUrls() && !member.peerUrls().equals(configured)) {
                add(
                        "peer URL",
                        "%s gets %s; its initial-advertise-peer-urls, %s, is outdated"
                                .formatted(member.host(), member.peerUrls(), configured));
            }
        }
        add(
                "restore tool",
                join(cluster.members().stream().map(MemberToRestore::tool).distinct()));
    }

    private String dataLoss() {
        if (new ClusterLineage(cluster.members()).originOf(snapshot) == ClusterLineage.Origin.FOREIGN) {
            return "all of the hosts' data is replaced with that of another cluster"
                    + snapshot.time()
                            .map(time -> ", as of " + TIME.format(time))
                            .orElse("");
        }
        if (snapshot.salvage().isPresent()) {
            return "every write that %s has not received is lost"
                    .formatted(snapshot.salvage().get().host());
        }
        return snapshot.time()
                .map(time -> "every write since %s is lost: the snapshot ends at revision %d"
                        .formatted(TIME.format(time), snapshot.revision()))
                .orElse("every write since revision %d is lost".formatted(snapshot.revision()));
    }

    private void origin() {
        if (snapshot.salvage().isEmpty()
                && new ClusterLineage(cluster.members()).originOf(snapshot) == ClusterLineage.Origin.OWN) {
            add(
                    "origin",
                    ClusterLineage.describeOrigin(snapshot) + ": the hosts' cluster, or one that it was restored from");
        }
    }

    private void revisions() {
        long bump = cluster.bumpRevision();
        if (bump > 0) {
            add(
                    "revisions",
                    (cluster.requestedBump().isPresent()
                                    ? "bumped by " + bump
                                    : "bumped past all known revisions, following the clock")
                            + "; watchers must resynchronize");
        }
    }

    private static String join(Stream<String> texts) {
        return texts.collect(Collectors.joining(", "));
    }
}
