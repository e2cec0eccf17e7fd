package dev.rappel.modules.etcd.access.rpc;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Receives the consecutive parts of a snapshot. */
@FunctionalInterface
public interface SnapshotSink {
    /** Takes all remaining bytes. The buffer is reused afterwards. */
    void write(ByteBuffer bytes) throws IOException;
}
