package dev.rappel.modules.etcd.job.availability;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.EtcdError;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.rpc.RevisionAndTerm;
import dev.rappel.modules.etcd.access.rpc.RpcReason;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.MemberConnector;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** The prober's dedicated connection to one member, which is reopened when it becomes unusable. */
final class ProbeConnection {
    private static final Duration OPEN_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(50);

    private final HostAccess host;
    private final MemberAccess access;
    private final AtomicReference<Optional<EtcdClient>> open = new AtomicReference<>(Optional.empty());
    private final AtomicLong cluster;
    private final Lock counterLock = new ReentrantLock();
    private volatile boolean healthy;

    private volatile boolean learner;
    private volatile long term;
    private volatile long id;
    private volatile boolean closed;

    /**
     * Creates an unopened connection.
     *
     * @param cluster the ID of the monitored cluster; 0 until the first member reports it
     */
    ProbeConnection(HostAccess host, MemberAccess access, AtomicLong cluster) {
        this.host = host;
        this.cluster = cluster;
        this.access = access;
    }

    String host() {
        return host.name();
    }

    /** Whether the last read succeeded. */
    boolean isHealthy() {
        return healthy;
    }

    private Optional<EtcdClient> rpc() {
        return Objects.requireNonNull(open.get());
    }

    boolean isOpen() {
        return rpc().isPresent();
    }

    void open() throws Failure, InterruptedException {
        EtcdClient rpc = MemberConnector.openUncached(new Etcd(host, access));
        boolean ours = false;
        try {
            ours = isOurs(rpc, OPEN_TIMEOUT);
        } finally {
            if (!ours) {
                rpc.close();
            }
        }
        if (!ours) {
            throw wrongCluster();
        }
        // Like any client with several endpoints, the prober turns to another member instead of waiting for this one.
        rpc.disableRetries();
        Objects.requireNonNull(open.getAndSet(Optional.of(rpc))).ifPresent(EtcdClient::close);
        if (closed) {
            close();
        }
    }

    RevisionAndTerm read(Duration deadline) throws Failure, InterruptedException {
        EtcdClient rpc = client();
        if (!healthy) {
            rpc.resetBackoff();
        }
        try {
            RevisionAndTerm answer = readAcrossElection(rpc, deadline);
            if (!healthy && !rpc.isOriginalConnection() && !isOurs(rpc, deadline)) {
                disconnect(rpc);
                throw wrongCluster();
            }
            healthy = true;
            term = answer.term();
            return answer;
        } catch (Failure e) {
            healthy = false;
            if (e.kind() == Failure.Kind.REFUSED || e.is(RpcReason.TLS)) {
                disconnect(rpc); // its token or certificate predates the member's restart
            }
            throw e;
        }
    }

    /** A member that learns of a new leader rejects the reads that are waiting. It is not down, and clients repeat them. */
    private static RevisionAndTerm readAcrossElection(EtcdClient rpc, Duration deadline)
            throws Failure, InterruptedException {
        Countdown countdown = Countdown.realTime(deadline);
        while (true) {
            try {
                return rpc.read(countdown.remaining());
            } catch (Failure e) {
                if (!e.is(EtcdError.LEADER_CHANGED) || countdown.isOver()) {
                    throw e;
                }
            }
        }
    }

    /**
     * Whether the member belongs to the monitored cluster. After an outage another cluster may
     * listen at the same address, and must not receive the write probes. A member that refuses the
     * status request is assumed to belong.
     */
    private boolean isOurs(EtcdClient rpc, Duration deadline) throws Failure, InterruptedException {
        try {
            MemberStatus status = rpc.status(deadline);
            learner = status.learner();
            id = status.id();
            return cluster.compareAndSet(0, status.cluster()) || cluster.get() == status.cluster();
        } catch (Failure e) {
            if (e.kind() == Failure.Kind.REFUSED) {
                return true;
            }
            throw e;
        }
    }

    /** Whether the member has kept running, and has seen an election since its last successful read. */
    boolean awaitsLeader(Duration deadline) throws InterruptedException {
        try {
            EtcdClient rpc = client();
            MemberStatus status = rpc.status(deadline);
            return rpc.isOriginalConnection() && status.raftTerm() != term;
        } catch (Failure | RuntimeException e) {
            return false;
        }
    }

    private Failure wrongCluster() {
        return Failure.of(Failure.Kind.FAILED, "a member of another cluster is listening on " + host());
    }

    /**
     * Whether writes sent on this connection are certain to reach the member whose cluster ID was verified. A channel
     * that reconnects would deliver queued writes to any server that is then listening at the address.
     */
    boolean takesWrites() {
        return healthy && rpc().filter(EtcdClient::isOriginalConnection).isPresent();
    }

    /** Reconnects if necessary, so that writes can resume once the member is back. */
    void renew() throws InterruptedException {
        if (!takesWrites()) {
            try {
                open();
            } catch (Failure | RuntimeException e) {
                // Retried after the next successful read.
            }
        }
    }

    /** Whether the member was a learner, which clients do not read from, when the connection was opened. */
    boolean isLearner() {
        return learner;
    }

    /** Returns the member's ID; 0 until it has reported that. */
    long id() {
        return id;
    }

    /** Returns the cluster's voters; none if this member cannot list them now. */
    List<ListedMember> voters() throws InterruptedException {
        try {
            return client().members().stream()
                    .filter(member -> !member.learner())
                    .toList();
        } catch (Failure e) {
            return List.of();
        }
    }

    /** Returns the member's metrics, if they can be read now. */
    Optional<String> metrics() throws InterruptedException {
        try {
            return Optional.of(client().metrics());
        } catch (Failure | RuntimeException e) {
            return Optional.empty();
        }
    }

    /** Orders the readings of the member's counters. */
    Lock counterLock() {
        return counterLock;
    }

    /**
     * Waits until a member that has stalled answers a read.
     *
     * @return false if it has gone down instead, or has not answered by the deadline
     */
    boolean awaitAnswer(Duration deadline) throws InterruptedException {
        Countdown countdown = Countdown.realTime(deadline);
        while (!countdown.isOver()) {
            try {
                var _ = client().read(countdown.remaining());
                return true;
            } catch (Failure e) {
                if (!isUnanswered(e)) {
                    return false;
                }
                Thread.sleep(RETRY_INTERVAL); // etcd has given up on the read by itself
            }
        }
        return false;
    }

    /** Whether the member has accepted the read, and has not got round to it. */
    static boolean isUnanswered(Failure failure) {
        MemberReason reason = MemberReason.of(failure);
        return reason == MemberReason.TIMEOUT || reason == MemberReason.NO_LEADER;
    }

    void write(String key, String value, Duration deadline) throws Failure, InterruptedException {
        long _ = client().put(key, value, deadline);
    }

    private EtcdClient client() throws Failure {
        return rpc().orElseThrow(() -> Failure.of(Failure.Kind.UNREACHABLE, "no connection to " + host.name()));
    }

    private void disconnect(EtcdClient used) {
        Optional<EtcdClient> now = rpc();
        if (now.filter(r -> r == used).isPresent() && open.compareAndSet(now, Optional.empty())) {
            used.close();
        }
    }

    void close() {
        closed = true;
        Objects.requireNonNull(open.getAndSet(Optional.empty())).ifPresent(EtcdClient::close);
    }
}
