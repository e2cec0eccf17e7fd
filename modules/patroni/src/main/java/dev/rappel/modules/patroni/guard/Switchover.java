package dev.rappel.modules.patroni.guard;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.net.HttpReply;
import dev.rappel.modules.patroni.cluster.ClusterMember;
import dev.rappel.modules.patroni.cluster.PatroniQuery;
import dev.rappel.modules.patroni.cluster.PatroniStatus;
import dev.rappel.modules.patroni.host.Postmaster;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Moves the primary away from a member. */
record Switchover(PatroniQuery query) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** Patroni's status for a switchover that has failed or is still in progress. */
    private static final int UNDECIDED = 503;

    /** Switches over to the best of the candidates, and returns once another member leads. */
    void to(List<ClusterMember> candidates) throws Failure, InterruptedException {
        Set<String> pending = new HashSet<>();
        Set<String> delayed = new HashSet<>();
        for (PatroniQuery peer : query.peersInPlay()) {
            if (query.host().isPending(peer.host().name())) {
                pending.add(peer.process().name());
            }
            // While nothing is written, a delayed replica reports the same state as any other.
            if (peer.server().filter(Postmaster::delaysReplay).isPresent()) {
                delayed.add(peer.process().name());
            }
        }
        String self = query.process().name();
        String candidate = choose(
                        candidates.stream()
                                .filter(member -> !delayed.contains(member.name()))
                                .toList(),
                        pending)
                .orElseThrow(() -> failure("no replica can take over"))
                .name();
        HttpReply reply = query.api().post("/switchover", Map.of("leader", self, "candidate", candidate));
        String answer =
                "Patroni answered " + reply.status() + ": " + reply.text().strip();
        if (reply.status() != 200 && reply.status() != UNDECIDED) {
            throw failure(answer);
        }
        // Even after a success, another member than the candidate may have won.
        Countdown time = new Countdown(
                query.host(),
                reply.status() == 200
                        ? query.settings().startDeadline()
                        : query.settings().settleTimeout());
        while (true) {
            Optional<String> leader =
                    query.now().leader().map(ClusterMember::name).filter(name -> !name.equals(self));
            if (leader.isPresent()) {
                query.host().reportOutcome("switchover " + self + " → " + leader.get());
                return;
            }
            if (time.isOver()) {
                throw failure(answer);
            }
            query.host().pause(POLL_INTERVAL);
        }
    }

    /** Prefers a member that will not be interrupted later, then the highest priority, then the least lag. */
    static Optional<ClusterMember> choose(List<ClusterMember> candidates, Set<String> pending) {
        return candidates.stream()
                .max(Comparator.comparing((ClusterMember member) -> !pending.contains(member.name()))
                        .thenComparingInt(ClusterMember::failoverPriority)
                        .thenComparingLong(member ->
                                member.status().map(PatroniStatus::replayed).orElse(0L)));
    }

    private Failure failure(String why) {
        return Failure.of(
                        Failure.Kind.FAILED,
                        "cannot switch over from " + query.process().name())
                .why(why);
    }
}
