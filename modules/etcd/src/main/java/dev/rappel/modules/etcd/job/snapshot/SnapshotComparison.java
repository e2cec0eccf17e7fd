package dev.rappel.modules.etcd.job.snapshot;

import com.google.protobuf.ByteString;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.database.BoltTree;
import io.etcd.jetcd.api.KeyValue;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.zip.CRC32C;

/**
 * How the keys of one snapshot have fared in a later one. Keys that were added are ignored.
 *
 * @param compared the number of keys that were compared
 * @param leased the number of keys that were not compared because they have a lease, and so expire by themselves
 * @param examples the first few missing or changed keys
 */
public record SnapshotComparison(long compared, long leased, long missing, long changed, List<String> examples) {
    /** Bounds the memory: a database with more revisions is compared in several passes, each for a share of the keys. */
    private static final int REVISIONS_PER_PASS = 250_000;

    private static final int MAX_EXAMPLES = 5;

    /** The length of a stored revision. A tombstone has one more byte (server/storage/mvcc/revision.go). */
    private static final int REVISION_BYTES = 17;

    /** The revisions in a database, oldest first. */
    @FunctionalInterface
    interface History {
        void forEach(BoltTree.Visitor visitor) throws IOException;
    }

    /** The newest value of a key. */
    private record Content(int length, long checksum, boolean leased) {}

    public SnapshotComparison {
        examples = List.copyOf(examples);
    }

    public static SnapshotComparison of(Path before, Path after) throws Failure {
        try (var first = new RandomAccessFile(before.toFile(), "r");
                var second = new RandomAccessFile(after.toFile(), "r")) {
            return of(history(first), history(second), REVISIONS_PER_PASS);
        } catch (IOException | IndexOutOfBoundsException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot compare the snapshots")
                    .why(e.toString())
                    .cause(e);
        }
    }

    static SnapshotComparison of(History before, History after, int revisionsPerPass) throws IOException {
        AtomicLong revisions = new AtomicLong();
        before.forEach((_, _) -> revisions.incrementAndGet());
        int passes = (int) Math.ceilDiv(revisions.get(), revisionsPerPass);
        long compared = 0;
        long leased = 0;
        long missing = 0;
        long changed = 0;
        SortedSet<String> examples = new TreeSet<>();
        for (int pass = 0; pass < passes; pass++) {
            int share = pass;
            Map<ByteString, Content> expected = newest(before, key -> Math.floorMod(key.hashCode(), passes) == share);
            Map<ByteString, Content> found = newest(after, expected::containsKey);
            for (Map.Entry<ByteString, Content> entry : expected.entrySet()) {
                Content now = found.get(entry.getKey());
                if (entry.getValue().leased()) {
                    leased++;
                    continue;
                }
                compared++;
                if (!entry.getValue().equals(now)) {
                    missing += now == null ? 1 : 0;
                    changed += now == null ? 0 : 1;
                    examples.add(entry.getKey().toStringUtf8().replaceAll("\\p{Cntrl}", "?"));
                    if (examples.size() > MAX_EXAMPLES) {
                        examples.removeLast();
                    }
                }
            }
        }
        return new SnapshotComparison(compared, leased, missing, changed, List.copyOf(examples));
    }

    public boolean isIntact() {
        return missing == 0 && changed == 0;
    }

    private static History history(RandomAccessFile file) throws IOException {
        BoltTree tree = BoltTree.open(SnapshotFile.source(file), file.length());
        return visitor -> tree.forEach("key", visitor);
    }

    private static Map<ByteString, Content> newest(History history, Predicate<ByteString> selected) throws IOException {
        Map<ByteString, Content> keys = new HashMap<>();
        history.forEach((revision, stored) -> {
            KeyValue entry = KeyValue.parseFrom(stored);
            if (revision.length > REVISION_BYTES) {
                keys.remove(entry.getKey());
            } else if (selected.test(entry.getKey())) {
                CRC32C checksum = new CRC32C();
                checksum.update(entry.getValue().toByteArray());
                keys.put(
                        entry.getKey(),
                        new Content(entry.getValue().size(), checksum.getValue(), entry.getLease() != 0));
            }
        });
        return keys;
    }
}
