package dev.rappel.lab.load;

import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;

/** Completes a future with the response to a unary call. */
final class UnaryResponse<A> implements StreamObserver<A> {
    private final CompletableFuture<A> future = new CompletableFuture<>();

    CompletableFuture<A> future() {
        return future;
    }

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
