package dev.rappel.modules.etcd.access.survey;

import dev.rappel.modules.etcd.access.probe.MemberControls;
import dev.rappel.modules.etcd.access.rpc.AuthStatus;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Derives a cluster's problems from its observed state, without any I/O. */
public final class ClusterHealthCheck {
    /**
     * How many committed log entries a member may have left to apply and still count as caught up.
     */
    static final long MAX_APPLY_LAG = 1_000;

    private static final String CLUSTER = "the cluster";

    private ClusterHealthCheck() {}

    /** Returns all problems of the cluster; empty if it is healthy. */
    public static List<ClusterProblem> findings(ClusterState state) {
        return findings(state, MembersOutsidePlay.UNQUERIED);
    }

    /** Like {@link #findings(ClusterState)}, given what is known about the members without a host in the play. */
    public static List<ClusterProblem> findings(ClusterState state, MembersOutsidePlay outside) {
        List<ClusterProblem> found = new ArrayList<>();
        if (nonMemberHosts(state).isEmpty()) {
            state.unresponsive().forEach(s -> found.add(new ClusterProblem(s.host(), s.why(), s.help())));
        }
        found.addAll(outside.problems(state));
        found.addAll(ofAnswered(state));
        return found;
    }

    /**
     * Reports whether a cluster with unhealthy members still serves requests; empty if all are
     * healthy.
     */
    public static Optional<ClusterProblem> serving(ClusterState state) {
        return serving(state, state.voters().size());
    }

    /** @param voters how many the cluster has; 0 if that is unknown, as it may be without a quorum */
    public static Optional<ClusterProblem> serving(ClusterState state, int voters) {
        long healthy = state.answered().stream()
                .filter(a -> a.isHealthy() && !a.status().learner())
                .map(a -> a.status().id())
                .distinct()
                .count();
        if (healthy == (voters == 0 ? state.reports().size() : voters)
                || !state.isOneCluster()
                || requiresLogin(state)) {
            return Optional.empty();
        } else if (state.answered().isEmpty()) {
            return Optional.of(new ClusterProblem(CLUSTER, "state unknown: no member could be queried", ""));
        } else if (!state.hasQuorum()
                && voters > 0
                && healthy == state.reports().size()) {
            // All that were asked are well. The others may be too, as with -l.
            return Optional.of(new ClusterProblem(
                    CLUSTER, "only " + healthy + " of its " + voters + " voters are on the hosts of this run", ""));
        }
        String summary;
        String help = "";
        if (!state.hasQuorum()) {
            boolean lost = state.answered().stream().anyMatch(a -> a.status().leader() == 0);
            // A healthy voter has served a linearizable read, which takes a quorum.
            String otherwise =
                    healthy > 0 ? "still serving, but most voters could not be checked" : "no quorum was found";
            summary = lost ? "the quorum is lost, and the cluster serves no requests" : otherwise;
            help = lost ? ClusterProblem.SEE_DIAGNOSIS : "";
        } else {
            summary = state.alarms().isEmpty() ? "still serving" : "serving reads only";
        }
        String count = voters == 0 ? "" : ", " + healthy + " of " + voters + " voters are healthy";
        return Optional.of(new ClusterProblem(CLUSTER, summary + count, help));
    }

    /**
     * Whether a majority is running but still electing a leader or reconnecting, which resolves
     * without intervention.
     */
    public static boolean isElecting(ClusterState state) {
        List<MemberReport.Answered> answered = state.answered();
        return state.isOneCluster()
                && Majority.isReached(answered.size(), state.reports().size())
                && !requiresLogin(state)
                && (answered.stream().anyMatch(a -> !a.isHealthy())
                        || answered.stream()
                                        .map(a -> a.status().leader())
                                        .distinct()
                                        .count()
                                > 1);
    }

