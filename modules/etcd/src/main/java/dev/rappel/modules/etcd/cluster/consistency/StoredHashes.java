package dev.rappel.modules.etcd.cluster.consistency;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.etcd.access.rpc.DataCalls;
import dev.rappel.modules.etcd.access.rpc.DataHash;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The hashes that the voters have stored at their last compaction. A member keeps them in memory, and stalls to compute
 * one that it lacks, so they are requested only once each process has finished that compaction.
 *
 * @param revision that of the compaction
 */
record StoredHashes(Voters voters, long revision) {

    enum Outcome {
        EQUAL,
        DIFFERENT,
        UNAVAILABLE
    }

    /** Returns empty unless all voters have, or are about to have, the hash of one compaction. */
    static Optional<StoredHashes> find(Voters voters) throws Failure, InterruptedException {
        boolean areStored = voters.members().stream()
                .allMatch(member -> VersionNumber.parse(member.status().version())
                        .filter(EtcdVersions.STORES_COMPACTION_HASH::includes)
                        .isPresent());
        if (!areStored) {
            return Optional.empty();
        }
        List<CompactionProgress> compactions = voters.compactions();
        long revision = compactions.getFirst().revision();
        boolean isCommon = compactions.stream().allMatch(each -> each.revision() == revision && each.started() > 0);
        return isCommon && revision > 0 ? Optional.of(new StoredHashes(voters, revision)) : Optional.empty();
    }

    /** Must follow other work: a compaction shows in the metrics only once it has been through the index. */
    Outcome compare(Countdown compactionWait, Duration timeout) throws Failure, InterruptedException {
        if (!voters.awaitCompactions(compactionWait)) {
            return Outcome.UNAVAILABLE;
        }
        List<DataHash> hashes = new ArrayList<>();
        // One at a time, so that at most one member stalls if they have not stored it after all.
        for (Voters.Voter voter : voters.all()) {
            DataHash hash = voter.rpc().hash(revision, timeout);
            DataCalls.requireSameMember(voter.member().status().id(), hash.member());
            // A stored hash starts at the compaction before its own; one that was just computed does not.
            if (hash.compactRevision() >= revision) {
                return Outcome.UNAVAILABLE;
            }
            hashes.add(hash);
        }
        if (!HashRound.areComparable(hashes, revision)) {
            return Outcome.UNAVAILABLE;
        }
        return hashes.stream().map(DataHash::hash).distinct().count() == 1 ? Outcome.EQUAL : Outcome.DIFFERENT;
    }
}
