package dev.rappel.modules.etcd.member.peer;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.Etcd.Scope;
import dev.rappel.modules.etcd.access.survey.Etcd.Wait;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.Poller;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * Changes a member's peer URLs in the member list, as a part of its restart.
 *
 * <p>The member restarts first. Its peers cannot dial it then, but it catches up over the connections that it opens
 * itself. The list changes last, once the peers can connect at the new URLs. So a member that fails to start is rolled
 * back like any other, and the list never names a URL that has not been seen to work.
 *
 * @param wanted empty to leave the list alone
 */
public record PeerUrlUpdate(HostAccess host, MemberAccessByHost connections, Member member, List<String> wanted) {
    /** A member that has fallen far behind needs a snapshot, which the leader sends only to its listed URL. */
    private static final Duration CATCH_UP_TIME = Duration.ofSeconds(10);

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    private static final HostProblem MISSING_PEERS = new HostProblem(
            "every other member must be able to connect at the new peer URL, but not all of them answer in this play",
            "include the hosts of all members, and check them with etcd-health.yml");

    /** Returns the list's entry for a host's member. One that is down is identified by its name. */
    public static Optional<ListedMember> entry(ClusterState cluster, String host, Member member) {
        Optional<Long> id = cluster.on(host).map(answered -> answered.status().id());
        List<ListedMember> candidates = cluster.listed().stream()
                .filter(listed -> id.map(known -> known == listed.id())
                        .orElseGet(() -> cluster.byId(listed.id()).isEmpty()
                                && member.option("name").orElse("default").equals(listed.name())))
                .toList();
        return candidates.size() == 1 ? Optional.of(candidates.getFirst()) : Optional.empty();
    }

    /** Returns a problem if updating this entry would make it a voter. */
    public static Optional<HostProblem> promotion(ClusterState cluster, ListedMember entry) {
        return cluster.answered().stream()
                .flatMap(answered -> VersionNumber.parse(answered.status().version()).stream())
                .filter(version -> entry.learner() && EtcdVersions.LEARNER_UPDATE_PROMOTES.includes(version))
                .findFirst()
                .map(version -> new HostProblem(
                        "it is a learner, which etcd %s would promote when its peer URL changes"
                                .formatted(version.written()),
                        "promote or remove the learner first, or upgrade to 3.5.31, 3.6.12 or later"));
    }

    public boolean isNeeded() throws Failure, InterruptedException {
        return !wanted.isEmpty() && !isListed(ownEntry(cluster()));
    }

    /** A stopped member cannot name its cluster, so that of the play's other hosts is taken. */
    private ClusterState cluster() throws Failure, InterruptedException {
        ClusterState own = new Etcd(host, connections).survey(Scope.CLUSTER, Wait.BRIEF);
        if (!own.listed().isEmpty()) {
            return own;
        }
        ClusterState play = new Etcd(host, connections).survey(Scope.PLAY, Wait.BRIEF);
        return play.isOneCluster() ? play : own;
    }

    private boolean isListed(ListedMember entry) {
        return Set.copyOf(entry.peerUrls()).equals(Set.copyOf(wanted));
    }

    private ListedMember ownEntry(ClusterState cluster) throws Failure {
        return entry(cluster, host.name(), member)
                .orElseThrow(
                        () -> Failure.of(Failure.Kind.REFUSED, "cannot find " + host.name() + " in the member list")
                                .help(
                                        "a peer URL can change only while the cluster has a quorum; check it with etcd-health.yml"));
    }

    /**
     * Returns the {@link #obstacle} of a running member that a plan can be sure of: the play lacks a member's host. One
     * that is only down may be started by an earlier task.
     */
    public Optional<HostProblem> plannedObstacle(ClusterState cluster) {
        return entry(cluster, host.name(), member)
                .filter(entry -> !wanted.isEmpty() && !isListed(entry))
                .filter(_ -> host.partitionHosts().size() < cluster.listed().size())
                .map(_ -> MISSING_PEERS);
    }

    /** Returns why the list must not be updated now. */
    public Optional<HostProblem> obstacle(MemberDiscovery discovery) throws Failure, InterruptedException {
        ClusterState cluster = cluster();
        ListedMember entry = ownEntry(cluster);
        if (isListed(entry)) {
            return Optional.empty();
        }
        List<HostAccess> peers = peers(cluster);
        // A member that is down has nothing to lose, and the others that are down may need the same repair.
        if (cluster.on(host.name()).isPresent()
                && peers.size() + 1 < cluster.listed().size()) {
            return Optional.of(MISSING_PEERS);
        }
        boolean turnsToTls = hasTls(wanted) && !hasTls(entry.peerUrls());
        for (HostAccess peer : turnsToTls ? peers : List.<HostAccess>of()) {
            if (!runsWithPeerCa(discovery.on(peer, connections.of(peer).unit()))) {
                return Optional.of(new HostProblem(
                        peer.name() + " does not run with a peer CA yet, so it could not dial this member over TLS",
                        "run etcd-enable-tls.yml again"));
            }
        }
        return promotion(cluster, entry);
    }

