package dev.rappel.modules.etcd.availability;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.cluster.MemberAccess;
import dev.rappel.modules.etcd.cluster.MemberConnector;
import dev.rappel.modules.etcd.rpc.EtcdClient;
import dev.rappel.modules.etcd.rpc.RevisionAndTerm;
import dev.rappel.modules.etcd.rpc.RpcReason;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** The prober's own line to one member; made anew when it is of no use any more. */
final class ProbeConnection {
    private static final Duration OPENING = Duration.ofSeconds(5);

    private final HostAccess host;
    private final MemberAccess access;
    private final AtomicReference<Optional<EtcdClient>> open =
            new AtomicReference<>(Optional.empty());
    private final AtomicLong cluster;
    private volatile boolean well;
    private volatile boolean ended;

    /**
     * @param cluster the number of the cluster that is watched; 0 until the first member has told
     *     it
     */
    ProbeConnection(HostAccess host, MemberAccess access, AtomicLong cluster) {
        this.host = host;
        this.cluster = cluster;
        this.access = access;
    }

    String host() {
        return host.name();
    }

    /** Whether it answered when it was asked last. */
    boolean isWell() {
        return well;
    }

    private Optional<EtcdClient> rpc() {
        return Objects.requireNonNull(open.get());
    }

    boolean isOpen() {
        return rpc().isPresent();
    }

    void open() throws Failure, InterruptedException {
        EtcdClient rpc = MemberConnector.own(host, access);
        boolean ours = false;
        try {
            ours = isOurs(rpc, OPENING);
        } finally {
            if (!ours) {
                rpc.close();
            }
        }
        if (!ours) {
            throw stranger();
        }
        Objects.requireNonNull(open.getAndSet(Optional.of(rpc))).ifPresent(EtcdClient::close);
        if (ended) {
            close();
        }
    }

    RevisionAndTerm read(Duration deadline) throws Failure, InterruptedException {
        EtcdClient rpc = line();
        if (!well) {
            rpc.hurry();
        }
        try {
            RevisionAndTerm answer = rpc.read(deadline);
            if (!well && !isOurs(rpc, deadline)) {
                hangUp(rpc);
                throw stranger();
            }
            well = true;
            return answer;
        } catch (Failure e) {
            well = false;
            if (e.kind() == Failure.Kind.REFUSED || e.is(RpcReason.TLS)) {
                hangUp(rpc); // its token or certificate is one of before the member's restart
            }
            throw e;
        }
    }

    /**
     * Whether it is a member of the cluster that is watched. What was away may have given its
     * address to somebody else, who must not get our writes. One that does not tell us is taken for
     * ours.
     */
    private boolean isOurs(EtcdClient rpc, Duration deadline) throws Failure, InterruptedException {
        try {
            long answers = rpc.status(deadline).cluster();
            return cluster.compareAndSet(0, answers) || cluster.get() == answers;
        } catch (Failure e) {
            if (e.kind() == Failure.Kind.REFUSED) {
                return true;
            }
            throw e;
        }
    }

    private Failure stranger() {
        return Failure.of(Failure.Kind.FAILED, "a member of another cluster answers on " + host());
    }

    /**
     * Whether a write can only get to the member that was found to be ours: a line that connects
     * again by itself hands what waits for it to whoever answers then.
     */
    boolean takesWrites() {
        return well && rpc().filter(EtcdClient::stands).isPresent();
    }

    /** Makes it fit for writes again once the member is back. */
    void renew() throws InterruptedException {
        if (!takesWrites()) {
            try {
                open();
            } catch (Failure | RuntimeException e) {
                // It is tried again with the next answer.
            }
        }
    }

    /** Clients do not read through one: it has no say yet. */
    boolean isLearner() throws InterruptedException {
        try {
            return line().status().learner();
        } catch (Failure e) {
            return false;
        }
    }

    void write(String key, String value, Duration deadline) throws Failure, InterruptedException {
        long _ = line().put(key, value, deadline);
    }

    private EtcdClient line() throws Failure {
        return rpc().orElseThrow(() ->
                Failure.of(Failure.Kind.UNREACHABLE, "no connection to " + host.name()));
    }

    private void hangUp(EtcdClient used) {
        Optional<EtcdClient> now = rpc();
        if (now.filter(r -> r == used).isPresent() && open.compareAndSet(now, Optional.empty())) {
            used.close();
        }
    }

    void close() {
        ended = true;
        Objects.requireNonNull(open.getAndSet(Optional.empty())).ifPresent(EtcdClient::close);
    }
}
