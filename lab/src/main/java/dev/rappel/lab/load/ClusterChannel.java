package dev.rappel.lab.load;

import static java.util.stream.Collectors.joining;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.netty.handler.ssl.SslContext;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * One gRPC channel to all endpoints, configured like jetcd's client: calls go round-robin to the
 * connected members. jetcd's own API passes each response through three thread pools and uses a
 * fifth more CPU, which on a small machine starves the cluster under test. Here the I/O thread
 * handles each response directly.
 *
 * <p>Every call has a deadline, and fails immediately if no member is reachable. A call that was
 * never sent because its member was shutting down is transparently retried on another by gRPC, as
 * in etcd's own client.
 */
final class ClusterChannel implements AutoCloseable {
    private static final Duration KEEP_ALIVE_TIME = Duration.ofSeconds(30);
    private static final Duration KEEP_ALIVE_TIMEOUT = Duration.ofSeconds(10);

    private final ManagedChannel channel;
    private final AuthSession session;
    private final Duration deadline;

    ClusterChannel(List<URI> endpoints, Optional<SslContext> tls, Optional<EtcdLogin> login, Duration deadline) {
        this.deadline = deadline;
        // This scheme selects jetcd's resolver, which accepts multiple addresses.
        String target = endpoints.stream().map(EndpointChannel::address).collect(joining(",", "ip:///", ""));
        this.channel = EndpointChannel.channel(target, tls)
                .defaultLoadBalancingPolicy("round_robin")
                .keepAliveTime(KEEP_ALIVE_TIME.toSeconds(), TimeUnit.SECONDS)
                .keepAliveTimeout(KEEP_ALIVE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .directExecutor()
                .build();
        this.session = new AuthSession(channel, login);
    }

    CompletableFuture<PutResponse> put(String key, byte[] value) {
        PutRequest request = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFrom(value))
                .build();
        return session.call(deadline, authenticated -> {
            UnaryResponse<PutResponse> response = new UnaryResponse<>();
            stub(authenticated).put(request, response);
            return response.future();
        });
    }

    /** Performs a linearizable read of one key. */
    CompletableFuture<RangeResponse> get(String key) {
        RangeRequest request =
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
        return session.call(deadline, authenticated -> {
            UnaryResponse<RangeResponse> response = new UnaryResponse<>();
            stub(authenticated).range(request, response);
            return response.future();
        });
    }

    private KVGrpc.KVStub stub(Channel authenticated) {
        return KVGrpc.newStub(authenticated).withDeadlineAfter(deadline.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
