package dev.rappel.engine.download;

import dev.rappel.engine.text.QuantityText;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Writes a download to a file and tracks its size and when data last arrived. The HTTP client's threads update this
 * state while another thread polls it.
 */
final class OngoingDownload implements AutoCloseable {
    private final long maxBytes;
    private final FileChannel file;
    private final AtomicLong received = new AtomicLong();
    private final AtomicLong lastNanos = new AtomicLong(System.nanoTime());
    private final AtomicLong expected = new AtomicLong(-1);
    private volatile boolean begun;

    OngoingDownload(Path path, long maxBytes) throws IOException {
        this.maxBytes = maxBytes;
        this.file = FileChannel.open(
                path, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);
    }

    /** Thrown when the download cannot be written to disk. */
    static final class NotWritten extends RuntimeException {
        private static final long serialVersionUID = 1L;
        final IOException error;

        NotWritten(IOException error) {
            super(error);
            this.error = error;
        }
    }

    /** Thrown when the response exceeds the size limit. */
    static final class TooLong extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    HttpResponse.BodySubscriber<Void> handler(HttpResponse.ResponseInfo info) {
        lastNanos.set(System.nanoTime());
        begun = true;
        if (info.statusCode() != 200) {
            return HttpResponse.BodySubscribers.discarding();
        }
        expected.set(info.headers().firstValueAsLong("Content-Length").orElse(-1));
        return HttpResponse.BodySubscribers.ofByteArrayConsumer(bytes -> bytes.ifPresent(this::add));
    }

    private void add(byte[] bytes) {
        if (received.addAndGet(bytes.length) > maxBytes) {
            throw new TooLong();
        }
        try {
            ByteBuffer rest = ByteBuffer.wrap(bytes);
            while (rest.hasRemaining()) {
                file.write(rest);
            }
        } catch (IOException e) {
            throw new NotWritten(e);
        }
        lastNanos.set(System.nanoTime());
    }

    boolean hasBegun() {
        return begun;
    }

    Duration idleTime() {
        return Duration.ofNanos(System.nanoTime() - lastNanos.get());
    }

    String progress() {
        long all = expected.get();
        return all < 0
                ? QuantityText.size(received.get())
                : QuantityText.size(received.get()) + " of " + QuantityText.size(all);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
