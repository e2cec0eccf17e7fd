package dev.rappel.engine.ssh.shell;

import java.util.Arrays;

/**
 * Bytes received from a stream and not yet consumed. Callers must hold the lock of the owning {@link RemoteCommand}.
 */
public final class PendingBytes {
    private static final byte[] NOTHING = new byte[0];

    private byte[] bytes = NOTHING;
    private int size;
    private int searched;
    private boolean ended;

    void add(byte[] from, int length) {
        if (size + length > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(size + length, Math.max(1024, bytes.length * 2)));
        }
        System.arraycopy(from, 0, bytes, size, length);
        size += length;
    }

    public int size() {
        return size;
    }

    /** Marks the end of the stream. */
    void end() {
        ended = true;
    }

    public boolean ended() {
        return ended;
    }

    /**
     * Returns the index of the marker, or -1 if it has not arrived. Resumes where the last search
     * stopped.
     */
    int find(byte[] mark) {
        for (int at = searched; at <= size - mark.length; at++) {
            if (Arrays.equals(bytes, at, at + mark.length, mark, 0, mark.length)) {
                searched = at;
                return at;
            }
        }
        searched = Math.max(searched, size - mark.length + 1);
        return -1;
    }

    /**
     * Returns the index of the first newline at or after {@code from}, or -1 if none has arrived.
     */
    int lineEnd(int from) {
        for (int at = from; at < size; at++) {
            if (bytes[at] == '\n') {
                return at;
            }
        }
        return -1;
    }

    byte[] copy(int from, int to) {
        return Arrays.copyOfRange(bytes, from, to);
    }

    public byte[] all() {
        return copy(0, size);
    }

    /** Discards the bytes before the given index. A large buffer is released once it is empty. */
    public void drop(int until) {
        int left = size - until;
        if (left == 0 && bytes.length > 64 * 1024) {
            bytes = NOTHING;
        } else {
            System.arraycopy(bytes, until, bytes, 0, left);
        }
        size = left;
        searched = 0;
    }
}
