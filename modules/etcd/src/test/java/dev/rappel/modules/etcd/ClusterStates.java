package dev.rappel.modules.etcd;

import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.change.restart.RestartGuard;
import dev.rappel.testkit.LocalHost;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Builds the states of clusters whose member N runs on host hN. */
public final class ClusterStates {
    public static final long CLUSTER = 99;

    private ClusterStates() {}

    public static ClusterState cluster(int members, long leader) {
        List<ListedMember> listed = LongStream.rangeClosed(1, members)
                .mapToObj(i -> new ListedMember(i, "h" + i, List.of(), List.of(), false))
                .toList();
        return new ClusterState(
                LongStream.rangeClosed(1, members)
                        .<MemberReport>mapToObj(i -> new MemberReport.Answered(
                                "h" + i, status(i, leader), "3.7.0", listed, List.of(), Optional.empty()))
                        .toList(),
                Map.of());
    }

    /** Returns a cluster in which every member answers with its status. */
    public static ClusterState reporting(String clusterVersion, StatusBuilder... members) {
        List<MemberStatus> statuses =
                Stream.of(members).map(StatusBuilder::build).toList();
        List<ListedMember> listed = statuses.stream()
                .map(status -> new ListedMember(status.id(), "h" + status.id(), List.of(), List.of(), status.learner()))
                .toList();
        return new ClusterState(
                statuses.stream()
                        .<MemberReport>map(status -> new MemberReport.Answered(
                                "h" + status.id(), status, clusterVersion, listed, List.of(), Optional.empty()))
                        .toList(),
                Map.of());
    }

    public static MemberStatus status(long id, long leader) {
        return StatusBuilder.member(id)
                .cluster(CLUSTER)
                .version("3.7.1")
                .leader(leader)
                .dbSize(1 << 20)
                .dbInUse(1 << 19)
                .storage(Optional.of("3.7.0"))
                .downgrade(Optional.of(new MemberStatus.Downgrade(false, "")))
                .build();
    }

    public static MemberReport.Answered withList(MemberReport.Answered a, List<ListedMember> listed) {
        return new MemberReport.Answered(a.host(), a.status(), a.clusterVersion(), listed, a.alarms(), a.readFailure());
    }

    public static MemberReport unread(MemberReport.Answered a, MemberReason reason, String why) {
        return new MemberReport.Answered(
                a.host(),
                a.status(),
                a.clusterVersion(),
                List.of(),
                List.of(),
                Optional.of(new MemberReport.ReadFailure(reason, why)));
    }

    public static ClusterState without(ClusterState state, String host) {
        return new ClusterState(
                state.reports().stream()
                        .map(s -> s.host().equals(host)
                                ? new MemberReport.Unresponsive(
                                        host, MemberReason.CONNECTION_REFUSED, "connection refused", "start it")
                                : s)
                        .toList(),
                Map.of());
    }

    /** Returns the etcd modules' verdict on interrupting a member, without waiting for its peers. */
    public static GuardVerdict verdict(ClusterState state, String host) throws Exception {
        HostAccess access = new LocalHost() {
            @Override
            public String name() {
                return host;
            }
        };
        return new RestartGuard(Duration.ZERO, Optional.empty(), _ -> true).evaluate(access, () -> state);
    }
}
