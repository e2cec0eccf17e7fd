package dev.rappel.lab.load;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NegotiationType;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.netty.channel.ChannelOption;
import io.netty.handler.ssl.SslContext;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A channel to a single member, for requests that must reach that member. Every call has a deadline
 * and throws {@link StatusRuntimeException} on failure.
 */
final class EndpointChannel implements AutoCloseable {
    private static final int ETCD_PORT = 2379;
    private static final int CONNECT_MILLIS = 2_000;
    private static final int MAX_RESPONSE_BYTES = 64 << 20;

    private final URI endpoint;
    private final ManagedChannel channel;
    private final AuthSession session;

    EndpointChannel(URI endpoint, Optional<SslContext> tls, Optional<EtcdLogin> login) {
        this.endpoint = endpoint;
        this.channel = channel("dns:///" + address(endpoint), tls).build();
        this.session = new AuthSession(channel, login);
    }

    /** Returns {@code host:port} for use in a gRPC target. */
    static String address(URI endpoint) {
        return endpoint.getHost() + ":" + (endpoint.getPort() < 0 ? ETCD_PORT : endpoint.getPort());
    }

    /** Returns a builder with the settings that all channels share. */
    static NettyChannelBuilder channel(String target, Optional<SslContext> tls) {
        NettyChannelBuilder builder = NettyChannelBuilder.forTarget(target)
                .maxInboundMessageSize(MAX_RESPONSE_BYTES)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS);
        tls.ifPresentOrElse(
                context -> builder.negotiationType(NegotiationType.TLS).sslContext(context),
                () -> builder.negotiationType(NegotiationType.PLAINTEXT));
        return builder;
    }

    URI endpoint() {
        return endpoint;
    }

    EndpointStatus status(Duration deadline) {
        StatusResponse response = session.callBlocking(
                deadline,
                authenticated -> MaintenanceGrpc.newBlockingStub(authenticated)
                        .withDeadlineAfter(deadline.toNanos(), TimeUnit.NANOSECONDS)
                        .status(StatusRequest.getDefaultInstance()));
        return new EndpointStatus(
                response.getHeader().getMemberId(),
                response.getLeader(),
                response.getRaftTerm(),
                response.getVersion(),
                response.getHeader().getRevision());
    }

    /** Performs a linearizable read from {@code from} (inclusive) to {@code to} (exclusive). */
    RangeResponse range(ByteString from, ByteString to, Duration deadline) {
        return session.callBlocking(
                deadline,
                authenticated -> KVGrpc.newBlockingStub(authenticated)
                        .withDeadlineAfter(deadline.toNanos(), TimeUnit.NANOSECONDS)
                        .range(RangeRequest.newBuilder()
                                .setKey(from)
                                .setRangeEnd(to)
                                .build()));
    }

    void delete(ByteString from, ByteString to, Duration deadline) {
        var _ = session.callBlocking(
                deadline,
                authenticated -> KVGrpc.newBlockingStub(authenticated)
                        .withDeadlineAfter(deadline.toNanos(), TimeUnit.NANOSECONDS)
                        .deleteRange(DeleteRangeRequest.newBuilder()
                                .setKey(from)
                                .setRangeEnd(to)
                                .build()));
    }

    /** Sends one request and returns the only response. The method may be a streaming one. */
    <Q, A> A call(MethodDescriptor<Q, A> method, Q request, Duration deadline) {
        return session.callBlocking(
                deadline,
                authenticated -> ClientCalls.blockingUnaryCall(
                        authenticated,
                        method,
                        CallOptions.DEFAULT.withDeadlineAfter(deadline.toNanos(), TimeUnit.NANOSECONDS),
                        request));
    }

    /** Creates a watch. The deadline applies only to its creation. */
    WatchStream watch(WatchCreateRequest request, Duration deadline) {
        return session.callBlocking(deadline, authenticated -> WatchStream.open(authenticated, request, deadline));
    }

    /** Resets gRPC's reconnect backoff, so that an unavailable member is retried immediately. */
    void resetBackoff() {
        channel.resetConnectBackoff();
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
