package net.schmizz.sshj.transport;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;

/**
 * Shadows SSHJ's class of the same name, which allocates a 256 KB buffer per connection: 128 MB for
 * 500 hosts. The decoder accepts partial packets, so a small buffer is enough.
 *
 * <p>SSHJ 0.40 has no extension point for this. Without this class everything still works, with
 * more memory.
 */
public final class Reader extends Thread {
    private static final int BUFFER_SIZE = 16 << 10;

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
            // The decoder wants a packet's first bytes before it can say how many there are.
            InputStream in = new BufferedInputStream(transport.getConnInfo().in, BUFFER_SIZE);
            read(in, transport.getDecoder());
        } catch (IOException | RuntimeException e) {
            if (!isInterrupted()) { // else somebody has ended the connection
                transport.die(e);
            }
        }
    }

    private void read(InputStream in, Decoder decoder) throws IOException {
        byte[] piece = new byte[BUFFER_SIZE];
        int needed = 1;
        while (!isInterrupted()) {
            int count;
            try {
                count = in.read(piece, 0, Math.min(needed, BUFFER_SIZE));
            } catch (SocketTimeoutException quiet) {
                continue;
            }
            if (count < 0) {
                throw new TransportException("the other side has closed the connection");
            }
            needed = decoder.received(piece, count);
        }
    }
}
