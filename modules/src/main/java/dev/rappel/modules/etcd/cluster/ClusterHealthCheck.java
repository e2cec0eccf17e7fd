package dev.rappel.modules.etcd.cluster;

import dev.rappel.modules.etcd.rpc.AuthStatus;
import dev.rappel.modules.etcd.rpc.ListedMember;
import dev.rappel.modules.etcd.rpc.MemberAlarm;
import dev.rappel.modules.etcd.rpc.MemberStatus;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds the problems of a cluster; pure. */
public final class ClusterHealthCheck {
    /** The number of log entries that a member may be behind its own commits and still be close. */
    static final long CLOSE = 1_000;

    /** Help for a member whose data is gone or wrong. */
    static final String REPLACE =
            "replace that member, for its data does not heal: etcdctl member remove, empty its data"
                    + " folder, etcdctl member add";

    private static final String CLUSTER = "the cluster";

    private ClusterHealthCheck() {}

    /**
     * Help for a member whose data is damaged. No playbook goes on beside it, so that a downgrade
     * is called off by hand.
     */
    public static String replace(ClusterState state) {
        return downgrade(state)
                        .map(_ -> "call the downgrade off first: etcdctl downgrade cancel; then ")
                        .orElse("")
                + REPLACE;
    }

    /** Everything that is wrong, at once; empty for a cluster that is well. */
    public static List<ClusterProblem> findings(ClusterState state) {
        List<ClusterProblem> found = new ArrayList<>();
        if (strangers(state).isEmpty()) {
            state.silent().forEach(s -> found.add(new ClusterProblem(s.host(), s.why(), s.help())));
        }
        elsewhere(state, found);
        found.addAll(ofAnswered(state));
        return found;
    }

    /** Whether a cluster of which not all members are well still serves; empty where they are. */
    public static Optional<ClusterProblem> serving(ClusterState state) {
        long well =
                state.answered().stream().filter(a -> a.well() && !a.status().learner()).count();
        // Without a quorum nobody knows who has a vote.
        int all = state.voters().isEmpty() ? state.seen().size() : state.voters().size();
        if (well == all || !state.isOneCluster() || wantsName(state)) {
            return Optional.empty();
        } else if (state.answered().isEmpty()) {
            return Optional.of(
                    new ClusterProblem(
                            CLUSTER, "its state is unknown: no member could be asked", ""));
        }
        String how;
        String help = "";
        if (!state.hasQuorum()) {
            boolean lost = state.answered().stream().anyMatch(a -> a.status().leader() == 0);
            how =
                    lost
                            ? "the quorum is lost, and the cluster serves no requests"
                            : "no quorum was found";
            help =
                    lost
                            ? "start members until a majority runs; if they are lost for good:"
                                    + " etcd-restore.yml"
                            : "";
        } else {
            how = state.alarms().isEmpty() ? "it still serves" : "it serves reads only";
        }
        return Optional.of(
                new ClusterProblem(
                        CLUSTER, how + ", " + well + " of " + all + " voters are healthy", help));
    }

    /**
     * Whether members that could be a quorum are still to agree who leads, or to find the others
     * again: that passes by itself.
     */
    public static boolean isElecting(ClusterState state) {
        List<MemberReport.Answered> answered = state.answered();
        return state.isOneCluster()
                && answered.size() > state.seen().size() / 2
                && !wantsName(state)
                && (answered.stream().anyMatch(a -> !a.well())
                        || answered.stream().map(a -> a.status().leader()).distinct().count() > 1);
    }

    /** Problems other than members that do not answer, or that are on no host of the play. */
    public static List<ClusterProblem> ofAnswered(ClusterState state) {
        List<ClusterProblem> found = new ArrayList<>();
        found.addAll(strangers(state));
        membership(state, found);
        if (state.isOneCluster()) {
            leader(state, found);
        }
        for (MemberReport.Answered a : state.answered()) {
            MemberStatus status = a.status();
            a.readTrouble()
                    .ifPresent(failed ->
                            found.add(
                                    new ClusterProblem(
                                            a.host(),
                                            (status.learner() ? "a read" : "a linearizable read")
                                                    + " through it failed: "
                                                    + failed.why(),
                                            wantsName(failed)
                                                    ? AuthStatus.TELL_WHO
                                                    : state.seeJournal(a))));
            if (status.raftIndex() - status.raftApplied() > CLOSE) {
                found.add(
                        new ClusterProblem(
                                a.host(),
                                (status.raftIndex() - status.raftApplied())
                                        + " log entries are not applied yet",
                                "wait until it has caught up"));
            }
        }
        found.addAll(alarms(state, _ -> true));
        return found;
    }