    /** Files that already listen on HTTPS are written only after the member has been restarted with the CA. */
    private static boolean runsWithPeerCa(Member peer) {
        return peer.option("peer-trusted-ca-file").isPresent()
                && (!peer.runsOldConfig()
                        || peer.option("listen-peer-urls").orElse("").contains("https://"));
    }

    private static boolean hasTls(List<String> urls) {
        return urls.stream().anyMatch(url -> url.startsWith("https://"));
    }

    private List<HostAccess> peers(ClusterState cluster) {
        return host.partitionHosts().stream()
                .filter(peer -> !peer.name().equals(host.name())
                        && cluster.on(peer.name()).isPresent())
                .toList();
    }

    /**
     * Runs the member's start, and updates the list. If either fails, the list has the previous URLs.
     *
     * @param timeout for the peers to connect, and again for etcd to accept the update
     */
    public <T> T around(Parallel.Piece<T> start, Duration timeout) throws Failure, InterruptedException {
        ClusterState cluster = cluster();
        ListedMember entry = ownEntry(cluster);
        if (isListed(entry)) {
            return start.run();
        }
        List<HostAccess> peers = peers(cluster);
        AtomicBoolean attempted = new AtomicBoolean();
        Parallel.Piece<Boolean> earlyUpdate = () -> {
            awaitStuckStart(peers);
            if (!peers.isEmpty()) {
                attempted.set(true);
                update(peers, entry.id(), wanted, timeout);
            }
            return true;
        };
        try {
            T started;
            try (Parallel.Pending<Boolean> _ = Parallel.start(earlyUpdate)) {
                started = start.run();
            }
            requireId(entry);
            Poller.until(
                    host,
                    timeout,
                    RETRY_INTERVAL,
                    "the peers to connect",
                    "the peers cannot connect at the new URL",
                    () -> refusals(peers));
            attempted.set(true);
            update(peers, entry.id(), wanted, timeout);
            return started;
        } catch (Failure failure) {
            if (attempted.get()) {
                try {
                    update(peers, entry.id(), entry.peerUrls(), timeout);
                } catch (Failure stays) {
                    throw failure.why(
                            failure.why() + "; the member list may still have the new URL: " + stays.getMessage());
                }
            }
            throw failure;
        }
    }

    /** The entry of a member that was down has been matched only by its name. */
    private void requireId(ListedMember entry) throws Failure, InterruptedException {
        try (EtcdClient rpc = new Etcd(host, connections).client()) {
            if (rpc.status().id() != entry.id()) {
                throw Failure.of(
                                Failure.Kind.FAILED,
                                host.name() + " runs another member than the listed " + entry.name())
                        .help("check the inventory with etcd-health.yml");
            }
        }
    }

    /** Returns once the member has had time to catch up, and its peers can connect at the new URL. */
    private void awaitStuckStart(List<HostAccess> peers) throws Failure, InterruptedException {
        host.pause(CATCH_UP_TIME);
        while (!refusals(peers).isEmpty()) {
            host.pause(RETRY_INTERVAL);
        }
    }

    private List<ClusterProblem> refusals(List<HostAccess> peers) throws Failure, InterruptedException {
        return Parallel.all(peers, this::refusal).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<ClusterProblem> refusal(HostAccess peer) throws Failure, InterruptedException {
        for (String written : wanted) {
            Endpoint.Url url = Endpoint.Url.parse(written);
            Optional<String> why = switch (PeerProbe.run(
                    peer,
                    url,
                    () -> PeerConnections.tlsSettings(peer, connections.of(peer).unit(), url.tls()))) {
                case PeerProbe.Accepted _, PeerProbe.Forbidden _ -> Optional.empty();
                case PeerProbe.NoAnswer(String silence) -> Optional.of(silence);
                case PeerProbe.Refused(PeerHandshake.Refusal refusal) -> Optional.of(refusal.why());
            };
            if (why.isPresent()) {
                return why.map(text -> new ClusterProblem(
                        peer.name(), written + ": " + text, "check the firewall and the peer certificates"));
            }
        }
        return Optional.empty();
    }

    /** The update is idempotent, so an unanswered request is simply repeated, at the next member. */
    private void update(List<HostAccess> peers, long id, List<String> urls, Duration timeout)
            throws Failure, InterruptedException {
        List<HostAccess> routes = Stream.concat(peers.stream(), Stream.of(host)).toList();
        Countdown countdown = new Countdown(host, timeout);
        for (int attempt = 0; ; attempt++) {
            try (EtcdClient rpc = new Etcd(routes.get(attempt % routes.size()), connections).client()) {
                rpc.updatePeerUrls(id, urls);
                return;
            } catch (Failure failure) {
                if (countdown.isOver()) {
                    throw failure;
                }
                host.reportProgress("waiting for etcd to update the member list " + countdown + ": " + failure.why());
                host.pause(RETRY_INTERVAL);
            }
        }
    }
}
