package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.module.ForwardingHost;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.MetricSamples;
import dev.rappel.modules.etcd.access.rpc.SnapshotSink;
import dev.rappel.modules.etcd.access.rpc.TimeLimitHelp;
import java.io.IOException;
import java.nio.channels.ByteChannel;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Streams a member's snapshot. The member holds a read transaction open meanwhile: its database reuses no page, and a
 * defragmentation takes all locks and then waits for that transaction (server/storage/backend/backend.go, defrag). So the
 * stream ends on the host if it is no longer read, and gives way to a defragmentation.
 */
public final class SnapshotDownload implements AutoCloseable {
    /** A smaller snapshot fits into the buffers, so its transaction ends whether or not it is read. */
    private static final long BUFFERED_BYTES = 2 << 20;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final String DEFRAGMENTING = "etcd_disk_defrag_inflight";

    public enum Reason implements Failure.Reason {
        DEFRAGMENTATION
    }

    private final String host;
    private final EtcdClient control;
    private final EtcdClient stream;

    private SnapshotDownload(String host, EtcdClient control, EtcdClient stream) {
        this.host = host;
        this.control = control;
        this.stream = stream;
    }

    /** @param control a connection to the member, which the caller closes */
    public static SnapshotDownload open(Etcd etcd, EtcdClient control, long databaseBytes)
            throws Failure, InterruptedException {
        HostAccess host = etcd.host();
        if (databaseBytes <= BUFFERED_BYTES) {
            return new SnapshotDownload(host.name(), control, control.borrow());
        }
        HostAccess dialer = new ForwardingHost(host) {
            @Override
            public ByteChannel connect(String address, int port, Duration deadline)
                    throws Failure, InterruptedException {
                return connectForDownload(address, port, deadline);
            }
        };
        return new SnapshotDownload(host.name(), control, MemberConnector.openUncached(etcd.on(dialer)));
    }

    /** Returns the connection of the stream, which behind a load balancer may lead to another member than the first. */
    public EtcdClient rpc() {
        return stream;
    }

    /** @throws Failure with the reason {@link Reason#DEFRAGMENTATION} if it has given way */
    public void copyTo(SnapshotSink sink, Duration timeout) throws Failure, InterruptedException, IOException {
        AtomicBoolean defragmenting = new AtomicBoolean();
        try (Parallel.Pending<Boolean> _ = Parallel.start(() -> watch(defragmenting))) {
            long _ = stream.snapshot(
                    bytes -> {
                        if (defragmenting.get()) {
                            throw new IOException("cancelled");
                        }
                        sink.write(bytes);
                    },
                    timeout);
        } catch (IOException e) {
            if (!defragmenting.get()) {
                throw e;
            }
            throw Failure.of(Failure.Kind.FAILED, "the snapshot of " + host + " has given way to a defragmentation")
                    .why("the member would have answered nobody until the end of the snapshot")
                    .help("take the snapshot again once the defragmentation has finished")
                    .reason(Reason.DEFRAGMENTATION);
        } catch (Failure failure) {
            throw TimeLimitHelp.of(failure, timeout, "etcd_snapshot_timeout");
        }
    }

    private boolean watch(AtomicBoolean defragmenting) throws InterruptedException {
        while (!defragmenting.get()) {
            Thread.sleep(POLL_INTERVAL);
            defragmenting.set(isDefragmenting());
        }
        return true;
    }

    /** False if that is unknown. */
    private boolean isDefragmenting() throws InterruptedException {
        try {
            return MetricSamples.parse(control.metrics(), DEFRAGMENTING)
                            .whole(DEFRAGMENTING)
                            .orElse(0)
                    > 0;
        } catch (Failure unreadable) {
            return false;
        }
    }

    @Override
    public void close() {
        stream.close();
    }
}
