package dev.rappel.modules.etcd.job.restore;

import static dev.rappel.modules.etcd.job.restore.RestorePreflightArguments.BUMP_VARIABLE;

import dev.rappel.engine.module.Act;
import dev.rappel.modules.etcd.access.database.BackendSummary;
import dev.rappel.modules.etcd.access.probe.Deployment;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.job.snapshot.SnapshotSummary;
import dev.rappel.modules.etcd.member.discovery.Supervisor;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The plan lines that explain the consequences of a restore. */
final class RestoreNotices {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss 'UTC'").withZone(ZoneOffset.UTC);

    private final RestoredCluster cluster;
    private final SnapshotSummary snapshot;
    private final List<Act> notices = new ArrayList<>();

    private RestoreNotices(RestoredCluster cluster) {
        this.cluster = cluster;
        this.snapshot = cluster.snapshot();
    }

    /** @param otherMachines whether the snapshot is known to be from none of the hosts' machines */
    static List<Act> of(RestoredCluster cluster, List<ExcludedMemberProbe> excluded, boolean otherMachines) {
        RestoreNotices text = new RestoreNotices(cluster);
        text.outage();
        text.origin(otherMachines);
        text.contents();
        text.revisions();
        text.excluded(excluded);
        return List.copyOf(text.notices);
    }

    private void add(String subject, String description) {
        notices.add(Act.quiet(Act.Kind.CHECK, subject, description));
    }

    private void outage() {
        add(
                "outage",
                "the members on these hosts are stopped, and the cluster is unavailable until they run with the"
                        + " restored data");
        add("data loss", dataLoss());
        add("new cluster", join(cluster.members().stream().map(MemberToRestore::host)));
        cluster.members().forEach(this::peerUrls);
        cluster.members().forEach(this::disabledUnit);
        add(
                "restore tool",
                join(cluster.members().stream().map(MemberToRestore::tool).distinct()));
    }

    private void peerUrls(MemberToRestore member) {
        String configured = String.join(",", member.configuredPeerUrls());
        if (member.peer().filter(peer -> !peer.verified()).isPresent()) {
            add(
                    "peer URL",
                    "warning: %s keeps %s, but listens at %s; unless that is forwarded, no other member can reach it"
                            .formatted(member.host(), member.peerUrls(), String.join(",", member.listenPeerUrls())));
        } else if (!member.peerUrls().equals(configured)) {
            add(
                    "peer URL",
                    "%s gets %s; its initial-advertise-peer-urls, %s, is outdated"
                            .formatted(member.host(), member.peerUrls(), configured));
        }
    }

    /** The removal of a member leaves its unit so. It is not enabled here, as something else may be meant to start it. */
    private void disabledUnit(MemberToRestore restored) {
        if (restored.member().deployment().state().enablement() == Deployment.Enablement.DISABLED) {
            Supervisor supervisor = restored.member().supervisor();
            add(
                    "unit",
                    "warning: %1$s is disabled on %2$s, so its member stays down after a reboot; run `%3$s` there"
                            .formatted(
                                    supervisor.describe(restored.member().unit()),
                                    restored.host(),
                                    supervisor.enableCommand(restored.member())));
        }
    }

    private String dataLoss() {
        if (new ClusterLineage(cluster.members()).originOf(snapshot) == ClusterLineage.Origin.FOREIGN) {
            return "all of the hosts' data is replaced with that of another cluster"
                    + snapshot.time()
                            .map(time -> ", as of " + TIME.format(time))
                            .orElse("");
        }
        return snapshot.time()
                .map(time -> "every write since %s is lost: the snapshot ends at revision %d"
                        .formatted(TIME.format(time), snapshot.revision()))
                .orElseGet(() ->
                        "warning: every write since revision %d is lost, and the snapshot's time is unknown: it may be much older than its file, which was modified at %s"
                                .formatted(snapshot.revision(), TIME.format(snapshot.modified())));
    }

    /** Says why a new run has nothing to do. */
    static String alreadyRestored(RestoredCluster cluster) {
        return "nothing is restored: these hosts were already restored from this snapshot at %s, and keep the writes made since. docs/guides/restore.md says how to restore it again"
                .formatted(TIME.format(cluster.token().time()));
    }

    private void origin(boolean otherMachines) {
        String id = snapshot.cluster().map(known -> "cluster " + known).orElse("a cluster");
        List<ListedMember> members = snapshot.backend().members();
        String from = "the snapshot is from "
                + id
                + (members.isEmpty()
                        ? ""
                        : " with the members "
                                + join(members.stream()
                                        .map(member -> member.name() + "=" + String.join(",", member.peerUrls()))
                                        .sorted()));
        add(
                "origin",
                switch (new ClusterLineage(cluster.members()).originOf(snapshot)) {
                    case OWN ->
                        otherMachines
                                ? "warning: " + from
                                        + ", taken on other machines. The hosts' data has that ID or was restored from it, but separate clusters can have one ID"
                                : from + ": the hosts' cluster, or one that it was restored from";
                    case FOREIGN -> "warning: " + from + ", not from the hosts' cluster";
                    case UNKNOWN -> "warning: " + from + "; it is unknown whether that was the hosts' cluster";
                });
    }

