package dev.rappel.modules.etcd.access.database;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import java.io.EOFException;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Reads a few pages of a member's database on its host, whether or not etcd is running. */
public final class HostDatabase {
    /** Reading is retried, because a running member may reuse a database page between two reads. */
    private static final int MAX_ATTEMPTS = 10;

    private static final String SIZE = "[ ! -r \"$1\" ] || stat -L -c %s -- \"$1\"";

    private HostDatabase() {}

    /** Extracts a value from a database file. */
    @FunctionalInterface
    public interface Decoder<T> {
        T read(BackendSummary.Source source, long length) throws IOException;
    }

    /**
     * Returns the decoded value; empty if the database is missing, damaged, or closed to the user.
     *
     * @throws Failure if a query has no answer
     */
    public static <T> Optional<T> read(HostAccess host, String path, Decoder<T> decoder)
            throws Failure, InterruptedException {
        OptionalLong length = length(host, path);
        return length.isEmpty() ? Optional.empty() : read(host, path, length.getAsLong(), decoder);
    }

    private static OptionalLong length(HostAccess host, String path) throws Failure, InterruptedException {
        String size =
                SafetyQuery.of("the database " + path, SIZE, path).output(host).strip();
        return size.isEmpty() ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(size));
    }

    /** Like {@link #read(HostAccess, String, Decoder)}, for a file whose length is known. */
    public static <T> Optional<T> read(HostAccess host, String path, long length, Decoder<T> decoder)
            throws Failure, InterruptedException {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Map<List<Long>, byte[]> cache = new HashMap<>();
            RootPages roots = attempt == 0 ? RootPages.NONE : RootPages.read(host, path);
            // The file grows before a meta page refers to its new end, so the length is read after those pages.
            long current = attempt == 0 ? length : length(host, path).orElse(0);
            try {
                return Optional.of(decoder.read(
                        (offset, count) -> {
                            List<Long> range = List.of(offset, (long) count);
                            byte[] bytes = roots.find(offset, count).orElse(cache.get(range));
                            if (bytes == null) {
                                bytes = readRange(host, path, offset, count);
                                cache.put(range, bytes);
                            }
                            return bytes;
                        },
                        current));
            } catch (IOException e) {
                HostFileStream.rethrowCause(e);
            }
        }
        return Optional.empty();
    }

    private static byte[] readRange(HostAccess host, String path, long offset, int count) throws IOException {
        try {
            byte[] bytes = HostFileStream.read(host, path, offset, count);
            if (bytes.length < count) {
                throw new EOFException(path);
            }
            return Arrays.copyOf(bytes, count);
        } catch (Failure | InterruptedException e) {
            throw new IOException(e);
        }
    }
}
