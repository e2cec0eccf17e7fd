package dev.rappel.modules.etcd.access.rpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnsafeByteOperations;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.SnapshotRequest;
import io.etcd.jetcd.api.SnapshotResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * Receives a snapshot. etcd sends it in messages of 32 KiB, and a blocking stub would allocate each of them and switch
 * threads twice for it. This collects them in a few reused direct buffers, which native code can hash and write without
 * another copy.
 */
final class SnapshotStream extends ClientCall.Listener<SnapshotResponse> {
    private static final int MESSAGE_BYTES = 32 << 10;
    private static final int MESSAGES_PER_BATCH = 8;
    private static final int BATCHES_AHEAD = 4;

    /** @param end present in the last one */
    private record Batch(ByteBuffer bytes, Optional<Status> end) {}

    /** Bounded by the messages that are requested. */
    private final BlockingQueue<Batch> batches = new LinkedBlockingQueue<>();

    private final Queue<ByteBuffer> freeBuffers = new ConcurrentLinkedQueue<>();
    private ByteBuffer received = emptyBuffer();
    private long messages;

    private SnapshotStream() {}

    /** Writes the snapshot on the calling thread, and returns its size. Fails as a blocking stub does. */
    static long copy(Channel channel, CallOptions options, SnapshotSink to) {
        var method = MaintenanceGrpc.getSnapshotMethod();
        ClientCall<SnapshotRequest, SnapshotResponse> call = channel.newCall(
                method.toBuilder()
                        .setResponseMarshaller(new AliasingMarshaller())
                        .build(),
                options);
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

    private long drain(ClientCall<?, ?> call, SnapshotSink to) throws IOException, InterruptedException {
        long size = 0;
        while (true) {
            Batch batch = batches.take();
            if (batch.end().filter(status -> !status.isOk()).isPresent()) {
                throw batch.end().get().asRuntimeException();
            }
            size += batch.bytes().remaining();
            to.write(batch.bytes());
            if (batch.end().isPresent()) {
                return size;
            }
            freeBuffers.add(batch.bytes().clear());
            call.request(MESSAGES_PER_BATCH);
        }
    }

    @Override
    public void onMessage(SnapshotResponse message) {
        ByteString blob = message.getBlob();
        if (blob.size() > received.remaining()) {
            received = ByteBuffer.allocateDirect(2 * received.capacity() + blob.size())
                    .put(received.flip());
        }
        blob.copyTo(received);
        if (++messages % MESSAGES_PER_BATCH == 0) {
            ByteBuffer full = received;
            received = emptyBuffer();
            batches.add(new Batch(full.flip(), Optional.empty()));
        }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        batches.add(new Batch(received.flip(), Optional.of(status)));
    }

    private ByteBuffer emptyBuffer() {
        return Objects.requireNonNullElseGet(
                freeBuffers.poll(), () -> ByteBuffer.allocateDirect(MESSAGES_PER_BATCH * MESSAGE_BYTES));
    }

    /** Parses messages that are valid only until the next one is parsed, which gRPC does after {@link #onMessage}. */
    private static final class AliasingMarshaller implements MethodDescriptor.Marshaller<SnapshotResponse> {
        private byte[] buffer = new byte[2 * MESSAGE_BYTES];

        @Override
        public InputStream stream(SnapshotResponse message) {
            return message.toByteString().newInput();
        }

        @Override
        public SnapshotResponse parse(InputStream message) {
            try {
                int length = message.readNBytes(buffer, 0, buffer.length);
                while (length == buffer.length) {
                    buffer = Arrays.copyOf(buffer, 2 * length);
                    length += message.readNBytes(buffer, length, length);
                }
                CodedInputStream input =
                        UnsafeByteOperations.unsafeWrap(buffer, 0, length).newCodedInput();
                input.enableAliasing(true);
                return SnapshotResponse.parseFrom(input);
            } catch (IOException e) {
                throw Status.INTERNAL
                        .withDescription("invalid snapshot message")
                        .withCause(e)
                        .asRuntimeException();
            }
        }
    }
}
