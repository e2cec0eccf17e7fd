package dev.rappel.modules.etcd.host.restart;

import dev.rappel.modules.etcd.host.restart.PeerConnections.Link;
import dev.rappel.modules.etcd.host.restart.PeerConnections.Outcome;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Decides whether a member is isolated: no peer can open a connection to it, or it can open one to
 * no peer. A restart that was never verified, as after a killed run, may leave it so. Pure.
 *
 * <p>A probe can fail where etcd succeeds, for example on a cipher suite that Java lacks. A failure
 * therefore counts only if the peer at its other end has a working link with a third member.
 */
final class PeerIsolation {
    private PeerIsolation() {}

    /** The failed probes that show the member to be isolated; empty if it is not. */
    static List<Outcome> evidence(long member, List<Outcome> outcomes) {
        List<Outcome> incoming = evidence(member, outcomes, Link::to, Link::from);
        return incoming.isEmpty() ? evidence(member, outcomes, Link::from, Link::to) : incoming;
    }

    private static List<Outcome> evidence(
            long member, List<Outcome> outcomes, ToLongFunction<Link> ownEnd, ToLongFunction<Link> otherEnd) {
        List<Outcome> own = outcomes.stream()
                .filter(outcome -> ownEnd.applyAsLong(outcome.link()) == member)
                .toList();
        Set<Long> provenPeers = outcomes.stream()
                .filter(outcome -> outcome.problem().isEmpty())
                .map(Outcome::link)
                .filter(link -> link.from() != link.to())
                .map(otherEnd::applyAsLong)
                .collect(Collectors.toSet());
        boolean isolated = own.stream().allMatch(outcome -> outcome.problem().isPresent())
                && own.stream().anyMatch(outcome -> provenPeers.contains(otherEnd.applyAsLong(outcome.link())));
        return isolated ? own : List.of();
    }
}
