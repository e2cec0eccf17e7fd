package dev.rappel.modules.etcd.host.restart;

import dev.rappel.modules.etcd.host.restart.PeerConnections.Link;
import dev.rappel.modules.etcd.host.restart.PeerConnections.Outcome;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Decides whether a member is isolated, meaning that no peer can connect to it or that it cannot connect to any peer.
 * An unverified restart, such as in a run that was killed, can leave a member in this state. Has no side effects.
 *
 * <p>A probe can fail where etcd succeeds, for example on a cipher suite that Java lacks. A failed probe therefore
 * counts only if the peer involved has a working connection with a third member.
 */
final class PeerIsolation {
    private PeerIsolation() {}

    /** Returns the failed probes that show that the member is isolated; empty if it is not isolated. */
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
