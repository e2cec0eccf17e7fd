package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.EtcdError;
import dev.rappel.modules.etcd.access.rpc.RpcReason;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The result of checking the quorum with a linearizable read through one member. A restore discards data, so only the
 * outcomes listed in {@link #classify} count as evidence that the member is not serving.
 *
 * @param detail the human-readable error of the read; empty if it succeeded
 */
record QuorumProbe(String host, Finding finding, String detail) {
    enum Finding {
        /** The member is serving clients, even if it rejects this read. */
        SERVES,
        /** The member is not running, reports that it has no quorum, or does not respond to the read. */
        LOST,
        /**
         * The member is a learner. Learners reject linearizable reads even in a healthy cluster, so only the voters'
         * results count.
         */
        LEARNER,
        /** The member could not be queried, or its error is not recognized: it may be serving. */
        UNKNOWN,
    }

    /**
     * The read timeout, which is long enough not to mistake a slow cluster for one without a quorum. Without a
     * quorum, etcd itself times out after 5 s plus two election timeouts (server/config/config.go, ReqTimeout).
     */
    static final Duration FULL_TIMEOUT = Duration.ofSeconds(15);

    /**
     * The shorter timeout for the second probe, right before a member is stopped. All members have been probed with
     * the full timeout by then.
     */
    static final Duration RECHECK_TIMEOUT = Duration.ofSeconds(3);

    /**
     * The errors that a member causes between two starts of a crash loop, and while it stops. A stopping member closes
     * its ports, and then waits for its clients for as long as for a request (server/embed/etcd.go, Close).
     */
    private static final Set<MemberReason> TRANSIENT =
            Set.of(MemberReason.CONNECTION_REFUSED, MemberReason.CONNECTION_CLOSED, MemberReason.PROCESS_NOT_FOUND);

    private static final int MIN_ATTEMPTS = 3;

    /** The delay between attempts. It must be at least as long as the options of a running member are cached. */
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

    /**
     * @param timeout how long each read may take, and how long a transient error may last
     */
    static QuorumProbe at(HostAccess host, MemberAccess access, Duration timeout) throws InterruptedException {
        Optional<Failure> failure = read(host, access, timeout);
        if (access.endpoint().isPresent()
                && failure.filter(f -> !(f.reason() instanceof EtcdError)).isPresent()) {
            // etcd itself did not answer, so the given address may be wrong.
            QuorumProbe own = at(host, access.withoutEndpoint(), timeout);
            // If only the given address is usable, wait long enough for etcd's own error.
            boolean waitLonger = own.finding == Finding.UNKNOWN
                    && failure.get().is(RpcReason.TIMEOUT)
                    && timeout.compareTo(FULL_TIMEOUT) < 0;
            return waitLonger ? at(host, access, FULL_TIMEOUT) : own;
        }
        long attempts = Math.max(MIN_ATTEMPTS, 1 + timeout.dividedBy(RETRY_INTERVAL));
        for (int attempt = 1;
                attempt < attempts
                        && failure.map(MemberReason::of)
                                .filter(TRANSIENT::contains)
                                .isPresent();
                attempt++) {
            host.pause(RETRY_INTERVAL);
            failure = read(host, access, timeout);
        }
        return new QuorumProbe(
                host.name(),
                failure.map(QuorumProbe::classify).orElse(Finding.SERVES),
                failure.map(Failure::getMessage).orElse(""));
    }

    private static Optional<Failure> read(HostAccess host, MemberAccess access, Duration timeout)
            throws InterruptedException {
        try (EtcdClient rpc = new Etcd(host, access).client()) {
            var _ = rpc.read(timeout);
            return Optional.empty();
        } catch (Failure failure) {
            return Optional.of(failure);
        }
    }

    static Finding classify(Failure failedRead) {
        return switch (MemberReason.of(failedRead)) {
            case NOT_RUNNING, NO_LEADER, TIMEOUT -> Finding.LOST;
            // etcd consults the quorum before it checks the client's permissions
            // (server/etcdserver/v3_server.go,
            // Range and Authenticate).
            case LOGIN_NEEDED -> Finding.SERVES;
            case LEARNER -> Finding.LEARNER;
            // A process that refuses or drops our connection may be behind a firewall, or reject
            // our certificate, and serve everybody else.
            case CONNECTION_REFUSED,
                    CONNECTION_CLOSED,
                    TLS,
                    NO_PERMISSION,
                    UNIT_NOT_FOUND,
                    PROCESS_NOT_FOUND,
                    HOST_UNREACHABLE,
                    UNKNOWN -> Finding.UNKNOWN;
        };
    }

    boolean serves() {
        return finding == Finding.SERVES;
    }

    /**
     * Whether this member may be stopped, once the probes of all members have allowed the restore.
     */
    boolean allowsStop() {
        return finding == Finding.LOST || finding == Finding.LEARNER;
    }

    /**
     * Returns the probes that do not show whether the cluster serves. Learners count only if no
     * voter was probed.
     */
    static List<QuorumProbe> inconclusive(List<QuorumProbe> probes) {
        return probes.stream().allMatch(probe -> probe.finding == Finding.LEARNER)
                ? probes
                : probes.stream()
                        .filter(probe -> probe.finding == Finding.UNKNOWN)
                        .toList();
    }

    /** Explains why inconclusive probes block a restore. */
    static String explain(List<QuorumProbe> inconclusive) {
        return "the cluster may still be serving: cannot check the quorum through %s: %s"
                .formatted(
                        inconclusive.stream().map(QuorumProbe::host).collect(Collectors.joining(", ")),
                        inconclusive.getFirst().detail);
    }
}
