package dev.rappel.modules.etcd.access.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Generates databases with the same revisions in different layouts, among stale nodes. */
final class KeyDigestTest {
    private static final int PAGE = 4096;
    private static final int HEADER = 16;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Entry(byte[] key, byte[] value) {}

    private static List<Entry> revisions(SplittableRandom random, int count) {
        List<Entry> entries = new ArrayList<>();
        for (long revision = 1; revision <= count; revision++) {
            byte[] value = new byte[1 + random.nextInt(random.nextInt(10) == 0 ? 20_000 : 300)];
            random.nextBytes(value);
            entries.add(new Entry(
                    ByteBuffer.allocate(17).putLong(revision).put((byte) '_').array(), value));
        }
        return entries;
    }

    private static ByteBuffer leaf(List<Entry> entries, int flags) {
        int size = HEADER
                + entries.stream()
                        .mapToInt(entry -> HEADER + entry.key().length + entry.value().length)
                        .sum();
        ByteBuffer node = ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
        node.putShort(8, (short) 2).putShort(10, (short) entries.size()).position(HEADER * (entries.size() + 1));
        int element = HEADER;
        for (Entry entry : entries) {
            node.putInt(element, flags)
                    .putInt(element + 4, node.position() - element)
                    .putInt(element + 8, entry.key().length)
                    .putInt(element + 12, entry.value().length);
            node.put(entry.key()).put(entry.value());
            element += HEADER;
        }
        return node;
    }

    /** Appends a node, and returns its page. */
    private static int append(ByteBuffer file, ByteBuffer node) {
        int page = file.position() / PAGE;
        int pages = Math.ceilDiv(node.capacity(), PAGE);
        file.put(node.putLong(0, page).putInt(12, pages - 1).clear()).position((page + pages) * PAGE);
        return page;
    }

    private static byte[] database(List<Entry> entries, SplittableRandom random) {
        ByteBuffer file =
                ByteBuffer.allocate(8 << 20).order(ByteOrder.LITTLE_ENDIAN).position(2 * PAGE);
        List<List<Entry>> leaves = new ArrayList<>();
        for (int from = 0; from < entries.size(); ) {
            int to = Math.min(entries.size(), from + 1 + random.nextInt(6));
            leaves.add(random.nextInt(leaves.size() + 1), entries.subList(from, to));
            from = to;
        }
        ByteBuffer branch = ByteBuffer.allocate(HEADER * (leaves.size() + 1)).order(ByteOrder.LITTLE_ENDIAN);
        branch.putShort(8, (short) 1).putShort(10, (short) leaves.size());
        for (int i = 0; i < leaves.size(); i++) {
            if (random.nextInt(3) == 0) {
                // Only the first page of this stale node is kept, so the live ones after it lie within its extent.
                int stale = append(file, leaf(revisions(random, 8), 0));
                file.position((stale + 1) * PAGE);
            }
            branch.putLong(HEADER * (i + 1) + 8, append(file, leaf(leaves.get(i), 0)));
        }
        byte[] bucket = ByteBuffer.allocate(HEADER)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(append(file, branch))
                .array();
        if (entries.size() < 3 && random.nextBoolean()) {
            ByteBuffer inline = leaf(entries, 0).clear();
            bucket = ByteBuffer.allocate(HEADER + inline.capacity())
                    .position(HEADER)
                    .put(inline)
                    .array();
        }
        int root = append(file, leaf(List.of(new Entry("key".getBytes(StandardCharsets.US_ASCII), bucket)), 1));
        for (int meta : new int[] {0, PAGE}) {
            file.putInt(meta + 16, 0xED0CDAED).putInt(meta + 20, 2).putInt(meta + 24, PAGE);
            file.putLong(meta + 32, root).putLong(meta + 56, file.position() / PAGE);
            file.putLong(meta + 72, BoltTree.fnv1a(file.array(), meta + 16, meta + 72));
        }
        return Arrays.copyOf(file.array(), file.position() + 32); // a snapshot ends with its SHA-256
    }

    private static long digest(byte[] file, long revision, SplittableRandom random) throws IOException {
        KeyDigest digest = new KeyDigest(revision);
        for (int from = 0; from < file.length; ) {
            int length = Math.min(file.length - from, 1 + random.nextInt(70_000));
            digest.write(ByteBuffer.wrap(file, from, length));
            from += length;
        }
        return digest.finish();
    }

    @Test
    void the_digest_depends_on_the_revisions_up_to_the_limit_and_on_nothing_else() throws IOException {
        for (int seed = 0; seed < 40; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int count = seed % 4 == 0 ? 2 : 2 + random.nextInt(200);
            List<Entry> entries = revisions(random, count);
            int limit = 1 + random.nextInt(count);
            long expected = digest(database(entries, random), limit, random);

            assertThat(digest(database(entries.subList(0, limit), random), limit, random))
                    .as("seed %d", seed)
                    .isEqualTo(expected);

            List<Entry> missing = new ArrayList<>(entries);
            missing.remove(random.nextInt(limit));
            assertThat(digest(database(missing, random), limit, random))
                    .as("seed %d", seed)
                    .isNotEqualTo(expected);

            byte[] value = entries.get(random.nextInt(limit)).value();
            value[random.nextInt(value.length)] ^= 1;
            assertThat(digest(database(entries, random), limit, random))
                    .as("seed %d", seed)
                    .isNotEqualTo(expected);
        }
    }

    @Test
    void a_truncated_file_or_one_without_keys_has_no_digest() {
        SplittableRandom random = new SplittableRandom(1);
        byte[] file = database(revisions(random, 200), random);
        for (byte[] bad : List.of(
                Arrays.copyOf(file, file.length - PAGE),
                new byte[100],
                new TestDatabase("3.6.0", 1, 1, 1, false).bytes())) {
            assertThatThrownBy(() -> digest(bad, 200, random)).isInstanceOf(IOException.class);
        }
    }
}
