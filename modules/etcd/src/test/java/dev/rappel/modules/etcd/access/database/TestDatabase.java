package dev.rappel.modules.etcd.access.database;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/** The smallest etcd database that has these values, in bbolt's layout. */
public record TestDatabase(String version, long index, long revision, int members, boolean auth) {
    private static final int PAGE = 4096;
    private static final int HEADER = 16;
    private static final int BUCKET = 1;

    public byte[] bytes() {
        Map<String, byte[]> listed = new TreeMap<>();
        for (int id = 1; id <= members; id++) {
            listed.put(
                    "m" + id,
                    ascii("{\"id\":%1$d,\"name\":\"m%1$d\",\"peerURLs\":[\"http://m%1$d:2380\"]}".formatted(id)));
        }
        Map<String, byte[]> buckets = Map.of(
                "auth", bucket(Map.of("authEnabled", new byte[] {(byte) (auth ? 1 : 0)})),
                "cluster", bucket(Map.of("clusterVersion", ascii(version))),
                "members", bucket(listed),
                "meta", bucket(Map.of("consistent_index", number(index), "finishedCompactRev", number(revision))));
        ByteBuffer file = ByteBuffer.allocate(4 * PAGE).order(ByteOrder.LITTLE_ENDIAN);
        for (int meta : new int[] {0, PAGE}) {
            file.putInt(meta + 16, 0xED0CDAED).putInt(meta + 20, 2).putInt(meta + 24, PAGE);
            file.putLong(meta + 32, 3).putLong(meta + 56, 4);
            file.putLong(meta + 72, BoltTree.fnv1a(file.array(), meta + 16, meta + 72));
        }
        return file.put(3 * PAGE, leaf(buckets, BUCKET)).array();
    }

    /** A bucket whose root is page 0 has its page inline. */
    private static byte[] bucket(Map<String, byte[]> entries) {
        byte[] page = leaf(entries, 0);
        return ByteBuffer.allocate(HEADER + page.length).put(HEADER, page).array();
    }

    private static byte[] leaf(Map<String, byte[]> entries, int flags) {
        ByteBuffer page = ByteBuffer.allocate(PAGE).order(ByteOrder.LITTLE_ENDIAN);
        page.putShort(8, (short) 2).putShort(10, (short) entries.size()).position(HEADER * (entries.size() + 1));
        int element = HEADER;
        for (Map.Entry<String, byte[]> entry : new TreeMap<>(entries).entrySet()) {
            page.putInt(element, flags)
                    .putInt(element + 4, page.position() - element)
                    .putInt(element + 8, entry.getKey().length())
                    .putInt(element + 12, entry.getValue().length);
            page.put(ascii(entry.getKey())).put(entry.getValue());
            element += HEADER;
        }
        return Arrays.copyOf(page.array(), page.position());
    }

    private static byte[] number(long value) {
        return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
