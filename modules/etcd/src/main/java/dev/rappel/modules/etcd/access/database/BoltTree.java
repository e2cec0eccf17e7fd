package dev.rappel.modules.etcd.access.database;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A read-only view of a bbolt database. Each page has a header, one element per entry, and the keys
 * and values that the elements point to (bbolt, internal/common/page.go).
 *
 * @param length the file length
 * @param size the page size
 * @param root the page number of the root bucket
 */
public record BoltTree(BackendSummary.Source file, long length, long size, long root) {
    private static final int META = 80;
    private static final int MAGIC = 0xED0CDAED;
    private static final int VERSION = 2;
    private static final int HEADER = 16;
    private static final int ELEMENT = 16;
    private static final int LEAF = 2;
    private static final int BRANCH = 1;
    private static final int BUCKET = 1;

    /** A depth limit that guards against cycles. No valid tree is this deep. */
    private static final int MAX_DEPTH = 32;

    /** Opens the tree of the newest transaction. */
    public static BoltTree open(BackendSummary.Source file, long length) throws IOException {
        Meta meta = newest(file, length);
        return new BoltTree(file, length, meta.page, meta.root);
    }

    /** Returns the length without the pages that bbolt has allocated ahead. */
    public static long usedLength(BackendSummary.Source file, long length) throws IOException {
        Meta meta = newest(file, length);
        return meta.pages * meta.page;
    }

    /** Reads every page of every bucket. */
    public void verify() throws IOException {
        visit(page(root), MAX_DEPTH, (_, bucket) -> visit(first(bucket), MAX_DEPTH, (_, _) -> {}));
    }

    /** Visits the entries of a bucket in key order. Does nothing if the bucket does not exist. */
    public void forEach(String bucket, Visitor visitor) throws IOException {
        Optional<Page> page = bucket(bucket);
        if (page.isPresent()) {
            visit(page.get(), MAX_DEPTH, visitor);
        }
    }

    @FunctionalInterface
    public interface Visitor {
        void entry(byte[] key, ByteBuffer value) throws IOException;
    }

    private void visit(Page page, int depth, Visitor visitor) throws IOException {
        for (int entry = 0; entry < page.count(); entry++) {
            if (page.isLeaf()) {
                visitor.entry(page.key(entry), page.value(entry));
            } else {
                visit(child(page, entry, depth), depth - 1, visitor);
            }
        }
    }

    /** Returns the last key of a bucket; empty if the bucket is missing or empty. */
    Optional<byte[]> lastKey(String bucket) throws IOException {
        Optional<Page> page = bucket(bucket);
        for (int depth = MAX_DEPTH; page.isPresent() && !page.get().isLeaf(); depth--) {
            page = Optional.of(child(page.get(), page.get().count() - 1, depth));
        }
        return page.filter(leaf -> leaf.count() > 0).map(leaf -> leaf.key(leaf.count() - 1));
    }

    /** Returns the value of a key in a bucket, if it exists. */
    public Optional<byte[]> value(String bucket, String key) throws IOException {
        Optional<Page> page = bucket(bucket);
        Optional<ByteBuffer> found = page.isEmpty() ? Optional.empty() : entry(key, page.get(), MAX_DEPTH);
        return found.map(value -> {
            byte[] bytes = new byte[value.remaining()];
            value.get(bytes);
            return bytes;
        });
    }

    private Optional<Page> bucket(String name) throws IOException {
        requireBuckets(page(root), MAX_DEPTH);
        Optional<ByteBuffer> found = entry(name, page(root), MAX_DEPTH);
        return found.isEmpty() ? Optional.empty() : Optional.of(first(found.get()));
    }

    /** A running member may have reused the page for keys, among which every bucket would seem to be missing. */
    private void requireBuckets(Page page, int depth) throws IOException {
        for (int entry = 0; entry < page.count(); entry++) {
            if (!page.isLeaf()) {
                requireBuckets(child(page, entry, depth), depth - 1);
            } else if ((page.bytes.getInt(HEADER + entry * ELEMENT) & BUCKET) == 0) {
                throw new IOException("its root page does not hold buckets");
            }
        }
    }

    /** @throws IOException if a bucket that etcd always creates is missing */
    public void require(String... buckets) throws IOException {
        for (String name : buckets) {
            if (bucket(name).isEmpty()) {
                throw new IOException("it has no bucket " + name);
            }
        }
    }

