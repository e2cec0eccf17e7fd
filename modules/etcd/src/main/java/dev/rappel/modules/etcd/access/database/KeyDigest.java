package dev.rappel.modules.etcd.access.database;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Computes a digest of the key revisions in a snapshot while it streams past, without storing it. Two databases have
 * the same digest if they hold the same revisions up to a limit, however their pages are laid out.
 *
 * <p>Pages arrive in file order, and free pages still hold stale nodes. So every page that looks like the start of a
 * node is summarized: a leaf by the sum of its entries' digests, a branch by its children. Only at the end is the tree
 * walked from its root, which reaches the live nodes alone. That takes about 10 bytes of memory for each page.
 */
public final class KeyDigest {
    private static final int HEADER = 16;
    private static final int ELEMENT = 16;
    private static final int BRANCH = 1;
    private static final int LEAF = 2;
    private static final int BUCKET = 1;
    private static final int MAX_DEPTH = 32;

    /** Both meta pages are within this, whatever the page size. */
    private static final int META_BYTES = 2 << 16;

    /** Limits the memory for nodes whose pages are still arriving. A node holds a few values of at most 1.5 MB by default. */
    private static final int MAX_OPEN_BYTES = 64 << 20;

    /** A key is a main and a sub revision around an underscore, and ends with a further byte for a deletion. */
    private static final int REVISION_BYTES = 17;

    private static final ByteBuffer KEY_BUCKET = ByteBuffer.wrap("key".getBytes(StandardCharsets.US_ASCII));

    /** A node of several pages that has not arrived in full. */
    private record OpenNode(int page, ByteBuffer bytes) {}

    /** The root of the key bucket: its page, or 0 and the sum of the leaf that is stored in its place. */
    private record KeyBucket(long page, long inlineSum) {}

    private final long revision;
    private final CRC32C crc = new CRC32C();
    private final List<OpenNode> open = new ArrayList<>();
    private final BitSet leaves = new BitSet();
    private final Map<Integer, int[]> branches = new HashMap<>();
    private final Map<Integer, KeyBucket> keyBuckets = new HashMap<>();
    private long[] sums = new long[1024];
    private ByteBuffer buffer = ByteBuffer.allocate(META_BYTES);
    private @Nullable BoltTree tree;
    private int nextPage;

    /** @param revision the last revision to include */
    public KeyDigest(long revision) {
        this.revision = revision;
    }

