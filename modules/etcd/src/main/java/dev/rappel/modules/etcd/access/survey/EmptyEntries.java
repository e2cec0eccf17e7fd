package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Appends raft log entries that change nothing, at a pace that the clients do not notice.
 *
 * <p>A quorum commits faster than its slowest member applies. That member's clients would wait for it, and 5,000 entries
 * behind it would get the whole database. So a batch waits for every member that is more than one batch behind.
 */
public record EmptyEntries(Etcd etcd, ClusterState cluster) {
    public enum Reason implements Failure.Reason {
        TOO_SLOW
    }

    /** A member applies this many within a heartbeat or so, and a client's request waits for at most one batch. */
    private static final int BATCH = 256;

    /** The rate of a shorter time says little. */
    private static final Duration MIN_SAMPLE_TIME = Duration.ofSeconds(3);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(1);

    /**
     * Appends until the log has reached an index, to which the clients' writes also contribute.
     *
     * @return how many entries it has appended
     * @throws Failure as soon as that cannot be done in time, because entries that lead to no snapshot only lengthen the WAL
     */
    public long appendUntil(long target, Countdown countdown) throws Failure, InterruptedException {
        List<EtcdClient> members = new ArrayList<>();
        try (EtcdClient writer = etcd.on(cluster.voterHost(etcd.host())).client()) {
            for (MemberReport.Answered member : cluster.answered()) {
                members.add(ClusterSurvey.connect(etcd, cluster, member));
            }
            long first = awaitApplied(members, countdown);
            Countdown appending = Countdown.stopwatch(etcd.host());
            Countdown progress = new Countdown(etcd.host(), Duration.ZERO);
            long appended = 0;
            for (long index = first; index < target; index = awaitApplied(members, countdown)) {
                long left = target - index;
                boolean tooSlow = appending.elapsed().compareTo(MIN_SAMPLE_TIME) > 0
                        && (double) appending.elapsed().toMillis() * left / Math.max(1, index - first)
                                > countdown.remaining().toMillis();
                if (countdown.isOver() || tooSlow) {
                    throw noSnapshot(String.format(
                            Locale.ROOT,
                            "%,d more log entries would take longer than etcd_raft_snapshot_timeout",
                            left));
                }
                if (progress.isOver()) {
                    etcd.host()
                            .reportProgress(String.format(
                                    Locale.ROOT, "appending empty log entries %s: %,d to go", countdown, left));
                    progress = new Countdown(etcd.host(), PROGRESS_INTERVAL);
                }
                int count = (int) Math.min(left, BATCH);
                writer.appendEmptyEntries(count);
                appended += count;
            }
            return appended;
        } finally {
            members.forEach(EtcdClient::close);
        }
    }

    /** Waits until no member is more than a batch behind what is committed now, and returns that index. */
    private long awaitApplied(List<EtcdClient> members, Countdown countdown) throws Failure, InterruptedException {
        List<MemberStatus> statuses = Parallel.all(members, EtcdClient::status);
        long committed =
                statuses.stream().mapToLong(MemberStatus::raftIndex).max().orElseThrow();
        while (statuses.stream().anyMatch(status -> status.raftApplied() < committed - BATCH)) {
            if (countdown.isOver()) {
                throw noSnapshot("a member has not applied the log within etcd_raft_snapshot_timeout");
            }
            etcd.host().pause(POLL_INTERVAL);
            statuses = Parallel.all(members, EtcdClient::status);
        }
        return committed;
    }

    private static Failure noSnapshot(String why) {
        return Failure.of(Failure.Kind.FAILED, "the members have not written a raft snapshot")
                .why(why)
                .reason(Reason.TOO_SLOW);
    }
}
