package dev.rappel.modules.etcd.job.urls;

import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.member.peer.PeerConnections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The voters that serve, but whose peer connections fail. A run that is killed between a member's restart and the
 * update of the member list leaves one. No other member may restart until it is repaired.
 */
record IsolatedMembers(Set<String> hosts) {
    static final DeclaredOutput AFTER_REPAIR = Outputs.bool(
            "after_repair",
            "Whether it must wait for the restart of a member that its peers cannot dial. For `etcd.start`, and the strategy's `last`.");

    static IsolatedMembers of(Etcd etcd, ClusterState cluster) throws Failure, InterruptedException {
        return new IsolatedMembers(PeerConnections.isolatedVoters(etcd, cluster).stream()
                .map(ClusterProblem::who)
                .collect(Collectors.toSet()));
    }

    /** Whether a member waits for their repair, in a roll that restarts the members on these hosts. */
    boolean areRepairedBefore(String host, Set<String> restarted) {
        return !hosts.isEmpty() && !hosts.contains(host) && restarted.containsAll(hosts);
    }

    /** Returns a problem if the member is isolated, and these listeners and listed URLs would leave it so. */
    Optional<ClusterProblem> unrepaired(MemberUrls member, List<Endpoint.Url> listeners, List<Endpoint.Url> listed)
            throws Failure {
        if (!hosts.contains(member.name()) || MemberUrls.serves(listeners, listed)) {
            return Optional.empty();
        }
        return Optional.of(member.problem(
                "it listens for peers at %s, but the member list has %s"
                        .formatted(member.value(MemberUrls.LISTEN_PEERS), MemberUrls.written(member.peerUrls())),
                remedy(listeners, listed.getFirst())));
    }

    private static String remedy(List<Endpoint.Url> listeners, Endpoint.Url listed) {
        if (listeners.stream().noneMatch(url -> url.port() == listed.port())) {
            return "give listen-peer-urls the listed port, and restart the member, on one host at a time";
        }
        return listeners.stream().noneMatch(url -> url.tls() == listed.tls())
                ? "first finish its change to TLS, with etcd-enable-tls.yml"
                : "set its etcd_address to one of these addresses, for etcd-change-address.yml";
    }
}
