package dev.rappel.modules.net;

import dev.rappel.engine.platform.PooledTask;
import dev.rappel.engine.text.Failure;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.local.LocalAddress;
import io.netty.channel.local.LocalChannel;
import io.netty.channel.local.LocalIoHandler;
import io.netty.channel.local.LocalServerChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Relays bytes between a Netty channel and a connection tunneled through a host. The relay is
 * in-process, so there is no port or socket file that other local users could reach.
 */
public final class NettyBridge implements AutoCloseable {
    /** Opens a connection through the host. */
    @FunctionalInterface
    public interface Dial {
        ByteChannel open() throws Failure, InterruptedException;
    }

    /**
     * For both ends of all bridges: one arena with chunks of 4 MiB. gRPC's own allocator takes
     * 2 MiB for each of its arenas, and has two for each processor.
     */
    public static final ByteBufAllocator ALLOCATOR = new PooledByteBufAllocator(
            /* preferDirect= */ true,
            /* nHeapArena= */ 0,
            /* nDirectArena= */ 1,
            /* pageSize= */ 8192,
            /* maxOrder= */ 9,
            /* smallCacheSize= */ 16,
            /* normalCacheSize= */ 0,
            /* useCacheForAllThreads= */ false);

    private static final int BUFFER_BYTES = 16 << 10;

    /** For a connection that has filled the small buffer. Each read costs two switches between threads. */
    private static final int BULK_BUFFER_BYTES = 256 << 10;

    private static final byte[] END = new byte[0];

    private final EventLoopGroup group =
            new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("bridge", true), LocalIoHandler.newFactory());
    private final LocalAddress address = new LocalAddress(NettyBridge.class);
    private final AtomicReference<Optional<Failure>> lastConnectError = new AtomicReference<>(Optional.empty());
    private final AtomicReference<Optional<ByteChannel>> opened = new AtomicReference<>(Optional.empty());
    private final Dial dial;
    private final Channel server;

    /** The close callbacks of the open connections. */
    final Set<Runnable> connections = ConcurrentHashMap.newKeySet();

    /**
     * Starts the bridge.
     *
     * @param first an open connection for the first client; empty to connect lazily
     * @param dial opens further connections
     */
    public NettyBridge(Optional<ByteChannel> first, Dial dial) {
        this.dial = dial;
        opened.set(first);
        server = new ServerBootstrap()
                .group(group)
                .channel(LocalServerChannel.class)
                .childHandler(new ChannelInitializer<LocalChannel>() {
                    @Override
                    protected void initChannel(LocalChannel channel) {
                        channel.pipeline().addLast(new Relay());
                    }
                })
                .bind(address)
                .syncUninterruptibly()
                .channel();
    }

    public EventLoopGroup group() {
        return group;
    }

    public LocalAddress address() {
        return address;
    }

    /** The error of the last connection attempt; empty if it succeeded. */
    public Optional<Failure> lastConnectError() {
        return Objects.requireNonNull(lastConnectError.get());
    }

    /** Closes the current connections after a grace period for in-flight requests. */
    public void closeConnectionsAfter(Duration grace) {
        List<Runnable> now = List.copyOf(connections);
        if (!now.isEmpty() && !group.isShuttingDown()) {
            var _ = group.schedule(() -> now.forEach(Runnable::run), grace.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    @Override
    public void close() {
        var _ = server.close();
        Objects.requireNonNull(opened.getAndSet(Optional.empty())).ifPresent(NettyBridge::end);
        var _ = group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    /** Opens a new connection. */
    ByteChannel open() throws Failure, InterruptedException {
        try {
            ByteChannel channel = dial.open();
            lastConnectError.set(Optional.empty());
            return channel;
        } catch (Failure e) {
            lastConnectError.set(Optional.of(e));
            throw e;
        }
    }

    static void end(ByteChannel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            // The connection is being discarded anyway.
        }
    }

    /** Relays one connection. */
    private final class Relay extends ChannelInboundHandlerAdapter {
        private final Runnable closer = this::leave;
        private final BlockingQueue<byte[]> outgoing = new LinkedBlockingQueue<>();
        private volatile Optional<ByteChannel> remote = Optional.empty();
        private volatile boolean closed;

        @Override
        public void channelActive(ChannelHandlerContext context) {
            boolean _ = connections.add(closer);
            PooledTask.start("bridge-in", () -> pumpInbound(context));
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            try {
                if (bytes.isReadable()) { // TLS also writes empty buffers, which would look like END
                    outgoing.add(ByteBufUtil.getBytes(bytes));
                }
            } finally {
                bytes.release();
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            boolean _ = connections.remove(closer);
            closed = true;
            outgoing.add(END);
            leave();
        }

        private void leave() {
            remote.ifPresent(NettyBridge::end);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            var _ = context.close();
        }

        private void pumpInbound(ChannelHandlerContext context) {
            try {
                Optional<ByteChannel> first = Objects.requireNonNull(opened.getAndSet(Optional.empty()));
                ByteChannel channel = first.isPresent() ? first.get() : open();
                remote = Optional.of(channel);
                if (closed) {
                    NettyBridge.end(channel);
                    return;
                }
                PooledTask.start("bridge-out", () -> pumpOutbound(context, channel));
                ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
                while (channel.read(buffer) >= 0) {
                    buffer.flip();
                    ChannelFuture passed = context.writeAndFlush(
                            ALLOCATOR.directBuffer(buffer.limit()).writeBytes(buffer.array(), 0, buffer.limit()));
                    if (!context.channel().isWritable()) {
                        passed.sync(); // backpressure for large transfers such as snapshots
                    }
                    buffer = buffer.limit() == buffer.capacity() && buffer.capacity() < BULK_BUFFER_BYTES
                            ? ByteBuffer.allocate(BULK_BUFFER_BYTES)
                            : buffer.clear();
                }
            } catch (Failure | IOException | RuntimeException e) {
                // The connection is closed; Netty notifies pending callers.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                leave();
                var _ = context.close();
            }
        }

        private void pumpOutbound(ChannelHandlerContext context, ByteChannel channel) {
            try {
                for (byte[] bytes = outgoing.take(); bytes.length > 0; bytes = outgoing.take()) {
                    ByteBuffer buffer = ByteBuffer.wrap(bytes);
                    while (buffer.hasRemaining()) {
                        channel.write(buffer);
                    }
                }
            } catch (IOException | RuntimeException e) {
                var _ = context.close();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