    /**
     * Returns the cluster's problems, excluding those of members that are unresponsive or have no host in the play.
     */
    public static List<ClusterProblem> ofAnswered(ClusterState state) {
        List<ClusterProblem> found = new ArrayList<>(nonMemberHosts(state));
        addMembershipProblems(state, found);
        if (state.isOneCluster()) {
            leader(state, found);
        }
        for (MemberReport.Answered a : state.answered()) {
            MemberStatus status = a.status();
            a.readFailure()
                    .ifPresent(failed -> found.add(new ClusterProblem(
                            a.host(),
                            (status.learner() ? "read" : "linearizable read") + " failed: " + failed.why(),
                            requiresLogin(failed) ? AuthStatus.CREDENTIALS_HELP : state.seeLog(a))));
            // etcd 3.3 does not report what it has applied.
            if (status.raftApplied() > 0 && status.raftIndex() - status.raftApplied() > MAX_APPLY_LAG) {
                found.add(new ClusterProblem(
                        a.host(),
                        (status.raftIndex() - status.raftApplied()) + " log entries are not applied yet",
                        "wait until the member has caught up"));
            }
        }
        found.addAll(alarms(state, _ -> true));
        return found;
    }

    /**
     * Whether authentication is enabled and etcd rejected the client for missing credentials or
     * permissions.
     */
    private static boolean requiresLogin(MemberReport.ReadFailure failed) {
        return failed.reason() == MemberReason.LOGIN_NEEDED;
    }

    /** Whether every member rejected the client, in which case no read can confirm the quorum. */
    private static boolean requiresLogin(ClusterState state) {
        return !state.answered().isEmpty() && state.answered().stream().allMatch(MemberReport.Answered::requiresLogin);
    }

    /**
     * Reports hosts that are not part of the cluster. A host is reported if no etcd responds on it and every member
     * was found on another host.
     */
    public static List<ClusterProblem> nonMemberHosts(ClusterState state) {
        List<ListedMember> members = state.listed();
        return !state.isOneCluster()
                        || members.isEmpty()
                        || members.stream().anyMatch(m -> state.byId(m.id()).isEmpty())
                ? List.of()
                : state.unresponsive().stream()
                        .map(s -> new ClusterProblem(
                                s.host(),
                                "not a member of this cluster, whose "
                                        + (members.size() == 1
                                                ? "only member is on another host"
                                                : members.size() + " members are on the other hosts"),
                                "exclude it with -l 'all:!"
                                        + s.host()
                                        + "', or "
                                        + afterDowngrade(state)
                                        + "add it as a member: etcd-replace-member.yml"))
                        .toList();
    }

    /** Describes the step required before a member can be added; empty if there is none. */
    private static String afterDowngrade(ClusterState state) {
        return state.enabledDowngrade()
                .filter(_ -> !Majority.needsBoth(state.voters().size())) // with two voters the join cancels it
                .map(d -> "once the downgrade is finished, or cancelled"
                        + MinorVersion.parse(d.target())
                                .map(to -> " with " + to.next().rollbackPlaybook())
                                .orElse("")
                        + ", ")
                .orElse("");
    }

    /** Checks that each member is on exactly one host and that all hosts belong to one cluster. */
    private static void addMembershipProblems(ClusterState state, List<ClusterProblem> found) {
        Map<Long, String> hosts = new HashMap<>();
        TreeSet<String> clusters = new TreeSet<>();
        for (MemberReport.Answered a : state.answered()) {
            String other = hosts.putIfAbsent(a.status().id(), a.host());
            if (other != null) {
                found.add(new ClusterProblem(
                        a.host(),
                        "its endpoint points to the member on " + other,
                        "check ansible_host, or set etcd_endpoint for each host to the address of its own member"));
            }
            clusters.add(MemberStatus.hex(a.status().cluster()));
        }
        List<ClusterProblem> rebootstrapped = RebootstrappedMemberCheck.findings(state);
        found.addAll(rebootstrapped);
        if (clusters.size() > 1 + rebootstrapped.size()) {
            found.add(new ClusterProblem(
                    CLUSTER,
                    "the hosts belong to several clusters: "
                            + state.answered().stream()
                                    .map(a -> a.host()
                                            + " to "
                                            + MemberStatus.hex(a.status().cluster()))
                                    .collect(Collectors.joining(", ")),
                    severalClustersHelp(state)));
        }
        if (clusters.size() > 1) {
            return;
        }
        List<MemberReport.Answered> answered = state.answered();
        if (!answered.isEmpty()
                && state.unresponsive().isEmpty()
                && answered.stream().allMatch(a -> a.status().learner())) {
            found.add(new ClusterProblem(
                    CLUSTER,
                    "no voting member is on a host of this play",
                    "add the other members' hosts to the inventory"));
        }
        for (MemberReport.Answered a : state.answered()) {
            if (!a.members().isEmpty() && !sameMembers(a.members(), state.listed())) {
                found.add(new ClusterProblem(
                        a.host(),
                        "its member list differs from that of the other members",
                        "check whether a membership change is under way: etcdctl member" + " list"));
            }
        }
    }

