package dev.rappel.modules.etcd.access.rpc;

import dev.rappel.engine.platform.NativeCrypto;
import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.net.NettyBridge;
import io.netty.buffer.ByteBufAllocator;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * Initializes Jackson, Netty, gRPC and TLS in the background while the playbook is loaded and SSH connects. Otherwise the first
 * call to each member waits for that. No connection is opened.
 */
public final class ClientWarmUp {
    private final AtomicBoolean started = new AtomicBoolean();

    /** Starts the warm-up unless it has already been started. */
    public void start() {
        if (!started.getAndSet(true)) {
            Threads.start("etcd-warm-up", ClientWarmUp::run);
        }
    }

    private static void run() {
        GrpcLogSilencer.silence();
        var _ = NativeCrypto.get();
        var _ = VersionResponseParser.cluster("{}");
        try (NettyBridge bridge = new NettyBridge(Optional.empty(), ClientWarmUp::refuse)) {
            GrpcConnection.channelBuilder(bridge, "localhost").build().shutdownNow();
            SSLEngine tls =
                    new EtcdClientTls(List.of(), Optional.empty()).forGrpc().newEngine(ByteBufAllocator.DEFAULT);
            tls.wrap(
                    ByteBuffer.allocate(0), ByteBuffer.allocate(tls.getSession().getPacketBufferSize()));
        } catch (Failure | SSLException _) {
            // The first real connection reports it.
        }
    }

    private static ByteChannel refuse() throws Failure {
        throw Failure.of(Failure.Kind.REFUSED, "the warm-up opens no connection");
    }
}
