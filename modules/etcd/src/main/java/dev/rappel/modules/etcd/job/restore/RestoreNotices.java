package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.modules.etcd.access.database.BackendSummary;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.job.restore.ExcludedMemberProbe.Finding;
import dev.rappel.modules.etcd.job.snapshot.SnapshotSummary;
import dev.rappel.modules.etcd.member.discovery.Supervisor;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The notes and hazards that follow from a snapshot and the hosts' data. Performs no I/O. */
final class RestoreNotices {
    private static final NoteKind ORIGIN = new NoteKind("etcd-restore-origin");
    private static final NoteKind UNKNOWN_TIME = new NoteKind("etcd-restore-unknown-time");
    private static final NoteKind DATABASE_FILE = new NoteKind("etcd-restore-database-file");
    private static final NoteKind USERS = new NoteKind("etcd-restore-users");
    private static final NoteKind DOWNGRADE = new NoteKind("etcd-restore-downgrade");
    private static final NoteKind DISARMED_ALARM = new NoteKind("etcd-restore-disarms-alarm");
    private static final NoteKind REVISION = new NoteKind("etcd-restore-revision");
    private static final NoteKind PEER_URL = new NoteKind("etcd-restore-peer-url");
    private static final NoteKind NOT_ENABLED = new NoteKind("etcd-restore-not-enabled");
    private static final NoteKind LEFT_OUT = new NoteKind("etcd-restore-left-out");
    private static final NoteKind NO_HOOKS = new NoteKind("etcd-restore-no-hooks");

    private final RestoredCluster cluster;
    private final SnapshotSummary snapshot;
    private final RestorePreflightArguments args;
    private final List<Notice> notices = new ArrayList<>();

    private RestoreNotices(RestoredCluster cluster, RestorePreflightArguments args) {
        this.cluster = cluster;
        this.snapshot = cluster.snapshot();
        this.args = args;
    }

    /** @param otherMachines whether the snapshot is known to be from none of the hosts' machines */
    static Notices of(RestoredCluster cluster, RestorePreflightArguments args, boolean otherMachines) {
        RestoreNotices found = new RestoreNotices(cluster, args);
        found.origin(otherMachines);
        found.file();
        found.authentication();
        found.alarms();
        found.revisions();
        cluster.members().forEach(found::member);

        return Notices.of(found.notices);
    }

    /** The variables that name the hooks of the bundled rolls. */
    public record Hooks(
            @Doc("The tasks before a member's interruption.")
            @DefaultFromVariable("etcd_before_member")
            @DefaultValue("\"\"")
            @ExampleValue("drain.yml")
            String before,

            @Doc("The tasks after it.")
            @DefaultFromVariable("etcd_after_member")
            @DefaultValue("\"\"")
            @ExampleValue("enable.yml")
            String after) {
        Notices notices() {
            return before.isEmpty() && after.isEmpty()
                    ? Notices.NONE
                    : Notices.of(NO_HOOKS.of(
                            "etcd_before_member and etcd_after_member do not run, because all members stop together"));
        }
    }

    /** Returns the hazard of a restore without evidence that the quorum is lost. */
    static Optional<Hazard> ofQuorum(List<QuorumProbe> probes, boolean waived) {
        String serving = probes.stream()
                .filter(QuorumProbe::serves)
                .map(QuorumProbe::host)
                .collect(Collectors.joining(", "));
        if (!serving.isEmpty()) {
            return Optional.of(RestoreHazards.WHILE_SERVING.of(
                    "the cluster is serving on %s: a restore would stop it, and lose all writes since the snapshot was taken"
                            .formatted(serving),
                    waived));
        }
        List<QuorumProbe> inconclusive = QuorumProbe.inconclusive(probes);
        return inconclusive.isEmpty()
                ? Optional.empty()
                : Optional.of(RestoreHazards.WHILE_SERVING.of(QuorumProbe.explain(inconclusive), waived));
    }

