package dev.rappel.modules.guards;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;

/** Runs a guard file's handover, and verifies that the leadership has moved. */
record LeaderHandover(MemberQuery query) {

    void run() throws Failure, InterruptedException {
        Optional<ClusterView> before =
                query.cluster().cluster().filter(view -> view.self().leader());
        if (before.isEmpty()) {
            return; // The next check decides.
        }
        String self = before.get().self().name();
        Set<String> pending = query.peers().pendingMembers(before.get().id());
        ClusterView.Member successor = before.get().successors(Set.of()).stream()
                .min(Comparator.comparing(member -> pending.contains(member.name())))
                .orElseThrow(() -> failure(self, "no member can take over"));
        query.server().handOver(query.unit(), successor.listed());

        Countdown time = new Countdown(query.host(), query.server().variables().spareTimeout());
        while (true) {
            Optional<ClusterView> now = query.cluster().cluster();
            Optional<ClusterView.Member> leader = now
                    .filter(view -> !view.self().leader())
                    .stream()
                    .flatMap(view -> view.others().stream())
                    .filter(ClusterView.Member::leader)
                    .findFirst();
            if (leader.isPresent() && now.orElseThrow().self().healthy()) {
                query.host()
                        .reportOutcome(
                                "leadership " + self + " → " + leader.get().name());
                return;
            }
            String problem = leader.isPresent() ? self + " is not healthy again" : "no other member has taken over";
            if (time.isOver()) {
                throw failure(self, problem);
            }
            query.host().reportProgress("waiting for the handover " + time + ": " + problem);
            query.host().pause(MemberQuery.POLL_INTERVAL);
        }
    }

    private Failure failure(String self, String why) {
        return Failure.of(Failure.Kind.FAILED, "cannot transfer the leadership of " + query.service() + " from " + self)
                .why(why);
    }
}
