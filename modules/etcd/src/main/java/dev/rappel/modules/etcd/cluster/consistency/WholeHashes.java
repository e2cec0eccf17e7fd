package dev.rappel.modules.etcd.cluster.consistency;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Compares the hashes of the voters' whole databases. Equal hashes prove that two members agree, and pairs from several
 * tries add up. Different ones prove nothing, because a write may have fallen between the calls.
 */
final class WholeHashes {
    private final Voters voters;
    private List<Set<MemberReport.Answered>> groups;
    private int hash;
    private boolean differedWhileIdle;

    WholeHashes(Voters voters) {
        this.voters = voters;
        this.groups = voters.members().stream().map(Set::of).toList();
    }

    /** Tries until all agree, or until it is clear that they will not. */
    void compare(int tries, Countdown countdown) throws Failure, InterruptedException {
        // This also opens the connections, so that the calls arrive together.
        long revision = voters.commonRevision();
        int idleTries = 0;
        for (int attempt = 0; attempt < tries && !countdown.isOver(); attempt++) {
            List<Integer> hashes = voters.ask(voter -> voter.data().hashDatabase(countdown.remaining()));
            hash = hashes.getFirst();
            groups = joined(groups, voters.members(), hashes);
            if (allAgree()) {
                return;
            }
            long before = revision;
            revision = voters.commonRevision();
            // A lease is no revision, so one such try may still be a coincidence.
            idleTries = revision == before ? idleTries + 1 : 0;
            if (idleTries == 2) {
                differedWhileIdle = true;
                return;
            }
        }
    }

    /** Returns the groups after those have been joined in which two members have the same hash. */
    static <T> List<Set<T>> joined(List<Set<T>> groups, List<T> members, List<Integer> hashes) {
        List<Set<T>> joined = new ArrayList<>(groups);
        for (int i = 0; i < members.size(); i++) {
            List<T> pair = List.of(members.get(i), members.get(hashes.indexOf(hashes.get(i))));
            Set<T> union = new HashSet<>();
            joined.stream().filter(group -> !Collections.disjoint(group, pair)).forEach(union::addAll);
            joined.removeIf(union::containsAll);
            joined.add(union);
        }
        return joined;
    }

    boolean allAgree() {
        return groups.size() == 1;
    }

    /** Returns the first voter's latest hash. */
    int hash() {
        return hash;
    }

    /** Whether no write explains the difference. Old clusters may also differ for good in their bookkeeping. */
    boolean differedWhileIdle() {
        return differedWhileIdle;
    }

    /** Returns the largest group of members that agree; none if no two do. */
    Set<MemberReport.Answered> confirmed() {
        return groups.stream()
                .filter(group -> group.size() > 1)
                .max(Comparator.comparingInt(Set::size))
                .orElse(Set.of());
    }
}