    /**
     * Whether etcd refused a client without a name, or without the rights, where authentication is
     * on.
     */
    private static boolean wantsName(MemberReport.ReadFailure failed) {
        return failed.reason() == MemberReason.LOGIN_NEEDED;
    }

    /** Then no read tells whether there is a quorum. */
    private static boolean wantsName(ClusterState state) {
        return !state.answered().isEmpty()
                && state.answered().stream()
                        .allMatch(a ->
                                a.status().leader() != 0
                                        && a.readTrouble()
                                                .filter(ClusterHealthCheck::wantsName)
                                                .isPresent());
    }

    /** Hosts without an etcd that answers, where every member of the cluster is on another one. */
    public static List<ClusterProblem> strangers(ClusterState state) {
        List<ListedMember> members = state.listed();
        return !state.isOneCluster()
                        || members.isEmpty()
                        || members.stream().anyMatch(m -> state.byId(m.id()).isEmpty())
                ? List.of()
                : state.silent().stream()
                        .map(s ->
                                new ClusterProblem(
                                        s.host(),
                                        "it has no member of this cluster, whose "
                                                + members.size()
                                                + " members are on the other hosts",
                                        "leave it out with -l 'all:!"
                                                + s.host()
                                                + "', or "
                                                + afterDowngrade(state)
                                                + "make a member of it:"
                                                + " etcd-replace-member.yml"))
                        .toList();
    }

    /** While one is on, a member without data cannot join: neither version starts. */
    private static Optional<MemberStatus.Downgrade> downgrade(ClusterState state) {
        return state.answered().stream()
                .flatMap(a -> a.status().downgrade().stream())
                .filter(MemberStatus.Downgrade::enabled)
                .findFirst();
    }

    /** The step that has to come before a member is added; empty for none. */
    private static String afterDowngrade(ClusterState state) {
        return downgrade(state)
                .filter(_ -> state.voters().size() != 2) // then the join cancels it
                .map(d ->
                        "once the downgrade is over, or called off"
                                + MinorVersion.parse(d.target())
                                        .map(to -> " with " + to.next().playbookBack())
                                        .orElse("")
                                + ", ")
                .orElse("");
    }

    /** Members that are on no host of the play. */
    private static void elsewhere(ClusterState state, List<ClusterProblem> found) {
        if (!state.isOneCluster()) {
            return;
        }
        List<ListedMember> missing =
                state.listed().stream().filter(l -> state.byId(l.id()).isEmpty()).toList();
        if (state.silent().isEmpty()) {
            for (ListedMember listed : missing) {
                found.add(
                        new ClusterProblem(
                                "the member " + named(listed),
                                "it is on no host of this play",
                                "add its host to the play: to its group in the inventory, and to -l where that"
                                        + " is given; if it is lost for good: etcd-replace-member.yml"
                                        + " -e etcd_remove="
                                        + (listed.name().isEmpty()
                                                ? MemberStatus.hex(listed.id())
                                                : listed.name())));
            }
        } else if (missing.size() > state.silent().size()) {
            found.add(
                    new ClusterProblem(
                            CLUSTER,
                            missing.size()
                                    + " members did not answer, and only "
                                    + state.silent().size()
                                    + " hosts of this play could be theirs",
                            "add the missing hosts to the inventory"));
        }
    }