    /** Takes the next bytes of the file. */
    public void write(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            transfer(bytes, buffer);
            if (buffer.hasRemaining()) {
                return;
            } else if (tree == null) {
                readMeta();
            } else {
                page(buffer.flip());
                buffer.clear();
            }
        }
    }

    private void readMeta() throws IOException {
        byte[] start = buffer.array();
        int length = buffer.position();
        // The length of the file is not known yet. The walk fails if a page has not arrived.
        BoltTree opened =
                BoltTree.open((at, count) -> Arrays.copyOfRange(start, (int) at, (int) at + count), Long.MAX_VALUE);
        tree = opened;
        buffer = ByteBuffer.allocate((int) opened.size());
        write(ByteBuffer.wrap(start, 0, length));
    }

    private static void transfer(ByteBuffer from, ByteBuffer to) {
        int length = Math.min(from.remaining(), to.remaining());
        to.put(to.position(), from, from.position(), length).position(to.position() + length);
        from.position(from.position() + length);
    }

    private void page(ByteBuffer page) {
        int number = nextPage++;
        long openBytes = 0;
        for (Iterator<OpenNode> nodes = open.iterator(); nodes.hasNext(); ) {
            OpenNode node = nodes.next();
            node.bytes().put(page.duplicate());
            if (node.bytes().hasRemaining()) {
                openBytes += node.bytes().capacity();
            } else {
                summarize(node.page(), node.bytes().flip());
                nodes.remove();
            }
        }

        // A page inside an open node may start a live one, because the open one may be stale.
        page.order(ByteOrder.LITTLE_ENDIAN);
        int flags = page.getShort(8);
        long bytes = (Integer.toUnsignedLong(page.getInt(12)) + 1) * page.limit();
        if (page.getLong(0) != number || (flags != LEAF && flags != BRANCH)) {
            return;
        } else if (bytes == page.limit()) {
            summarize(number, page);
        } else if (openBytes + bytes <= MAX_OPEN_BYTES) {
            open.add(new OpenNode(number, ByteBuffer.allocate((int) bytes).put(page.duplicate())));
        }
    }

    private void summarize(int number, ByteBuffer node) {
        node.order(ByteOrder.LITTLE_ENDIAN);
        try {
            if (node.getShort(8) == BRANCH) {
                int[] children = new int[Short.toUnsignedInt(node.getShort(10))];
                Arrays.setAll(children, i -> Math.toIntExact(node.getLong(HEADER + i * ELEMENT + 8)));
                branches.put(number, children);
                return;
            }
            long sum = sum(node, bucket -> keyBuckets.put(number, bucket));
            if (number >= sums.length) {
                sums = Arrays.copyOf(sums, number + number / 4);
            }
            sums[number] = sum;
            leaves.set(number);
        } catch (IndexOutOfBoundsException | ArithmeticException malformed) {
            // A stale node whose pages have been reused. The walk fails if it is live after all.
        }
    }

    /** Returns the sum of the digests of a leaf's revisions, and reports the key bucket if the leaf has it. */
    private long sum(ByteBuffer leaf, Consumer<KeyBucket> found) {
        long sum = 0;
        int count = Short.toUnsignedInt(leaf.getShort(10));
        for (int at = HEADER; at < HEADER + count * ELEMENT; at += ELEMENT) {
            int keyAt = at + leaf.getInt(at + 4);
            int keyBytes = leaf.getInt(at + 8);
            int valueBytes = leaf.getInt(at + 12);
            ByteBuffer key = leaf.slice(keyAt, keyBytes);
            if ((leaf.getInt(at) & BUCKET) != 0) {
                if (key.equals(KEY_BUCKET)) {
                    found.accept(bucket(leaf.slice(keyAt + keyBytes, valueBytes).order(ByteOrder.LITTLE_ENDIAN)));
                }
            } else if (keyBytes >= REVISION_BYTES && key.getLong(0) <= revision) {
                crc.reset();
                crc.update(leaf.slice(keyAt, keyBytes + valueBytes));
                sum += mix(crc.getValue() ^ (key.getLong(0) << Integer.SIZE));
            }
        }
        return sum;
    }

    private KeyBucket bucket(ByteBuffer value) {
        long page = value.getLong(0);
        if (page != 0) {
            return new KeyBucket(page, 0);
        }
        return new KeyBucket(
                0, sum(value.slice(HEADER, value.limit() - HEADER).order(ByteOrder.LITTLE_ENDIAN), _ -> {}));
    }

    /** The finalizer of SplitMix64. Without it, differences in two entries could easily cancel out in the sum. */
    private static long mix(long value) {
        value = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        value = (value ^ (value >>> 27)) * 0x94d049bb133111ebL;
        return value ^ (value >>> 31);
    }

    /**
     * Returns the digest, once the whole file has been written.
     *
     * @throws IOException if a page of the key bucket is missing or malformed
     */
    public long finish() throws IOException {
        if (tree == null) {
            readMeta();
        }
        List<KeyBucket> found = new ArrayList<>();
        walk(
                Objects.requireNonNull(tree).root(),
                MAX_DEPTH,
                new BitSet(),
                leaf -> Optional.ofNullable(keyBuckets.get(leaf)).ifPresent(found::add));
        if (found.size() != 1) {
            throw new IOException("it has no bucket key");
        } else if (found.getFirst().page() == 0) {
            return found.getFirst().inlineSum();
        }
        long[] sum = {0};
        walk(found.getFirst().page(), MAX_DEPTH, new BitSet(), leaf -> sum[0] += sums[leaf]);
        return sum[0];
    }

    private void walk(long page, int depth, BitSet visited, IntConsumer leaf) throws IOException {
        if (page < 0 || page >= nextPage) {
            throw new IOException("page " + page + " is beyond the end of the file");
        }
        int number = (int) page;
        if (depth == 0 || visited.get(number)) {
            throw new IOException("its pages do not form a tree");
        }
        visited.set(number);
        if (leaves.get(number)) {
            leaf.accept(number);
            return;
        }
        int[] children = branches.get(number);
        if (children == null) {
            throw new IOException("page " + page + " is not a readable branch or leaf page");
        }
        for (int child : children) {
            walk(child, depth - 1, visited, leaf);
        }
    }
}
