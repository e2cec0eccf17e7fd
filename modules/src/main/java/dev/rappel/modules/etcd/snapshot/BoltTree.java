package dev.rappel.modules.etcd.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The pages in which etcd's database keeps its buckets: a header, an element for each entry, and
 * the keys and values that the elements point to (bbolt, internal/common/page.go).
 *
 * @param length of the file
 * @param size of a page
 * @param root the first page of the list of buckets
 */
record BoltTree(BackendSummary.Source file, long length, long size, long root) {
    private static final int META = 80;
    private static final int MAGIC = 0xED0CDAED;
    private static final int VERSION = 2;
    private static final int HEADER = 16;
    private static final int ELEMENT = 16;
    private static final int LEAF = 2;
    private static final int BRANCH = 1;

    /** More than a database of any size has. */
    private static final int DEPTH = 32;

    /** Opens the tree of the newest transaction. */
    static BoltTree open(BackendSummary.Source file, long length) throws IOException {
        Meta meta = newest(file, length);
        return new BoltTree(file, length, meta.page, meta.root);
    }

    /** Reads every page of every bucket. */
    void verify() throws IOException {
        visit(page(root), DEPTH, (_, bucket) -> visit(first(bucket), DEPTH, (_, _) -> {}));
    }

    /**
     * Visits the entries of a bucket in the order of their keys; none if there is no such bucket.
     */
    void forEach(String bucket, Visitor visitor) throws IOException {
        Optional<Page> page = bucket(bucket);
        if (page.isPresent()) {
            visit(page.get(), DEPTH, visitor);
        }
    }

    @FunctionalInterface
    interface Visitor {
        void entry(byte[] key, ByteBuffer value) throws IOException;
    }

    private void visit(Page page, int depth, Visitor visitor) throws IOException {
        for (int entry = 0; entry < page.count(); entry++) {
            if (page.isLeaf()) {
                visitor.entry(page.key(entry), page.value(entry));
            } else {
                visit(below(page, entry, depth), depth - 1, visitor);
            }
        }
    }

    /** The last key of a bucket; empty where there is no such bucket, or nothing in it. */
    Optional<byte[]> lastKey(String bucket) throws IOException {
        Optional<Page> page = bucket(bucket);
        for (int depth = DEPTH; page.isPresent() && !page.get().isLeaf(); depth--) {
            page = Optional.of(below(page.get(), page.get().count() - 1, depth));
        }
        return page.filter(leaf -> leaf.count() > 0).map(leaf -> leaf.key(leaf.count() - 1));
    }

    /** The value of a key in a bucket; empty where there is none. */
    Optional<byte[]> value(String bucket, String key) throws IOException {
        Optional<Page> page = bucket(bucket);
        Optional<ByteBuffer> found =
                page.isEmpty() ? Optional.empty() : entry(key, page.get(), DEPTH);
        return found.map(value -> {
            byte[] bytes = new byte[value.remaining()];
            value.get(bytes);
            return bytes;
        });
    }

    private Optional<Page> bucket(String name) throws IOException {
        Optional<ByteBuffer> found = entry(name, page(root), DEPTH);
        return found.isEmpty() ? Optional.empty() : Optional.of(first(found.get()));
    }

    private Optional<ByteBuffer> entry(String name, Page page, int depth) throws IOException {
        for (int entry = 0; entry < page.count(); entry++) {
            Optional<ByteBuffer> found = Optional.empty();
            if (!page.isLeaf()) {
                found = entry(name, below(page, entry, depth), depth - 1);
            } else if (name.equals(new String(page.key(entry), StandardCharsets.US_ASCII))) {
                found = Optional.of(page.value(entry));
            }
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** A bucket's first page; a small bucket has its only one within its entry. */
    private Page first(ByteBuffer bucket) throws IOException {
        long number = bucket.getLong(0);
        return number == 0 ? new Page(part(bucket, HEADER, bucket.limit() - HEADER)) : page(number);
    }

    private Page below(Page page, int entry, int depth) throws IOException {
        if (depth == 0) {
            throw new IOException("its pages lead in a circle");
        }
        return page(page.bytes.getLong(HEADER + entry * ELEMENT + 8));
    }

    /** Reads a page with all that overflows it. */
    private Page page(long number) throws IOException {
        if (number < 0 || number >= length / size) {
            throw new IOException("page " + number + " is past its end");
        }
        byte[] bytes = file.read(number * size, (int) size);
        long pages =
                1L
                        + Integer.toUnsignedLong(
                                ByteBuffer.wrap(bytes)
                                        .order(ByteOrder.LITTLE_ENDIAN)
                                        .getInt(HEADER - Integer.BYTES));
        if ((number + pages) * size > length || pages * size > Integer.MAX_VALUE) {
            throw new IOException("page " + number + " reaches past its end");
        }
        if (pages > 1) {
            bytes = file.read(number * size, (int) (pages * size));
        }
        Page page = new Page(ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN));
        if ((page.flags() & (LEAF | BRANCH)) == 0) {
            throw new IOException("page " + number + " is not of a bucket");
        }
        return page;
    }

    private static ByteBuffer part(ByteBuffer bytes, int at, int length) {
        return bytes.slice(at, length).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** One of the two must be whole, and the newer whole one must not reach past the end. */
    private static Meta newest(BackendSummary.Source in, long end) throws IOException {
        Optional<Meta> first = meta(in, 0);
        // Where the first is damaged its page size is not known; a page has at least 1 KiB.
        Optional<Meta> second = Optional.empty();
        for (long page = first.map(Meta::page).orElse(1024L);
                second.isEmpty() && page <= 1 << 16 && page + META <= end;
                page *= 2) {
            second = meta(in, page);
            if (first.isPresent()) {
                break;
            }
        }
        Optional<Meta> newer =
                Stream.concat(first.stream(), second.stream())
                        .max(Comparator.comparingLong(Meta::txid));
        if (newer.isEmpty()) {
            throw new IOException("neither of its meta pages is whole");
        }
        long has = end / newer.get().page;
        if (newer.get().pages > has) {
            throw new IOException("it should have " + newer.get().pages + " pages and has " + has);
        }
        return newer.get();
    }

    /**
     * @param page its size
     * @param pages how many are in use
     * @param root the page where the list of buckets begins
     */
    private record Meta(long page, long pages, long txid, long root) {}

    private static Optional<Meta> meta(BackendSummary.Source in, long at) throws IOException {
        byte[] bytes = in.read(at, META);
        ByteBuffer fields = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        boolean whole =
                fields.getInt(16) == MAGIC
                        && fields.getInt(20) == VERSION
                        && fields.getInt(24) > 0
                        && fields.getLong(72) == fnv1a(bytes, 16, 72);
        return whole
                ? Optional.of(
                        new Meta(
                                fields.getInt(24),
                                fields.getLong(56),
                                fields.getLong(64),
                                fields.getLong(32)))
                : Optional.empty();
    }

    static long fnv1a(byte[] bytes, int from, int to) {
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

        /** The key of an entry of a leaf. */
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