    /** Returns what is to be said about the excluded members that do not block the restore. */
    static Notices ofExcluded(List<ExcludedMemberProbe> probes, List<MemberToRestore> members) {
        List<Notice> notices = new ArrayList<>();
        Map<Finding, List<String>> others = new EnumMap<>(Finding.class);
        for (ExcludedMemberProbe probe : probes) {
            if (probe.finding() == Finding.NO_QUORUM && probe.isRelatedTo(members)) {
                notices.add(RestoreHazards.OLD_MEMBER_RUNS
                        .of(probe.member() + " is left out, and running without a quorum: it would go on answering"
                                + " with the old data, and accept writes once its former peers return")
                        .about(probe.member().name()));
            } else {
                others.computeIfAbsent(probe.finding(), _ -> new ArrayList<>())
                        .add(probe.member().toString());
            }
        }
        others.forEach((finding, names) ->
                notices.add(LEFT_OUT.of("left out: " + String.join(", ", names) + ": " + describe(finding))));
        return Notices.of(notices);
    }

    private static String describe(Finding finding) {
        String keepStopped = "; make sure that etcd stays stopped on that host, or two clusters will accept writes";
        return switch (finding) {
            case SERVES -> "serving, with no known relation to this cluster";
            case NO_QUORUM -> "running without a quorum; make sure that this is another cluster";
            case STOPPED -> "etcd is not running; disable it on that host, or the old cluster may regain its quorum";
            case REFUSED -> "connection refused, possibly by a firewall" + keepStopped;
            case UNREACHABLE -> "could not be reached" + keepStopped;
            case NOT_PROBED -> "could not be probed; make sure that this is another cluster";
            case UNKNOWN -> "running, and could not be queried; make sure that this is another cluster";
        };
    }

    /** Whether the snapshot has alarms, and the restored cluster will accept their removal and stay without them. */
    static boolean canDisarm(RestoredCluster cluster, RestorePreflightArguments args) {
        return !cluster.snapshot().backend().alarms().isEmpty()
                && whyAlarmsStay(cluster, args).isEmpty();
    }

    private static Optional<String> whyAlarmsStay(RestoredCluster cluster, RestorePreflightArguments args) {
        long size = cluster.snapshot().content().size();
        if (cluster.members().stream().anyMatch(member -> size >= member.quota().orElse(Long.MAX_VALUE))) {
            return Optional.of(
                    "raise quota-backend-bytes above %s in the members' configuration; or afterwards run etcd-defrag.yml"
                            .formatted(QuantityText.size(size)));
        }
        if (cluster.snapshot().backend().auth() && args.access().user().isEmpty()) {
            return Optional.of(
                    "set etcd_auth_user and etcd_auth_password to a root user of the snapshot; or afterwards run `etcdctl alarm disarm`");
        }
        return Optional.empty();
    }

    private void alarms() {
        String kinds = snapshot.backend().alarms().stream()
                .map(MemberAlarm::kind)
                .distinct()
                .collect(Collectors.joining(", "));
        if (kinds.isEmpty()) {
            return;
        }
        String evidence = snapshot.describe() + " has the alarm " + kinds;
        Optional<String> remedy = whyAlarmsStay(cluster, args);
        if (remedy.isPresent()) {
            notices.add(RestoreHazards.ALARM
                    .of(evidence + ", which is also restored: the cluster would reject writes")
                    .withRemedy(remedy.get()));
            return;
        }
        boolean isCorrupt = snapshot.backend().alarms().stream().anyMatch(MemberAlarm::isCorrupt);
        notices.add(DISARMED_ALARM.of(evidence + ", which is disarmed afterwards"
                + (isCorrupt ? "; the members differed then, so make sure that this is the correct data" : "")));
    }

    private void origin(boolean otherMachines) {
        ClusterLineage lineage = new ClusterLineage(cluster.members());
        String from = ClusterLineage.describeOrigin(snapshot);
        switch (lineage.originOf(snapshot)) {
            case FOREIGN -> {
                boolean isNamed =
                        args.fromCluster().isPresent() && args.fromCluster().equals(snapshot.cluster());
                notices.add(RestoreHazards.OTHER_CLUSTER.of(
                        from + ", but the hosts belong to cluster "
                                + lineage.clusters().firstEntry().getKey(),
                        isNamed));
            }
            case UNKNOWN -> notices.add(ORIGIN.of(from + "; it is unknown whether that was the hosts' cluster"));
            case OWN -> {
                if (otherMachines) {
                    notices.add(ORIGIN.of("the snapshot was taken on other machines. The hosts' data has its cluster ID"
                            + " or was restored from it, but separate clusters can have one ID"));
                }
            }
        }
    }

