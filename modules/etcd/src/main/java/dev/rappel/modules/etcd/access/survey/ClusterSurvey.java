package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.Etcd.Scope;
import dev.rappel.modules.etcd.access.survey.Etcd.Wait;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Queries every member of one host's cluster, regardless of which hosts are in the play. Members on hosts of the play
 * are reached over SSH. Other members, such as those excluded by {@code --limit}, are reached at their client URLs
 * through this host. Members of other clusters are ignored.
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
    static ClusterState ofCluster(Etcd etcd, Wait wait) throws Failure, InterruptedException {
        HostAccess host = etcd.host();
        if (host.partitionHosts().size() > MAX_HOSTS_AT_ONCE) {
            ClusterState state = withRemoteMembers(etcd, etcd.survey(Scope.MEMBER, Wait.FULL), wait);
            if (!state.listed().isEmpty() && missing(state).isEmpty()) {
                return state;
            }
        }
        ClusterState all = ClusterQuery.of(host.partitionHosts(), etcd.connections(), wait);
        Optional<Long> cluster = clusterOf(etcd, all);
        List<MemberReport> own = all.reports().stream()
                .filter(report -> report instanceof MemberReport.Answered answered
                        ? cluster.equals(Optional.of(answered.status().cluster()))
                        : report.host().equals(host.name()))
                .toList();
        return withRemoteMembers(etcd, new ClusterState(own, all.controls()), wait);
    }

    /**
     * A member is not queried remotely if it may be running on an unresponsive host, because that host would then appear
     * not to belong to the cluster.
     */
    static ClusterState beyondPlay(Etcd etcd, Wait wait) throws Failure, InterruptedException {
        ClusterState state = ClusterQuery.ofPlay(etcd, wait);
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
        return withRemoteMembers(etcd.on(state.voterHost(etcd.host())), state, outsidePlay, wait);
    }

    /** Adds the members of other clusters that answer at the client URLs of this cluster's missing members. */
    public static ClusterState withForeignMembers(Etcd etcd, ClusterState state) throws Failure, InterruptedException {
        if (!state.isOneCluster() || state.listed().isEmpty()) {
            return state;
        }
        HostAccess via = state.voterHost(etcd.host());
        long own = state.answered().getFirst().status().cluster();
        Predicate<MemberStatus> foreign = status -> status.cluster() != own;
        List<MemberReport> reports = new ArrayList<>(state.reports());
        Parallel.all(missing(state), member -> remote(via, etcd.on(via).access(), state, member, foreign, Wait.BRIEF))
                .forEach(report -> report.ifPresent(reports::add));
        return new ClusterState(reports, state.controls());
    }

    /** Connects to a member that has answered a survey, by the same route. */
    public static EtcdClient connect(Etcd etcd, ClusterState state, MemberReport.Answered member)
            throws Failure, InterruptedException {
        Optional<HostAccess> own = ClusterState.hostOf(member, etcd.host());
        if (own.isPresent()) {
            return etcd.on(own.get()).client();
        }
        HostAccess via = state.voterHost(etcd.host());
        Optional<String> url = state.listed().stream()
                .filter(listed -> listed.id() == member.status().id())
                .flatMap(listed -> state.clientUrlsFrom(via.name(), listed).stream())
                .findFirst();
        return MemberConnector.remote(
                via, etcd.on(via).access(), url.isPresent() ? url.get() : clientUrl(state, member));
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
    private static Optional<Long> clusterOf(Etcd etcd, ClusterState all) throws Failure, InterruptedException {
        Optional<MemberReport.Answered> self = all.on(etcd.host().name());
        if (self.isPresent() || all.answered().isEmpty()) {
            return self.map(answered -> answered.status().cluster());
        }
        Optional<String> name =
                ConfiguredMember.read(etcd.host(), etcd.access().unit()).map(ConfiguredMember::name);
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

    private static ClusterState withRemoteMembers(Etcd etcd, ClusterState state, Wait wait)
            throws Failure, InterruptedException {
        return withRemoteMembers(etcd, state, missing(state), wait);
    }

    private static ClusterState withRemoteMembers(Etcd etcd, ClusterState state, List<ListedMember> missing, Wait wait)
            throws Failure, InterruptedException {
        if (missing.isEmpty()) {
            return state;
        }
        List<MemberReport> reports = new ArrayList<>(state.reports());
        // An advertised URL may lead to a load balancer, and so to any member.
        Parallel.all(
                        missing,
                        member -> remote(
                                etcd.host(), etcd.access(), state, member, status -> status.id() == member.id(), wait))
                .forEach(report -> report.ifPresent(reports::add));
        return new ClusterState(reports, state.controls());
    }

    private static Optional<MemberReport> remote(
            HostAccess via,
            MemberAccess access,
            ClusterState state,
            ListedMember member,
            Predicate<MemberStatus> wanted,
            Wait wait)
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
