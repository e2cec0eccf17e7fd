package net.schmizz.sshj.transport;

import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;

/**
 * Shadows SSHJ's class of the same name, which allocates a 256 KB buffer per connection: 128 MB for
 * 500 hosts. The decoder accepts partial packets, so a small buffer is enough.
 *
 * <p>SSHJ has no extension point for this. Without this class everything still works, with
 * more memory.
 */
public final class Reader extends Thread {
    private static final int BUFFER_SIZE = 16 << 10;

    /** A connection that has received this much, as for a snapshot, gets a buffer that saves system calls. */
    private static final long BULK_THRESHOLD = 8 << 20;

    private static final int BULK_BUFFER_SIZE = 128 << 10;

    private final TransportImpl transport;

    /**
     * @param transport receives the packets and the end of the connection
     */
    public Reader(TransportImpl transport) {
        super("sshj-Reader");
        this.transport = transport;
        setDaemon(true);
    }

    @Override
    public void run() {
        try {
            read(transport.getConnInfo().in, transport.getDecoder());
        } catch (IOException | RuntimeException e) {
            if (!isInterrupted()) { // else somebody has ended the connection
                transport.die(e);
            }
        }
    }

    private void read(InputStream in, Decoder decoder) throws IOException {
        byte[] buffer = new byte[BUFFER_SIZE];
        byte[] piece = new byte[BUFFER_SIZE];
        long total = 0;
        int needed = 1;
        while (!isInterrupted()) {
            int count;
            try {
                count = in.read(buffer);
            } catch (SocketTimeoutException quiet) {
                continue;
            }
            if (count < 0) {
                throw new TransportException("the other side has closed the connection");
            }
            // The decoder takes no more than it has asked for, and only from the start of an array.
            for (int offset = 0; offset < count && !isInterrupted(); ) {
                int length = Math.min(Math.min(needed, piece.length), count - offset);
                System.arraycopy(buffer, offset, piece, 0, length);
                needed = decoder.received(piece, length);
                offset += length;
            }
            total += count;
            if (total > BULK_THRESHOLD && buffer.length < BULK_BUFFER_SIZE) {
                buffer = new byte[BULK_BUFFER_SIZE];
            }
        }
    }
}
