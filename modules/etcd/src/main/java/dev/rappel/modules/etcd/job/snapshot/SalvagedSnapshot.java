package dev.rappel.modules.etcd.job.snapshot;

import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.platform.DurableFiles;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.database.BoltTree;
import dev.rappel.modules.etcd.access.database.HostDatabase;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.BufferUnderflowException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A snapshot that is being made from the files of a member. It belongs to no job, so nothing prunes it, and it has its
 * name only once it is complete.
 */
public final class SalvagedSnapshot implements AutoCloseable {
    private final SnapshotClaim claim;

    private SalvagedSnapshot(SnapshotClaim claim) {
        this.claim = claim;
    }

    /** Returns the file of the restore with this token. */
    public static Path fileOf(Path directory, Optional<String> cluster, String token) {
        return directory.resolve(SnapshotClaim.prefix(cluster.orElse("unknown")) + token + ".db");
    }

    /** Returns that file if it exists, whatever its cluster. */
    public static Optional<Path> find(Path directory, String token) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith("-" + token + ".db"))
                    .findFirst();
        } catch (IOException noDirectory) {
            return Optional.empty();
        }
    }

    /** Returns why a snapshot of this size cannot be saved in the directory. */
    public static Optional<String> directoryProblem(Path directory, long size) {
        return SnapshotDirectoryCheck.problem(directory, size);
    }

    /** Reserves the file, and deletes what killed runs have left of such files. */
    public static SalvagedSnapshot begin(Path file, Optional<String> cluster) throws IOException {
        Path directory = Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
        SnapshotClaim.deleteAbandoned(directory, cluster.orElse("unknown"), Instant.now());
        return new SalvagedSnapshot(
                SnapshotClaim.tryAcquire(file).orElseThrow(() -> new IOException("another run is writing it")));
    }

    /** Replaces the content with a database, and returns the file that holds it for now. */
    public Path write(InputStream database) throws IOException {
        Files.deleteIfExists(claim.partialFile());
        try (FileChannel channel = claim.createPartialFile()) {
            database.transferTo(Channels.newOutputStream(channel));
        }
        return claim.partialFile();
    }

    /** Decodes the content, once all its pages have been found to parse. */
    public <T> T read(HostDatabase.Decoder<T> decoder) throws IOException {
        try (var in = new RandomAccessFile(claim.partialFile().toFile(), "r")) {
            BoltTree.open(SnapshotFile.source(in), in.length()).verify();
            return decoder.read(SnapshotFile.source(in), in.length());
        } catch (IndexOutOfBoundsException | BufferUnderflowException e) {
            throw new IOException("a page is corrupt", e);
        }
    }

    /** Appends the hash that makes a database a snapshot, and gives the file its name and its metadata. */
    public void publish(SnapshotSummary.Salvage origin, Optional<String> cluster, VersionNumber version)
            throws Failure, IOException {
        Path part = claim.partialFile();
        long used = read(BoltTree::usedLength);
        try (FileChannel channel = FileChannel.open(part, StandardOpenOption.WRITE)) {
            channel.truncate(used);
        }
        Files.write(part, HexFormat.of().parseHex(Sha256.of(part)), StandardOpenOption.APPEND);
        DurableFiles.flush(part);
        new SnapshotMetadataFile(claim.file()).write(SnapshotFile.verified(part), origin, cluster, version.written());
        claim.publish();
    }

    @Override
    public void close() throws IOException {
        claim.close();
    }
}
