package dev.rappel.modules.etcd.rpc;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.SnapshotRequest;
import io.etcd.jetcd.api.SnapshotResponse;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * Receives a snapshot. etcd sends it in messages of 32 KiB, and a blocking stub would switch threads twice for each of
 * them. This passes them on in batches, and keeps a few batches requested so that the member need not wait.
 */
final class SnapshotStream extends ClientCall.Listener<SnapshotResponse> {
    private static final int MESSAGES_PER_BATCH = 16;
    private static final int BATCHES_AHEAD = 6;

    /** @param end present in the last one */
    private record Batch(List<ByteString> blobs, Optional<Status> end) {}

    /** Bounded by the messages that are requested. */
    private final BlockingQueue<Batch> batches = new LinkedBlockingQueue<>();

    private List<ByteString> received = new ArrayList<>();

    private SnapshotStream() {}

    /** Writes the snapshot on the calling thread, and returns its size. Fails as a blocking stub does. */
    static long copy(ClientCall<SnapshotRequest, SnapshotResponse> call, OutputStream to) {
        SnapshotStream stream = new SnapshotStream();
        call.start(stream, new Metadata());
        try {
            call.request(MESSAGES_PER_BATCH * BATCHES_AHEAD);
            call.sendMessage(SnapshotRequest.getDefaultInstance());
            call.halfClose();
            return stream.drain(call, to);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Status.CANCELLED.withCause(e).asRuntimeException();
        } finally {
            // Otherwise the member would keep its read transaction open.
            call.cancel("the receiver has ended", null);
        }
    }

    private long drain(ClientCall<?, ?> call, OutputStream to) throws IOException, InterruptedException {
        long size = 0;
        while (true) {
            Batch batch = batches.take();
            if (batch.end().filter(status -> !status.isOk()).isPresent()) {
                throw batch.end().get().asRuntimeException();
            }
            for (ByteString blob : batch.blobs()) {
                blob.writeTo(to);
                size += blob.size();
            }
            if (batch.end().isPresent()) {
                return size;
            }
            call.request(MESSAGES_PER_BATCH);
        }
    }

    @Override
    public void onMessage(SnapshotResponse message) {
        received.add(message.getBlob());
        if (received.size() == MESSAGES_PER_BATCH) {
            batches.add(new Batch(received, Optional.empty()));
            received = new ArrayList<>();
        }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        batches.add(new Batch(received, Optional.of(status)));
    }
}
