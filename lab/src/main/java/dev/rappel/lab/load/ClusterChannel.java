package dev.rappel.lab.load;

import static java.util.stream.Collectors.joining;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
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
    private final Duration deadline;

    ClusterChannel(List<URI> endpoints, Optional<SslContext> tls, Duration deadline) {
        this.deadline = deadline;
        // This scheme selects jetcd's resolver, which accepts multiple addresses.
        String target = endpoints.stream().map(EndpointChannel::address).collect(joining(",", "ip:///", ""));
        this.channel = EndpointChannel.channel(target, tls)
                .defaultLoadBalancingPolicy("round_robin")
                .keepAliveTime(KEEP_ALIVE_TIME.toSeconds(), TimeUnit.SECONDS)
                .keepAliveTimeout(KEEP_ALIVE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .directExecutor()
                .build();
    }

    CompletableFuture<PutResponse> put(String key, byte[] value) {
        PutRequest request = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFrom(value))
                .build();
        Answer<PutResponse> response = new Answer<>();
        stub().put(request, response);
        return response.future;
    }

    /** Performs a linearizable read of one key. */
    CompletableFuture<RangeResponse> get(String key) {
        RangeRequest request =
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
        Answer<RangeResponse> response = new Answer<>();
        stub().range(request, response);
        return response.future;
    }

    private KVGrpc.KVStub stub() {
        return KVGrpc.newStub(channel).withDeadlineAfter(deadline.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }

    private static final class Answer<A> implements StreamObserver<A> {
        final CompletableFuture<A> future = new CompletableFuture<>();

        @Override
        public void onNext(A response) {
            boolean _ = future.complete(response);
        }

        @Override
        public void onError(Throwable thrown) {
            boolean _ = future.completeExceptionally(thrown);
        }

        @Override
        public void onCompleted() {
            // A unary call is already complete after onNext.
        }
    }
}
