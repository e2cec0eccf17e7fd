package dev.rappel.modules.etcd.job.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/**
 * Writes a large file and syncs it as it grows. One sync of a gigabyte would hold up the WAL syncs of a member that
 * uses the same disk, as it does when rappel runs on a member's host.
 */
final class SyncingOutput {
    private static final long SYNC_INTERVAL_BYTES = 8 << 20;

    private final FileChannel file;
    private long unsynced;

    SyncingOutput(FileChannel file) {
        this.file = file;
    }

    void write(ByteBuffer buffer) throws IOException {
        while (buffer.hasRemaining()) {
            unsynced += file.write(buffer);
        }
        if (unsynced >= SYNC_INTERVAL_BYTES) {
            file.force(false);
            unsynced = 0;
        }
    }
}
