package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Queries every member of one host's cluster, regardless of which hosts are in the play. Members on hosts of the play
 * are reached over SSH. Other members, such as those excluded by {@code --limit}, are reached at their client URLs
 * through this host. Members of other clusters are ignored. A member that has been silent is waited for only briefly,
 * except in {@link #ofAllMembers}.
 */
public final class ClusterSurvey {
    /**
     * The largest number of hosts that are all queried at once. Each host runs its own survey, so the cost grows
     * quadratically.
     */
    public static final int MAX_HOSTS_AT_ONCE = 9;

    private ClusterSurvey() {}

    /**
     * Returns the state of the host's cluster. If the cluster cannot be identified, the state contains only the
     * report of the host's own member.
     */
    public static ClusterState of(HostAccess host, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        if (host.partitionHosts().size() > MAX_HOSTS_AT_ONCE) {
            ClusterState state = withRemoteMembers(host, connections, ClusterQuery.of(List.of(host), connections));
            if (!state.listed().isEmpty() && missing(state).isEmpty()) {
                return state;
            }
        }
        ClusterState all = ClusterQuery.ofBriefly(host.partitionHosts(), connections);
        Optional<Long> cluster = clusterOf(host, connections, all);
        List<MemberReport> own = all.reports().stream()
                .filter(report -> report instanceof MemberReport.Answered answered
                        ? cluster.equals(Optional.of(answered.status().cluster()))
                        : report.host().equals(host.name()))
                .toList();
        return withRemoteMembers(host, connections, new ClusterState(own, all.controls()));
    }

    /** Like {@link ClusterQuery#at}, but also queries the members that have no host in the play. */
    public static ClusterState beyondPlay(HostAccess host, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        ClusterState state = ClusterQuery.atBriefly(host, connections);
        return state.unresponsive().isEmpty() && state.isOneCluster()
                ? withRemoteMembers(host, connections, state)
                : state;
    }

    /**
     * Like {@link #beyondPlay}, but also while members of the play are down. A member is not queried remotely if it
     * may be running on an unresponsive host, because that host would then appear not to belong to the cluster.
     */
    public static ClusterState ofAllMembers(HostAccess host, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        return ofAllMembers(host, connections, ClusterQuery.at(host, connections), ClusterQuery.Wait.FULL);
    }

    /** Like {@link #ofAllMembers}, but waits only briefly for a member that has been silent. */
    public static ClusterState ofAllMembersBriefly(HostAccess host, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        return ofAllMembers(host, connections, ClusterQuery.atBriefly(host, connections), ClusterQuery.Wait.BRIEF);
    }

    private static ClusterState ofAllMembers(
            HostAccess host, MemberAccessByHost connections, ClusterState state, ClusterQuery.Wait wait)
            throws Failure, InterruptedException {
        List<ListedMember> missing = missing(state);
        boolean unambiguous = state.unresponsive().stream()
                .allMatch(report -> report.reason() == MemberReason.NOT_RUNNING
                        || missing.stream().anyMatch(member -> member.name().equals(report.host())));
        if (!unambiguous || !state.isOneCluster()) {
            return state;
        }
        List<ListedMember> outsidePlay = missing.stream()
                .filter(member -> state.unresponsive().stream()
                        .noneMatch(report -> report.host().equals(member.name())))
                .toList();
        return withRemoteMembers(state.voterHost(host), connections, state, outsidePlay, wait);
    }

    /** Adds the members of other clusters that answer at the client URLs of this cluster's missing members. */
    public static ClusterState withForeignMembers(HostAccess host, MemberAccessByHost connections, ClusterState state)
            throws Failure, InterruptedException {
        if (!state.isOneCluster() || state.listed().isEmpty()) {
            return state;
        }
        HostAccess via = state.voterHost(host);
        long own = state.answered().getFirst().status().cluster();
        Predicate<MemberStatus> foreign = status -> status.cluster() != own;
        List<MemberReport> reports = new ArrayList<>(state.reports());
        Parallel.all(
                        missing(state),
                        member -> remote(via, connections.of(via), state, member, foreign, ClusterQuery.Wait.BRIEF))
                .forEach(report -> report.ifPresent(reports::add));
        return new ClusterState(reports, state.controls());
    }

    /** Connects to a member that has answered {@link #ofAllMembers}, by the same route. */
    public static EtcdClient connect(
            HostAccess host, MemberAccessByHost connections, ClusterState state, MemberReport.Answered member)
            throws Failure, InterruptedException {
        Optional<HostAccess> own = ClusterState.hostOf(member, host);
        if (own.isPresent()) {
            return MemberConnector.open(own.get(), connections);
        }
        HostAccess via = state.voterHost(host);
        Optional<String> url = state.listed().stream()
                .filter(listed -> listed.id() == member.status().id())
                .flatMap(listed -> state.clientUrlsFrom(via.name(), listed).stream())
                .findFirst();
        return MemberConnector.remote(via, connections.of(via), url.isPresent() ? url.get() : clientUrl(state, member));
    }

    /** Returns a URL at which other hosts reach a member. */
    public static String clientUrl(ClusterState state, MemberReport.Answered member) throws Failure {
        return state.listed().stream()
                .filter(listed -> listed.id() == member.status().id())
                .flatMap(listed -> listed.clientUrls().stream())
                .filter(candidate -> !Endpoint.isLocalUrl(candidate))
                .findFirst()
                .orElseThrow(() -> Failure.of(Failure.Kind.FAILED, member.host() + " advertises no client URL"));
    }

    /**
     * Returns the ID of the host's cluster. If the host's member is unresponsive, it is assumed to belong to the only
     * cluster that is missing a member with the same name.
     */
    private static Optional<Long> clusterOf(HostAccess host, MemberAccessByHost connections, ClusterState all)
            throws Failure, InterruptedException {
        Optional<MemberReport.Answered> self = all.on(host.name());
        if (self.isPresent() || all.answered().isEmpty()) {
            return self.map(answered -> answered.status().cluster());
        }
        Optional<String> name =
                ConfiguredMember.read(host, connections.of(host).unit()).map(ConfiguredMember::name);
        List<Long> candidates = all.answered().stream()
                .filter(answered -> answered.members().stream()
                        .anyMatch(listed -> name.equals(Optional.of(listed.name()))
                                && all.byId(listed.id()).isEmpty()))
                .map(answered -> answered.status().cluster())
                .distinct()
                .toList();
        return candidates.size() == 1 ? Optional.of(candidates.getFirst()) : Optional.empty();
    }

    private static List<ListedMember> missing(ClusterState state) {
        return state.listed().stream()
                .filter(listed -> state.byId(listed.id()).isEmpty())
                .toList();
    }

    private static ClusterState withRemoteMembers(HostAccess host, MemberAccessByHost connections, ClusterState state)
            throws Failure, InterruptedException {
        return withRemoteMembers(host, connections, state, missing(state), ClusterQuery.Wait.BRIEF);
    }

    private static ClusterState withRemoteMembers(
            HostAccess host,
            MemberAccessByHost connections,
            ClusterState state,
            List<ListedMember> missing,
            ClusterQuery.Wait wait)
            throws Failure, InterruptedException {
        if (missing.isEmpty()) {
            return state;
        }
        List<MemberReport> reports = new ArrayList<>(state.reports());
        // An advertised URL may lead to a load balancer, and so to any member.
        Parallel.all(
                        missing,
                        member -> remote(
                                host, connections.of(host), state, member, status -> status.id() == member.id(), wait))
                .forEach(report -> report.ifPresent(reports::add));
        return new ClusterState(reports, state.controls());
    }

    private static Optional<MemberReport> remote(
            HostAccess via,
            MemberAccess access,
            ClusterState state,
            ListedMember member,
            Predicate<MemberStatus> wanted,
            ClusterQuery.Wait wait)
            throws Failure, InterruptedException {
        String clusterVersion = state.answered().getFirst().clusterVersion();
        for (String url : state.clientUrlsFrom(via.name(), member)) {
            if (ClusterQuery.remote(via, access, state.uniqueName(member), url, clusterVersion, wait)
                            instanceof MemberReport.Answered answered
                    && wanted.test(answered.status())) {
                return Optional.of(answered);
            }
        }
        return Optional.empty();
    }
}
