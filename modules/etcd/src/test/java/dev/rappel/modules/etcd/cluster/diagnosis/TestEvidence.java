package dev.rappel.modules.etcd.cluster.diagnosis;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.StatusBuilder;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.ExitExplainer;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.cluster.consistency.DataComparison;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.mount.MissingMount;
import dev.rappel.modules.etcd.member.start.StartCheck;
import dev.rappel.modules.etcd.member.start.StartFindings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Builds the evidence of a cluster from the state of each host. The hosts are named h1, h2 and so on. */
final class TestEvidence {
    enum Host {
        UP,
        STOPPED,
        WIPED,
        DAMAGED,
        UNMOUNTED,
        /** Its disk is not mounted, and it has crashed on the old copy in the mount point. */
        OLD_COPY,
        MOVED,
        /** An empty file system is mounted over its data. */
        COVERED,
        NOT_SEARCHED,
        BAD_OPTION,
        CRASHING,
        EXPIRED,
        AHEAD,
        /** It still names a leader, but its reads time out. */
        CUT_OFF,
        UNREADABLE,
        LOGIN,
        UNREACHABLE,
        EXCLUDED,
        /** Unreachable, and declared as lost. */
        GONE;

        boolean hasLostData() {
            return this == WIPED || this == DAMAGED || this == GONE;
        }

        boolean isExamined() {
            return this != UNREACHABLE && this != EXCLUDED && this != GONE;
        }
    }

    private static final long REVISION = 7;

    private final List<Host> hosts;
    private final List<ListedMember> members;

    TestEvidence(List<Host> hosts) {
        this.hosts = hosts;
        this.members = ids(_ -> true)
                .map(id -> new ListedMember(id, "h" + id, List.of(), List.of(), false))
                .toList();
    }

    static ClusterEvidence parse(String hosts) {
        return new TestEvidence(
                        Stream.of(hosts.split(" ", -1)).map(Host::valueOf).toList())
                .build();
    }

    boolean hasQuorum() {
        return ids(host -> host == Host.UP || host == Host.LOGIN).count() > hosts.size() / 2;
    }

    ClusterEvidence build() {
        ClusterState cluster =
                new ClusterState(ids(Host::isExamined).map(this::report).toList(), Map.of());
        List<HostEvidence> examined = ids(Host::isExamined).map(this::host).toList();
        List<ListedMember> listed =
                examined.stream().anyMatch(host -> host.data().revision() > 0) ? members : List.of();
        var reach =
                new ClusterEvidence.Reach(names(Host.EXCLUDED), names(Host.UNREACHABLE, Host.GONE), names(Host.GONE));
        return new ClusterEvidence(
                cluster,
                listed,
                ClusterExaminer.problems(cluster, listed, reach.excluded(), reach.unreachable()),
                reach,
                new ClusterEvidence.Peering(
                        Optional.empty(),
                        Set.of(),
                        Set.of(),
                        Set.of(),
                        cluster.healthyVoters().isEmpty() ? Set.of() : Set.copyOf(names(Host.AHEAD))),
                new DataComparison(cluster, List.of(), List.of()),
                examined);
    }

    private Stream<Integer> ids(Predicate<Host> test) {
        return IntStream.rangeClosed(1, hosts.size())
                .filter(id -> test.test(hosts.get(id - 1)))
                .boxed();
    }

    private List<String> names(Host... states) {
        return ids(List.of(states)::contains).map(id -> "h" + id).toList();
    }

    private MemberReport report(int id) {
        return switch (hosts.get(id - 1)) {
            case UP ->
                new MemberReport.Answered(
                        "h" + id,
                        StatusBuilder.member(id)
                                .cluster(0xabc)
                                .leader(hasQuorum() ? hosts.indexOf(Host.UP) + 1 : 0)
                                .revision(REVISION)
                                .build(),
                        "3.6.0",
                        hasQuorum() ? members : List.of(),
                        List.of(),
                        Optional.empty());
            case CUT_OFF ->
                new MemberReport.Answered(
                        "h" + id,
                        StatusBuilder.member(id)
                                .cluster(0xabc)
                                .leader(1)
                                .revision(REVISION)
                                .build(),
                        "3.6.0",
                        List.of(),
                        List.of(),
                        Optional.of(new MemberReport.ReadFailure(MemberReason.TIMEOUT, "timed out")));
            case LOGIN -> new MemberReport.Unresponsive("h" + id, MemberReason.LOGIN_NEEDED, "", "");
            case UNREADABLE -> new MemberReport.Unresponsive("h" + id, MemberReason.NO_PERMISSION, "", "");
            default -> new MemberReport.Unresponsive("h" + id, MemberReason.NOT_RUNNING, "", "");
        };
    }

    private HostEvidence host(int id) {
        Host host = hosts.get(id - 1);
        if (host == Host.UNREADABLE) {
            return HostEvidence.without("h" + id, HostEvidence.Presence.UNKNOWN);
        }
        return new HostEvidence(
                "h" + id,
                "h" + id,
                List.of(Host.UP, Host.LOGIN, Host.CUT_OFF).contains(host)
                        ? HostEvidence.Presence.RUNNING
                        : HostEvidence.Presence.DOWN,
                data(host),
                host == Host.BAD_OPTION
                        ? List.of(new StartFindings.Finding(
                                StartCheck.OPTIONS, new HostProblem("bad", "fix it"), true, true))
                        : List.of(),
                exit(host),
                host == Host.EXPIRED ? List.of(new HostEvidence.ExpiredFile("peer.pem", false, true)) : List.of(),
                List.of(),
                new HostEvidence.Controls("start", "stop", "log", "etcd", Set.of(), true, true, false),
                Neighbours.NONE);
    }

    private static Optional<Failure> exit(Host host) {
        Failure exited = Failure.of(Failure.Kind.FAILED, "exited");
        return switch (host) {
            case CRASHING -> Optional.of(exited);
            case OLD_COPY -> Optional.of(exited.reason(ExitExplainer.DAMAGED_DATA));
            default -> Optional.empty();
        };
    }

    private DataEvidence data(Host host) {
        DataEvidence.State state = switch (host) {
            case WIPED, UNMOUNTED, MOVED, COVERED, NOT_SEARCHED -> DataEvidence.State.MISSING;
            case DAMAGED -> DataEvidence.State.DAMAGED;
            default -> DataEvidence.State.PRESENT;
        };
        boolean present = state == DataEvidence.State.PRESENT;
        return new DataEvidence(
                state,
                "/data",
                present ? REVISION : 0,
                members.stream().filter(_ -> present).map(ListedMember::id).collect(Collectors.toSet()),
                Optional.empty(),
                host == Host.UNMOUNTED || host == Host.OLD_COPY
                        ? List.of(new MissingMount("/data", MissingMount.Kind.FSTAB))
                        : List.of(),
                host == Host.MOVED ? List.of("/old") : List.of(),
                host == Host.COVERED ? List.of("/data") : List.of(),
                host == Host.NOT_SEARCHED);
    }
}
