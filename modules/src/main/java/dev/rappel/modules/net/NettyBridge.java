package dev.rappel.modules.net;

import dev.rappel.engine.text.Failure;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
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
 * Carries bytes between Netty, which wants a channel of its own kind, and a connection through a
 * host. All of it stays in this process's memory: there is no port and no file that another user of
 * the machine could reach.
 */
public final class NettyBridge implements AutoCloseable {
    /** Opens a connection through the host. */
    @FunctionalInterface
    public interface Dial {
        ByteChannel open() throws Failure, InterruptedException;
    }

    private static final int LOAD = 64 << 10;
    private static final byte[] END = new byte[0];

    private final EventLoopGroup group =
            new MultiThreadIoEventLoopGroup(
                    1, new DefaultThreadFactory("bridge", true), LocalIoHandler.newFactory());
    private final LocalAddress address = new LocalAddress(NettyBridge.class);
    private final AtomicReference<Optional<Failure>> trouble =
            new AtomicReference<>(Optional.empty());
    private final AtomicReference<Optional<ByteChannel>> opened =
            new AtomicReference<>(Optional.empty());
    private final Dial dial;
    private final Channel server;

    /** For each open connection, the action that closes it. */
    final Set<Runnable> connections = ConcurrentHashMap.newKeySet();

    /**
     * @param first an open connection, for whoever comes first; empty to open none before it is
     *     used
     * @param dial makes more when that one has ended
     */
    public NettyBridge(Optional<ByteChannel> first, Dial dial) {
        this.dial = dial;
        opened.set(first);
        server =
                new ServerBootstrap()
                        .group(group)
                        .channel(LocalServerChannel.class)
                        .childHandler(
                                new ChannelInitializer<LocalChannel>() {
                                    @Override
                                    protected void initChannel(LocalChannel channel) {
                                        channel.pipeline().addLast(new Crossing());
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

    /** The reason why the last connection could not be made; empty once one could. */
    public Optional<Failure> trouble() {
        return Objects.requireNonNull(trouble.get());
    }

    /** Ends the connections that there are now, after what is under way had time to end. */
    public void leave(Duration grace) {
        List<Runnable> now = List.copyOf(connections);
        if (!now.isEmpty() && !group.isShuttingDown()) {
            var _ =
                    group.schedule(
                            () -> now.forEach(Runnable::run),
                            grace.toNanos(),
                            TimeUnit.NANOSECONDS);
        }
    }

    @Override
    public void close() {
        var _ = server.close();
        Objects.requireNonNull(opened.getAndSet(Optional.empty())).ifPresent(NettyBridge::end);
        var _ = group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    /** Returns the initial connection if it is still unused, or else opens a new one. */
    ByteChannel open() throws Failure, InterruptedException {
        Optional<ByteChannel> waiting = Objects.requireNonNull(opened.getAndSet(Optional.empty()));
        try {
            ByteChannel channel = waiting.isPresent() ? waiting.get() : dial.open();
            trouble.set(Optional.empty());
            return channel;
        } catch (Failure e) {
            trouble.set(Optional.of(e));
            throw e;
        }
    }

    static void end(ByteChannel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            // It is given up anyway.
        }
    }

    /** One connection. */
    private final class Crossing extends ChannelInboundHandlerAdapter {
        private final Runnable closer = this::leave;
        private final BlockingQueue<byte[]> outgoing = new LinkedBlockingQueue<>();
        private volatile Optional<ByteChannel> far = Optional.empty();
        private volatile boolean over;

        @Override
        public void channelActive(ChannelHandlerContext context) {
            boolean _ = connections.add(closer);
            Thread.ofVirtual().name("bridge-in").start(() -> inward(context));
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            try {
                if (bytes.isReadable()) { // TLS writes empty ones too, which would look like END
                    outgoing.add(ByteBufUtil.getBytes(bytes));
                }
            } finally {
                bytes.release();
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            boolean _ = connections.remove(closer);
            over = true;
            outgoing.add(END);
            leave();
        }

        private void leave() {
            far.ifPresent(NettyBridge::end);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            var _ = context.close();
        }

        private void inward(ChannelHandlerContext context) {
            try {
                ByteChannel channel = open();
                far = Optional.of(channel);
                if (over) {
                    NettyBridge.end(channel);
                    return;
                }
                Thread.ofVirtual().name("bridge-out").start(() -> outward(context, channel));
                ByteBuffer load = ByteBuffer.allocate(LOAD);
                while (channel.read(load) >= 0) {
                    load.flip();
                    ChannelFuture passed = context.writeAndFlush(Unpooled.copiedBuffer(load));
                    if (!context.channel().isWritable()) {
                        passed.sync(); // much is under way already, as with a snapshot
                    }
                    load.clear();
                }
            } catch (Failure | IOException | RuntimeException e) {
                // The connection is over; who waits for an answer is told by Netty.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                leave();
                var _ = context.close();
            }
        }

        private void outward(ChannelHandlerContext context, ByteChannel channel) {
            try {
                for (byte[] bytes = outgoing.take(); bytes.length > 0; bytes = outgoing.take()) {
                    ByteBuffer load = ByteBuffer.wrap(bytes);
                    while (load.hasRemaining()) {
                        channel.write(load);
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