    private void contents() {
        if (!snapshot.hasHash()) {
            add(
                    "db file",
                    "warning: this is a copy of member/snap/db. It has no hash, so corrupt values cannot be detected,"
                            + " and it lacks writes that were only in the write-ahead log");
        }
        if (snapshot.backend().auth()) {
            add(
                    "authentication",
                    "warning: enabled in the snapshot. Clients need the users, passwords and roles of that time, and so does Rappel: etcd_auth_user and etcd_auth_password");
        } else if (cluster.members().stream()
                .flatMap(member -> member.data().backend().stream())
                .anyMatch(BackendSummary::auth)) {
            add(
                    "authentication",
                    "warning: enabled now, but not in the snapshot. Every client that can connect has full access until `etcdctl auth enable` is run");
        }
        snapshot.backend()
                .downgrade()
                .ifPresent(target -> add(
                        "downgrade",
                        "warning: a downgrade to " + target
                                + " is enabled in the snapshot; finish it, or run `etcdctl downgrade cancel`"));
        List<MemberAlarm> alarms = snapshot.backend().alarms();
        add(
                "alarms",
                alarms.isEmpty()
                        ? "none in the snapshot"
                        : "warning: the snapshot contains the alarm %s, which is also restored. The cluster rejects writes until the cause is fixed and `etcdctl alarm disarm` is run"
                                .formatted(join(
                                        alarms.stream().map(MemberAlarm::kind).distinct())));
    }

    private void revisions() {
        long bump = cluster.bumpRevision();
        List<String> lines = new ArrayList<>();
        if (bump == 0) {
            lines.add((cluster.requestedBump().isPresent()
                            ? "the revision is not bumped, so it"
                            : "the restore tool cannot bump the revision (3.4.27, 3.5.10 and their later patch releases can), so it")
                    + " decreases; after the restore, restart caching clients such as kube-apiserver and controllers");
        } else {
            lines.add((cluster.requestedBump().isPresent()
                            ? "bumped by " + bump
                            : "bumped past all known revisions, following the clock")
                    + "; watchers must resynchronize");
            revisionWarning().ifPresent(lines::add);
            if (cluster.firstRevision() >= RevisionBump.LUA_LIMIT) {
                lines.add(
                        "warning: revisions have more than 14 digits, so Lua clients such as APISIX miss watch events. To return to lower ones, set "
                                + BUMP_VARIABLE + ", and restart all clients afterwards");
            }
        }
        if (cluster.requestedBump().filter(requested -> requested != bump).isPresent()) {
            lines.add(
                    "warning: " + BUMP_VARIABLE
                            + " is ignored, because an earlier run has already restored or staged this snapshot with another bump");
        }
        add(bump == 0 ? "caches" : "revisions", String.join("\n", lines));
    }

    /** Returns a warning if clients may have seen a higher revision than the restored cluster starts with. */
    private Optional<String> revisionWarning() {
        if (cluster.requestedBump().isPresent()) {
            return cluster.firstRevision() > cluster.highestRevision()
                    ? Optional.empty()
                    : Optional.of(
                            "warning: the revision decreases from %d to %d; after the restore, restart caching clients such as kube-apiserver and controllers"
                                    .formatted(cluster.highestRevision(), cluster.firstRevision()));
        }
        return cluster.currentRevision().isPresent()
                ? Optional.empty()
                : Optional.of(
                        "warning: no host's revision can be read. If clients have seen a revision above about %d, as after an earlier restore with a larger bump, set %s to at least that revision"
                                .formatted(cluster.firstRevision(), BUMP_VARIABLE));
    }

    private void excluded(List<ExcludedMemberProbe> probes) {
        for (ExcludedMemberProbe.Finding finding : ExcludedMemberProbe.Finding.values()) {
            String members = join(probes.stream()
                    .filter(probe -> probe.finding() == finding)
                    .map(probe -> probe.member().toString()));
            if (!members.isEmpty()) {
                add(
                        "left out",
                        members
                                + ": "
                                + switch (finding) {
                                    case SERVES -> "serving, with no known relation to this cluster";
                                    case NO_QUORUM ->
                                        "running without a quorum; stop and disable etcd on that host, or the old cluster may regain its quorum";
                                    case STOPPED ->
                                        "etcd is not running; disable it on that host, or the old cluster may regain its quorum";
                                    case REFUSED ->
                                        "warning: connection refused, possibly by a firewall; make sure that etcd stays stopped on that host, or two clusters will accept writes";
                                    case NOT_PROBED ->
                                        "warning: could not be probed; make sure that this is another cluster";
                                    case UNREACHABLE ->
                                        "warning: could not be reached; make sure that etcd stays stopped on that host, or two clusters will accept writes";
                                    case UNKNOWN ->
                                        "warning: running, and could not be queried; make sure that this is another"
                                                + " cluster";
                                });
            }
        }
    }

    private static String join(Stream<String> texts) {
        return texts.collect(Collectors.joining(", "));
    }
}
