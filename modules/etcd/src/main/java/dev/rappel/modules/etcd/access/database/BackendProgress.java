package dev.rappel.modules.etcd.access.database;

import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How far a member's database has advanced (server/storage/schema in etcd's source).
 *
 * @param index the raft index of the last applied entry that is on disk
 * @param version the newer of the storage version and the cluster version; empty if neither is set yet
 */
public record BackendProgress(long index, Optional<MinorVersion> version) {

    public static BackendProgress read(BackendSummary.Source source, long length) throws IOException {
        try {
            BoltTree tree = BoltTree.open(source, length);
            return new BackendProgress(
                    tree.value("meta", "consistent_index")
                            .map(bytes -> ByteBuffer.wrap(bytes).getLong())
                            .orElse(0L),
                    Stream.of(tree.value("meta", "storageVersion"), tree.value("cluster", "clusterVersion"))
                            .flatMap(Optional::stream)
                            .flatMap(text -> MinorVersion.parse(new String(text, StandardCharsets.US_ASCII)).stream())
                            .max(MinorVersion::compareTo));
        } catch (IndexOutOfBoundsException | BufferUnderflowException e) {
            throw new IOException("a page is corrupt", e);
        }
    }
}
