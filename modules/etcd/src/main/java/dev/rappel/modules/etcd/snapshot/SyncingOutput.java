package dev.rappel.modules.etcd.snapshot;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/**
 * Writes a large file and syncs it as it grows. One sync of a gigabyte would hold up the WAL syncs of a member that
 * uses the same disk, as it does when rappel runs on a member's host.
 */
final class SyncingOutput extends OutputStream {
    private static final long SYNC_INTERVAL_BYTES = 8 << 20;

    private final FileChannel file;
    private long unsynced;

    SyncingOutput(FileChannel file) {
        this.file = file;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        ByteBuffer buffer = ByteBuffer.wrap(bytes, offset, length);
        while (buffer.hasRemaining()) {
            unsynced += file.write(buffer);
        }
        if (unsynced >= SYNC_INTERVAL_BYTES) {
            file.force(false);
            unsynced = 0;
        }
    }
}