    private static String severalClustersHelp(ClusterState state) {
        return DefaultMembers.in(state).stream()
                .findFirst()
                .map(lone ->
                        ("%1$s runs a non-empty single-member etcd on localhost; to add the host to the other cluster, stop that one%2$s, move its data aside with"
                                        + " etcd-replace-member.yml -e etcd_remove=%1$s, then run that playbook without"
                                        + " etcd_remove")
                                .formatted(
                                        lone.host(),
                                        state.controlsOn(lone.host())
                                                .flatMap(MemberControls::unit)
                                                .map(unit -> " (systemctl stop " + unit + ")")
                                                .orElse("")))
                .orElse("select one cluster at a time with -l, or set `partition` in the play's strategy");
    }

    static boolean sameMembers(List<ListedMember> a, List<ListedMember> b) {
        return a.stream()
                .map(ListedMember::id)
                .collect(Collectors.toSet())
                .equals(b.stream().map(ListedMember::id).collect(Collectors.toSet()));
    }

    static String describe(ListedMember listed) {
        return (listed.name().isEmpty() ? "not yet started" : listed.name())
                + " ("
                + MemberStatus.hex(listed.id())
                + ", "
                + String.join(", ", listed.peerUrls())
                + ")";
    }

    private static void leader(ClusterState state, List<ClusterProblem> found) {
        TreeSet<Long> leaders = new TreeSet<>();
        for (MemberReport.Answered a : state.answered()) {
            if (a.status().leader() == 0) {
                found.add(new ClusterProblem(
                        a.host(),
                        "has no leader",
                        "check that it can reach the other members' peer addresses, and that their"
                                + " certificates are valid"));
            } else {
                leaders.add(a.status().leader());
            }
        }
        if (leaders.size() > 1) {
            found.add(new ClusterProblem(
                    CLUSTER,
                    "the members disagree on the leader: "
                            + state.answered().stream()
                                    .map(a -> a.host()
                                            + " says "
                                            + state.name(a.status().leader()))
                                    .collect(Collectors.joining(", ")),
                    "wait for the leader election to finish"));
        }
    }

    /**
     * Reports the active alarms that match the predicate. {@link #findings} includes all alarms.
     */
    public static List<ClusterProblem> alarms(ClusterState state, Predicate<MemberAlarm> filter) {
        return state.alarms().stream()
                .filter(filter)
                .map(alarm -> new ClusterProblem(
                        alarm.member() == 0 ? CLUSTER : state.name(alarm.member()),
                        "alarm " + alarm.kind(),
                        switch (alarm.kind()) {
                            case "NOSPACE" ->
                                "reclaim space and disarm the alarm: etcd-defrag.yml; or, if quota-backend-bytes is"
                                        + " too small, raise it and run etcd-rolling-restart.yml, then etcdctl alarm"
                                        + " disarm";
                            case MemberAlarm.CORRUPT ->
                                "the alarm may name an intact member, so keep all data and run etcd-replace-member.yml: it compares hashes, and"
                                        + " names the member to remove or disarms the alarm";
                            default -> "fix the cause, then run etcdctl alarm disarm";
                        }))
                .toList();
    }
}
