package dev.rappel.modules.etcd.access.rpc;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.net.NettyBridge;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NegotiationType;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.netty.channel.ChannelOption;
import io.netty.channel.local.LocalAddress;
import io.netty.channel.local.LocalChannel;
import io.netty.handler.ssl.SslContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A thread-safe gRPC connection to one member, tunnelled through its host's SSH connection. It
 * reconnects on the next call after losing the connection.
 */
final class GrpcConnection implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GrpcConnection.class);

    /** How long in-flight calls may continue after the member sends GOAWAY. */
    private static final Duration GOAWAY_GRACE = Duration.ofMillis(20);

    private static final Duration RETRY_DELAY = Duration.ofMillis(50);

    /**
     * As large as the window of the SSH channel. Unless it is fixed, gRPC follows responses with pings to estimate the
     * bandwidth.
     */
    private static final int WINDOW_BYTES = 2 << 20;

    private static final int MAX_RESPONSE_SIZE = 64 << 20;
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    private final RpcFailureExplainer explainer;
    private final NettyBridge bridge;
    private final ManagedChannel bare;
    private final Optional<Login> login;
    private final AtomicBoolean disconnected;
    private volatile boolean answered;
    private volatile boolean retries = true;

    private GrpcConnection(
            RpcFailureExplainer explainer,
            NettyBridge bridge,
            ManagedChannel bare,
            AtomicBoolean disconnected,
            Optional<Login> login) {
        this.disconnected = disconnected;
        this.explainer = explainer;
        this.bridge = bridge;
        this.bare = bare;
        this.login = login;
    }

    /**
     * Connects to a member.
     *
     * @param login required only if authentication is enabled
     */
    static GrpcConnection open(HostAccess host, Endpoint endpoint, RpcFailureExplainer explainer, Optional<Login> login)
            throws Failure, InterruptedException {
        GrpcLogSilencer.silence();
        NettyBridge.Dial dial = () -> host.connect(endpoint.address(), endpoint.port(), EtcdClient.FIRST_CALL_TIMEOUT);
        // Build the SSL context before connecting, because the first build is slow.
        Optional<SslContext> tls = Optional.empty();
        if (endpoint.tls().isPresent()) {
            tls = Optional.of(endpoint.tls().get().forGrpc());
        }
        NettyBridge bridge;
        try {
            bridge = new NettyBridge(Optional.of(dial.open()), dial);
        } catch (Failure e) {
            throw explainer.unreachable("accept a connection", e);
        }
        boolean opened = false;
        try {
            NettyChannelBuilder builder = channelBuilder(bridge, endpoint.authority());
            if (tls.isPresent()) {
                builder.negotiationType(NegotiationType.TLS).sslContext(tls.get());
            } else {
                builder.negotiationType(NegotiationType.PLAINTEXT);
            }
            ManagedChannel bare = builder.build();
            AtomicBoolean disconnected = new AtomicBoolean();
            closeOnGoAway(bare, bridge, disconnected);
            GrpcConnection connection = new GrpcConnection(explainer, bridge, bare, disconnected, login);
            if (login.isPresent()) {
                var _ = login.get().session(connection);
            }
            opened = true;
            return connection;
        } finally {
            if (!opened) {
                bridge.close();
            }
        }
    }

    static NettyChannelBuilder channelBuilder(NettyBridge bridge, String authority) {
        return NettyChannelBuilder.forAddress(bridge.address())
                .channelType(LocalChannel.class, LocalAddress.class)
                .eventLoopGroup(bridge.group())
                .withOption(ChannelOption.ALLOCATOR, NettyBridge.ALLOCATOR)
                .flowControlWindow(WINDOW_BYTES)
                .directExecutor()
                .disableRetry()
                .overrideAuthority(authority)
                .maxInboundMessageSize(MAX_RESPONSE_SIZE);
    }

    /**
     * Closes the connection when a stopping member sends GOAWAY. grpc-java leaves closing to the
     * server, and grpc-go waits a second for the client (grpc-go issue 5358), which would delay the
     * member's shutdown.
     */
    private static void closeOnGoAway(ManagedChannel bare, NettyBridge bridge, AtomicBoolean disconnected) {
        ConnectivityState before = bare.getState(false);
        if (before != ConnectivityState.SHUTDOWN) {
            bare.notifyWhenStateChanged(before, () -> {
                if (before == ConnectivityState.READY) {
                    disconnected.set(true);
                    bridge.closeConnectionsAfter(GOAWAY_GRACE);
                }
                closeOnGoAway(bare, bridge, disconnected);
            });
        }
    }

    /** Makes a call with the token. etcd checks the token first, so a call that it rejects is safe to repeat. */
    private <A> A withToken(String action, Function<Channel, A> work) throws Failure, InterruptedException {
        if (login.isEmpty()) {
            return call(action, () -> work.apply(bare));
        }
        TokenCache.Session session = login.get().session(this);
        try {
            return call(action, () -> work.apply(channel(session)));
        } catch (Failure failure) {
            if (!login.get().tokens().discardAfter(failure, session)) {
                throw failure;
            }
        }
        TokenCache.Session renewed = login.get().session(this);
        return call(action, () -> work.apply(channel(renewed)));
    }

    private Channel channel(TokenCache.Session session) {
        Metadata headers = new Metadata();
        session.token().ifPresent(token -> headers.put(TOKEN, EtcdCredentials.reveal(token)));
        return ClientInterceptors.intercept(bare, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /** Returns the auth token, if there is one. */
    Optional<Value.Secret> token() {
        return login.flatMap(own -> own.tokens().token());
    }

    /**
     * Whether the connection is usable now. After a failure, gRPC fails calls during an increasing
     * backoff, even if the member has recovered.
     */
    boolean isReady() {
        ConnectivityState state = bare.getState(false);
        return state != ConnectivityState.TRANSIENT_FAILURE && state != ConnectivityState.SHUTDOWN;
    }

    /** Whether the original connection is still open. */
    boolean isOriginalConnection() {
        return bare.getState(false) == ConnectivityState.READY && !disconnected.get();
    }

    void awaitConnection(Duration timeout) throws InterruptedException {
        for (ConnectivityState state : List.of(ConnectivityState.IDLE, ConnectivityState.CONNECTING)) {
            if (bare.getState(true) == state) {
                CountDownLatch left = new CountDownLatch(1);
                bare.notifyWhenStateChanged(state, left::countDown);
                boolean _ = left.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
            }
        }
    }

    /** Whether the member has answered a call yet. */
    boolean answered() {
        return answered;
    }

    /** Resets the reconnect backoff, so that the next call tries to connect immediately. */
    void resetBackoff() {
        bare.resetConnectBackoff();
    }

    void disableRetries() {
        retries = false;
    }

    /**
     * Returns the bridge between Netty and the SSH tunnel, so that other protocols served at the same address can
     * share it.
     */
    NettyBridge bridge() {
        return bridge;
    }

    /**
     * Makes a call through a jetcd stub.
     *
     * @param action the action for error messages, to follow {@code did not}, such as {@code report
     *     its status}
     * @param stub creates the stub for a channel
     * @param work the call
     */
    <S extends AbstractStub<S>, A> A invoke(
            String action, Function<Channel, S> stub, Duration deadline, Function<S, A> work)
            throws Failure, InterruptedException {
        return withToken(action, channel -> work.apply(withDeadline(stub.apply(channel), deadline)));
    }

    /** Like {@code ask}, but without the auth token. */
    <S extends AbstractStub<S>, A> A askAnonymously(
            String action, Function<Channel, S> stub, Duration deadline, Function<S, A> work)
            throws Failure, InterruptedException {
        return call(action, () -> work.apply(withDeadline(stub.apply(bare), deadline)));
    }

    /** Makes a call for which jetcd has no stub. */
    <Q, A> A invoke(String action, MethodDescriptor<Q, A> method, Duration deadline, Q request)
            throws Failure, InterruptedException {
        return withToken(
                action,
                channel -> ClientCalls.blockingUnaryCall(
                        channel,
                        method,
                        CallOptions.DEFAULT.withDeadlineAfter(deadline.toNanos(), TimeUnit.NANOSECONDS),
                        request));
    }

    /** Runs a gRPC operation and converts its errors to failures. */
    <A> A call(String action, Supplier<A> work) throws Failure, InterruptedException {
        long began = System.nanoTime();
        try {
            A answer = work.get();
            answered = true;
            return answer;
        } catch (StatusRuntimeException e) {
            if (retries && isUnsent(e) && !Thread.currentThread().isInterrupted()) {
                return retryUnsent(action, work);
            }
            if (Thread.interrupted()) {
                throw new InterruptedException(action);
            }
            throw explainer.of(action, e, bridge.lastConnectError());
        } finally {
            long ms = (System.nanoTime() - began) / 1_000_000;
            LOG.debug("{}: {} ms: {}", explainer.member(), ms, action);
        }
    }

    /**
     * Whether the connection closed during the TLS handshake, as can happen on a busy machine. The
     * request was not sent, so any call is safe to retry.
     */
    private static boolean isUnsent(StatusRuntimeException e) {
        String description = e.getStatus().getDescription();
        return e.getStatus().getCode() == Status.Code.UNAVAILABLE
                && description != null
                && description.startsWith("Connection closed while performing TLS negotiation");
    }

    private <A> A retryUnsent(String action, Supplier<A> work) throws Failure, InterruptedException {
        Countdown countdown = Countdown.realTime(EtcdClient.CALL_TIMEOUT);
        while (true) {
            resetBackoff();
            // Until it reconnects, the channel keeps reporting the previous connection's error.
            Thread.sleep(RETRY_DELAY);
            try {
                return work.get();
            } catch (StatusRuntimeException e) {
                if (Thread.interrupted()) {
                    throw new InterruptedException(action);
                }
                if (!isUnsent(e) || countdown.isOver()) {
                    throw explainer.of(action, e, bridge.lastConnectError());
                }
            }
        }
    }

    private static <S extends AbstractStub<S>> S withDeadline(S stub, Duration deadline) {
        return stub.withDeadlineAfter(deadline.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void close() {
        bare.shutdownNow();
        bridge.close();
    }
}
