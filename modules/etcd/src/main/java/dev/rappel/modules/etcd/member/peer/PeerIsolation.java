package dev.rappel.modules.etcd.member.peer;

import dev.rappel.modules.etcd.member.peer.PeerConnections.Link;
import dev.rappel.modules.etcd.member.peer.PeerConnections.Outcome;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

    /**
     * Returns the connections that must work for an isolated member to count as repaired; empty if it is not isolated.
     * A host may be unable to reach its own advertised address, so its probe of itself counts only if the member
     * answered and refused it.
     */
    static List<Link> linksToRepair(long member, List<Outcome> outcomes) {
        return Stream.concat(
                        conclusive(member, outcomes, Link::to, Link::from).stream(),
                        conclusive(member, outcomes, Link::from, Link::to).stream())
                .filter(outcome -> outcome.link().from() != outcome.link().to()
                        || outcome.refusedMember().isPresent())
                .map(Outcome::link)
                .distinct()
                .toList();
    }

    private static List<Outcome> evidence(
            long member, List<Outcome> outcomes, ToLongFunction<Link> ownEnd, ToLongFunction<Link> otherEnd) {
        return conclusive(member, outcomes, ownEnd, otherEnd).isEmpty() ? List.of() : own(member, outcomes, ownEnd);
    }

    /** If all of the member's probes in one direction failed, returns those whose peer is known to work. */
    private static List<Outcome> conclusive(
            long member, List<Outcome> outcomes, ToLongFunction<Link> ownEnd, ToLongFunction<Link> otherEnd) {
        List<Outcome> own = own(member, outcomes, ownEnd);
        Set<Long> provenPeers = outcomes.stream()
                .filter(outcome -> outcome.problem().isEmpty())
                .map(Outcome::link)
                .filter(link -> link.from() != link.to())
                .map(otherEnd::applyAsLong)
                .collect(Collectors.toSet());
        return own.stream().allMatch(outcome -> outcome.problem().isPresent())
                ? own.stream()
                        .filter(outcome -> provenPeers.contains(otherEnd.applyAsLong(outcome.link())))
                        .toList()
                : List.of();
    }

    private static List<Outcome> own(long member, List<Outcome> outcomes, ToLongFunction<Link> ownEnd) {
        return outcomes.stream()
                .filter(outcome -> ownEnd.applyAsLong(outcome.link()) == member)
                .toList();
    }
}