    private Optional<ByteBuffer> entry(String name, Page page, int depth) throws IOException {
        for (int entry = 0; entry < page.count(); entry++) {
            Optional<ByteBuffer> found = Optional.empty();
            if (!page.isLeaf()) {
                found = entry(name, child(page, entry, depth), depth - 1);
            } else if (name.equals(new String(page.key(entry), StandardCharsets.US_ASCII))) {
                found = Optional.of(page.value(entry));
            }
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** Returns a bucket's root page, which is stored inline for a small bucket. */
    private Page first(ByteBuffer bucket) throws IOException {
        long number = bucket.getLong(0);
        return number == 0 ? new Page(part(bucket, HEADER, bucket.limit() - HEADER)) : page(number);
    }

    private Page child(Page page, int entry, int depth) throws IOException {
        if (depth == 0) {
            throw new IOException("its pages form a cycle");
        }
        return page(page.bytes.getLong(HEADER + entry * ELEMENT + 8));
    }

    /** Reads a page, including its overflow pages. */
    private Page page(long number) throws IOException {
        if (number < 0 || number >= length / size) {
            throw new IOException("page " + number + " is beyond the end of the file");
        }
        byte[] bytes = file.read(number * size, (int) size);
        long pages = 1L
                + Integer.toUnsignedLong(
                        ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getInt(HEADER - Integer.BYTES));
        if ((number + pages) * size > length || pages * size > Integer.MAX_VALUE) {
            throw new IOException("page " + number + " extends beyond the end of the file");
        }
        if (pages > 1) {
            bytes = file.read(number * size, (int) (pages * size));
        }
        Page page = new Page(ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN));
        if ((page.flags() & (LEAF | BRANCH)) == 0) {
            throw new IOException("page " + number + " is not a branch or leaf page");
        }
        return page;
    }

    private static ByteBuffer part(ByteBuffer bytes, int at, int length) {
        return bytes.slice(at, length).order(ByteOrder.LITTLE_ENDIAN);
    }

    /**
     * Returns the newer of the valid meta pages, and checks that the file is as long as it claims.
     */
    private static Meta newest(BackendSummary.Source in, long end) throws IOException {
        Optional<Meta> first = meta(in, 0);
        // If the first is corrupt the page size is unknown, so try each size from 1 KiB up.
        Optional<Meta> second = Optional.empty();
        for (long page = first.map(Meta::page).orElse(1024L);
                second.isEmpty() && page <= 1 << 16 && page + META <= end;
                page *= 2) {
            second = meta(in, page);
            if (first.isPresent()) {
                break;
            }
        }
        Optional<Meta> newer = Stream.concat(first.stream(), second.stream()).max(Comparator.comparingLong(Meta::txid));
        if (newer.isEmpty()) {
            throw new IOException("both meta pages are corrupt");
        }
        long actualPages = end / newer.get().page;
        if (newer.get().pages > actualPages) {
            throw new IOException("it should have " + newer.get().pages + " pages but has " + actualPages);
        }
        return newer.get();
    }

    /**
     * A bbolt meta page.
     *
     * @param page the page size
     * @param pages the number of pages in use
     * @param root the page number of the root bucket
     */
    private record Meta(long page, long pages, long txid, long root) {}

    private static Optional<Meta> meta(BackendSummary.Source in, long at) throws IOException {
        byte[] bytes = in.read(at, META);
        ByteBuffer fields = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        boolean valid = fields.getInt(16) == MAGIC
                && fields.getInt(20) == VERSION
                && fields.getInt(24) > 0
                && fields.getLong(72) == fnv1a(bytes, 16, 72);
        return valid
                ? Optional.of(new Meta(fields.getInt(24), fields.getLong(56), fields.getLong(64), fields.getLong(32)))
                : Optional.empty();
    }

    public static long fnv1a(byte[] bytes, int from, int to) {
        long hash = 0xcbf29ce484222325L;
        for (int i = from; i < to; i++) {
            hash = (hash ^ (bytes[i] & 0xff)) * 0x100000001b3L;
        }
        return hash;
    }

    private record Page(ByteBuffer bytes) {
        int flags() {
            return bytes.getShort(8);
        }

        boolean isLeaf() {
            return (flags() & LEAF) != 0;
        }

        int count() {
            return Short.toUnsignedInt(bytes.getShort(10));
        }

        /** Returns the key of a leaf entry. */
        byte[] key(int entry) {
            int at = HEADER + entry * ELEMENT;
            ByteBuffer stored = part(bytes, at + bytes.getInt(at + 4), bytes.getInt(at + 8));
            byte[] key = new byte[stored.remaining()];
            stored.get(key);
            return key;
        }

        ByteBuffer value(int entry) {
            int at = HEADER + entry * ELEMENT;
            int key = at + bytes.getInt(at + 4);
            return part(bytes, key + bytes.getInt(at + 8), bytes.getInt(at + 12));
        }
    }
}