    /** Each member on one host, and every host with a member of this cluster. */
    private static void membership(ClusterState state, List<ClusterProblem> found) {
        Map<Long, String> hosts = new HashMap<>();
        TreeSet<String> clusters = new TreeSet<>();
        for (MemberReport.Answered a : state.answered()) {
            String other = hosts.putIfAbsent(a.status().id(), a.host());
            if (other != null) {
                found.add(
                        new ClusterProblem(
                                a.host(),
                                "the member that answers is the one of " + other,
                                "set etcd_endpoint for each host, to where its own member"
                                        + " answers"));
            }
            clusters.add(MemberStatus.hex(a.status().cluster()));
        }
        List<ClusterProblem> alone = RebootstrappedMemberCheck.findings(state);
        found.addAll(alone);
        if (clusters.size() > 1 + alone.size()) {
            found.add(
                    new ClusterProblem(
                            CLUSTER,
                            "the hosts belong to several clusters: "
                                    + state.answered().stream()
                                            .map(a ->
                                                    a.host()
                                                            + " to "
                                                            + MemberStatus.hex(
                                                                    a.status().cluster()))
                                            .collect(Collectors.joining(", ")),
                            severalClustersHelp(state)));
        }
        if (clusters.size() > 1) {
            return;
        }
        List<MemberReport.Answered> answered = state.answered();
        if (!answered.isEmpty()
                && state.silent().isEmpty()
                && answered.stream().allMatch(a -> a.status().learner())) {
            found.add(
                    new ClusterProblem(
                            CLUSTER,
                            "no member with a vote is on a host of this play",
                            "add the hosts of the others to the inventory"));
        }
        for (MemberReport.Answered a : state.answered()) {
            if (!a.members().isEmpty() && !sameMembers(a.members(), state.listed())) {
                found.add(
                        new ClusterProblem(
                                a.host(),
                                "its member list differs from that of the others",
                                "check whether a membership change is under way: etcdctl member"
                                        + " list"));
            }
        }
    }

    private static String severalClustersHelp(ClusterState state) {
        return DefaultMembers.in(state).stream()
                .findFirst()
                .map(lone ->
                        ("%1$s runs a single-member etcd on localhost that has data; to make it a member of the other cluster, stop it there"
                                        + " (systemctl stop %2$s), move its data aside with etcd-replace-member.yml -e etcd_remove=%1$s, then run that playbook without etcd_remove")
                                .formatted(
                                        lone.host(),
                                        state.units()
                                                .getOrDefault(
                                                        lone.host(),
                                                        MemberAccess.OF_MEMBERS.unit())))
                .orElse(
                        "take one cluster at a time with -l, or give the play a strategy with partition");
    }

    static boolean sameMembers(List<ListedMember> a, List<ListedMember> b) {
        return a.stream()
                .map(ListedMember::id)
                .collect(Collectors.toSet())
                .equals(b.stream().map(ListedMember::id).collect(Collectors.toSet()));
    }

    static String named(ListedMember listed) {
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
                found.add(
                        new ClusterProblem(
                                a.host(),
                                "it knows no leader",
                                "check whether it reaches the other members' peer addresses, and"
                                        + " whether their certificates are still good"));
            } else {
                leaders.add(a.status().leader());
            }
        }
        if (leaders.size() > 1) {
            found.add(
                    new ClusterProblem(
                            CLUSTER,
                            "the members do not agree who leads: "
                                    + state.answered().stream()
                                            .map(a ->
                                                    a.host()
                                                            + " says "
                                                            + state.name(a.status().leader()))
                                            .collect(Collectors.joining(", ")),
                            "wait a moment: leadership is changing"));
        }
    }

    /** Some of the alarms that members have raised; they are among all other findings too. */
    public static List<ClusterProblem> alarms(ClusterState state, Predicate<MemberAlarm> which) {
        return state.alarms().stream()
                .filter(which)
                .map(alarm ->
                        new ClusterProblem(
                                alarm.member() == 0 ? CLUSTER : state.name(alarm.member()),
                                "alarm " + alarm.kind(),
                                switch (alarm.kind()) {
                                    case "NOSPACE" ->
                                            "make room and take writes again: etcd-defrag.yml; or, where"
                                                    + " its quota-backend-bytes is too small, raise it and"
                                                    + " run etcd-rolling-restart.yml, then"
                                                    + " etcdctl alarm disarm";
                                    case MemberAlarm.CORRUPT ->
                                            replace(state) + "; only then etcdctl alarm disarm";
                                    default -> "find out why, then etcdctl alarm disarm";
                                }))
                .toList();
    }
}
