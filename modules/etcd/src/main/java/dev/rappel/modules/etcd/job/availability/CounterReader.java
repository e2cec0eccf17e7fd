package dev.rappel.modules.etcd.job.availability;

import dev.rappel.engine.platform.Threads;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reads the members' counters for {@link FailedProposals}, through the prober's connections. */
record CounterReader(List<ProbeConnection> members, FailedProposals counts) {
    /** Limits what a crash of a member, or a kill of the run, leaves uncounted. A reading costs a member some 10 ms. */
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private static final Duration INTERRUPTION_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration FINAL_TIMEOUT = Duration.ofSeconds(3);

    /** Proposals that are pending in this many consecutive readings are not merely in flight. */
    private static final int PENDING_READINGS = 4;

    Optional<FailedProposals.Reading> read(ProbeConnection member) throws InterruptedException {
        // One at a time, or a late answer could be taken for the lower count of a new process.
        member.counterLock().lockInterruptibly();
        try {
            Optional<FailedProposals.Reading> reading = member.metrics().flatMap(FailedProposals.Reading::parse);
            reading.ifPresentOrElse(
                    found -> counts.record(member.host(), found), () -> counts.recordMissed(member.host()));
            return reading;
        } finally {
            member.counterLock().unlock();
        }
    }

    /** Notes the voters that have no host in the play, so that the count does not pass for the whole cluster's. */
    void noteVotersOutsidePlay() throws InterruptedException {
        Optional<ProbeConnection> healthy =
                voters().stream().filter(ProbeConnection::isHealthy).findFirst();
        List<ListedMember> listed = healthy.isPresent() ? healthy.get().voters() : List.of();
        if (listed.size() <= voters().size()) {
            return;
        }
        for (ListedMember voter : listed) {
            if (members.stream().noneMatch(member -> member.id() == voter.id())) {
                counts.recordMissed(ClusterState.uniqueName(voter, listed));
            }
        }
    }

    void readPeriodically() throws InterruptedException {
        while (true) {
            Thread.sleep(INTERVAL);
            for (ProbeConnection member : voters()) {
                if (member.isHealthy()) {
                    var _ = read(member);
                }
            }
        }
    }

    void readBeforeInterruption(String host) {
        List<ProbeConnection> interrupted =
                voters().stream().filter(member -> member.host().equals(host)).toList();
        within(INTERRUPTION_TIMEOUT, interrupted, member -> read(member).ifPresent(_ -> counts.close(host)));
    }

    /** @param afterElection whether a write that the last election has dropped may still be waiting for its deadline */
    void readAtEnd(boolean afterElection) {
        voters().forEach(member -> counts.recordMissed(member.host())); // unless the reading below arrives in time
        within(FINAL_TIMEOUT, voters(), member -> {
            if (!member.isOpen()) {
                member.renew();
            }
            long pending = read(member).map(FailedProposals.Reading::pending).orElse(0L);
            for (int i = 1; afterElection && pending > 0 && i < PENDING_READINGS; i++) {
                pending = Math.min(
                        pending,
                        read(member).map(FailedProposals.Reading::pending).orElse(pending));
            }
            counts.addPending(afterElection ? pending : 0);
        });
    }

    private List<ProbeConnection> voters() {
        return members.stream().filter(member -> !member.isLearner()).toList();
    }

    private interface Work {
        void on(ProbeConnection member) throws InterruptedException;
    }

    /** Does the work for all members at once, and abandons it at the deadline: no member may delay the run. */
    private static void within(Duration deadline, List<ProbeConnection> members, Work work) {
        List<Thread> threads = members.stream()
                .map(member -> Threads.start("availability-counter", () -> {
                    try {
                        work.on(member);
                    } catch (InterruptedException abandoned) {
                        Thread.currentThread().interrupt();
                    }
                }))
                .toList();
        AvailabilityProber.join(threads, deadline);
        threads.forEach(Thread::interrupt);
    }
}
