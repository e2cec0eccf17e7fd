package dev.rappel.lab.load;

import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** One watch on one member, read by a single thread. */
final class WatchStream implements AutoCloseable {
    private sealed interface Item {
        record Response(WatchResponse response) implements Item {}

        record End(Status status) implements Item {}
    }

    private final ClientCall<WatchRequest, WatchResponse> call;
    private final BlockingQueue<Item> items = new LinkedBlockingQueue<>();

    private WatchStream(Channel channel) {
        // A watch that catches up gets up to 1,000 revisions in one response.
        this.call = channel.newCall(
                WatchGrpc.getWatchMethod(), CallOptions.DEFAULT.withMaxInboundMessageSize(Integer.MAX_VALUE));
    }

    /**
     * Creates a watch and waits until the member has accepted it.
     *
     * @throws io.grpc.StatusRuntimeException if it does not
     */
    static WatchStream open(Channel channel, WatchCreateRequest request, Duration deadline) {
        WatchStream stream = new WatchStream(channel);
        boolean created = false;
        try {
            stream.create(request, deadline);
            created = true;
            return stream;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Status.CANCELLED.withCause(e).asRuntimeException();
        } finally {
            if (!created) {
                stream.close();
            }
        }
    }

    private void create(WatchCreateRequest request, Duration deadline) throws InterruptedException {
        ClientCalls.asyncBidiStreamingCall(call, new Receiver())
                .onNext(WatchRequest.newBuilder().setCreateRequest(request).build());
        WatchResponse response = next(deadline).orElseThrow(Status.DEADLINE_EXCEEDED::asRuntimeException);
        if (response.getCanceled()) {
            // etcd refuses a watch with an expired token in this way, in words that differ between versions.
            throw Status.UNAUTHENTICATED
                    .withDescription(response.getCancelReason())
                    .asRuntimeException();
        }
    }

    /**
     * Returns the next response, or empty if none arrives in time.
     *
     * @throws io.grpc.StatusRuntimeException if the stream has ended
     */
    Optional<WatchResponse> next(Duration timeout) throws InterruptedException {
        Item item = items.poll(timeout.toNanos(), TimeUnit.NANOSECONDS);
        if (item == null) {
            return Optional.empty();
        }
        return switch (item) {
            case Item.Response(WatchResponse response) -> Optional.of(response);
            case Item.End(Status status) -> throw status.asRuntimeException();
        };
    }

    @Override
    public void close() {
        call.cancel("the watch was closed", null);
    }

    private final class Receiver implements StreamObserver<WatchResponse> {
        @Override
        public void onNext(WatchResponse response) {
            items.add(new Item.Response(response));
        }

        @Override
        public void onError(Throwable thrown) {
            items.add(new Item.End(Status.fromThrowable(thrown)));
        }

        @Override
        public void onCompleted() {
            items.add(new Item.End(Status.UNAVAILABLE));
        }
    }
}
