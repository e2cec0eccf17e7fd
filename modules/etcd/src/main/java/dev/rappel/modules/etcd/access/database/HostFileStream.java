package dev.rappel.modules.etcd.access.database;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Base64;

/**
 * Reads a file of a host in growing pieces, with read-only queries. A missing file is empty. If a query has no answer,
 * the {@link IOException} has that failure as its cause.
 */
public final class HostFileStream extends InputStream {
    private static final int BLOCK = 512;
    private static final int FIRST_PIECE = 64 << 10;

    /** In Base64, this stays below the limit of a script's output. */
    private static final int MAX_PIECE = 8 << 20;

    private final HostAccess host;
    private final String path;
    private ByteBuffer piece = ByteBuffer.allocate(0);
    private long offset;
    private boolean isLastPiece;

    public HostFileStream(HostAccess host, String path) {
        this.host = host;
        this.path = path;
    }

    /** Returns up to so many bytes, rounded up to whole blocks, from an offset that is a multiple of 512. */
    public static byte[] read(HostAccess host, String path, long offset, int count)
            throws Failure, InterruptedException {
        return Base64.getMimeDecoder()
                .decode(SafetyQuery.of(
                                "the file " + path,
                                ScriptFactory.text(HostFileStream.class, "blocks.sh"),
                                path,
                                Long.toString(offset / BLOCK),
                                Integer.toString(Math.ceilDiv(count, BLOCK)))
                        .output(host));
    }

    /** Returns only if the exception is about the content, and not about a query. */
    public static void rethrowCause(IOException e) throws Failure, InterruptedException {
        if (e.getCause() instanceof Failure failure) {
            throw failure;
        } else if (e.getCause() instanceof InterruptedException interrupted) {
            throw interrupted;
        }
    }

    @Override
    public int read() throws IOException {
        return hasMore() ? Byte.toUnsignedInt(piece.get()) : -1;
    }

    @Override
    public int read(byte[] target, int start, int length) throws IOException {
        if (length > 0 && !hasMore()) {
            return -1;
        }
        int count = Math.min(length, piece.remaining());
        piece.get(target, start, count);
        return count;
    }

    private boolean hasMore() throws IOException {
        if (!piece.hasRemaining() && !isLastPiece) {
            int size = Math.clamp(piece.capacity() * 4L, FIRST_PIECE, MAX_PIECE);
            try {
                piece = ByteBuffer.wrap(read(host, path, offset, size));
            } catch (Failure | InterruptedException e) {
                throw new IOException(e);
            }
            offset += size;
            isLastPiece = piece.capacity() < size;
        }
        return piece.hasRemaining();
    }
}