    private void file() {
        if (snapshot.time().isEmpty() && snapshot.salvage().isEmpty()) {
            notices.add(UNKNOWN_TIME.of(
                    "the snapshot's time is unknown: it may be much older than its file, which was modified at "
                            + RestoreSummary.TIME.format(snapshot.modified())));
        }
        if (!snapshot.hasHash()) {
            notices.add(DATABASE_FILE.of("this is a copy of member/snap/db. It has no hash, so corrupt values cannot be"
                    + " detected, and it lacks writes that were only in the write-ahead log"));
        }
        snapshot.backend()
                .downgrade()
                .ifPresent(target -> notices.add(DOWNGRADE.of("a downgrade to " + target
                        + " is enabled in the snapshot; finish it, or run `etcdctl downgrade cancel`")));
    }

    private void authentication() {
        if (snapshot.backend().auth()) {
            notices.add(
                    USERS.of("authentication is enabled in the snapshot. Clients need the users, passwords and roles"
                            + " of that time, and so does Rappel: etcd_auth_user and etcd_auth_password"));
            return;
        }
        boolean isEnabledNow = cluster.members().stream()
                .flatMap(member -> member.data().backend().stream())
                .anyMatch(BackendSummary::auth);
        if (isEnabledNow) {
            notices.add(RestoreHazards.DISABLES_AUTHENTICATION.of("authentication is enabled now, but not in "
                    + snapshot.describe() + ": every client that can connect would have full access"));
        }
    }

    private void revisions() {
        long bump = cluster.bumpRevision();
        boolean isRequested = cluster.requestedBump().isPresent();
        long first = cluster.firstRevision();
        if (first < cluster.highestRevision()) {
            notices.add(RestoreHazards.LOWERS_REVISION.of(
                    "the revision decreases from %d to %d%s: caching clients such as kube-apiserver and controllers miss changes until they are restarted"
                            .formatted(
                                    cluster.highestRevision(),
                                    first,
                                    isRequested ? "" : ", because the restore tool cannot bump it"),
                    isRequested));
        } else if (bump == 0) {
            notices.add(
                    REVISION.of(
                            (isRequested ? "the revision is not bumped" : "the restore tool cannot bump the revision")
                                    + "; if clients have seen a higher one, restart those that cache, such as kube-apiserver and controllers"));
        } else if (!isRequested && cluster.currentRevision().isEmpty()) {
            notices.add(REVISION.of("no host's revision can be read. If an earlier restore had a larger bump, set "
                    + RestorePreflightArguments.BUMP_VARIABLE
                    + " to at least the highest revision that a client has seen"));
        }
        if (first >= RevisionBump.LUA_LIMIT) {
            notices.add(REVISION.of(
                    "revisions have more than 14 digits, so Lua clients such as APISIX miss watch events. To return to lower ones, set "
                            + RestorePreflightArguments.BUMP_VARIABLE + ", and restart all clients afterwards"));
        }
        if (isRequested && cluster.requestedBump().get() != bump) {
            notices.add(
                    REVISION.of(
                            RestorePreflightArguments.BUMP_VARIABLE
                                    + " is ignored, because an earlier run has already restored or staged this snapshot with another bump"));
        }
    }

    private void member(MemberToRestore restored) {
        if (!restored.hasVerifiedPeerUrls()) {
            notices.add(PEER_URL.of(
                            "its member keeps %s, but listens at %s; unless that is forwarded, no other member can reach it"
                                    .formatted(restored.peerUrls(), String.join(",", restored.listenPeerUrls())))
                    .on(restored.host()));
        }
        // The kubelet, and a container's restart policy, are not the restore's to change.
        if (restored.isDisabled() && !restored.hasDisabledUnit()) {
            Supervisor supervisor = restored.member().supervisor();
            notices.add(NOT_ENABLED
                    .of("%s stays down after a reboot, as before; to change that, run `%s`"
                            .formatted(
                                    supervisor.describe(restored.unit()), supervisor.enableCommand(restored.member())))
                    .on(restored.host()));
        }
    }
}
