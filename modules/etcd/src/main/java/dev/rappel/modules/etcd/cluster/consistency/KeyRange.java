package dev.rappel.modules.etcd.cluster.consistency;

import dev.rappel.modules.etcd.access.rpc.KeyPage;
import java.util.Arrays;
import java.util.Optional;

/**
 * The keys that one request asks for: those from {@code start} that begin with {@code prefix}.
 *
 * <p>Whatever its limit, a request walks the member's index up to the end of its range, and no write is applied meanwhile
 * (server/storage/mvcc/index.go). So after a full page the range narrows to the prefix that its keys share, and widens
 * only when that is exhausted. Keys have one character for each byte.
 *
 * @param widening how many bytes to drop from the prefix next. It doubles, because a long prefix has many empty ancestors
 */
record KeyRange(String start, String prefix, int widening) {
    /** As a start, it is the first key; as an end, it stands for none. */
    private static final String ZERO = "\0";

    private static final char LAST_BYTE = 0xff;

    static final KeyRange ALL = new KeyRange(ZERO, "", 1);

    String end() {
        for (int last = prefix.length() - 1; last >= 0; last--) {
            if (prefix.charAt(last) != LAST_BYTE) {
                return prefix.substring(0, last) + (char) (prefix.charAt(last) + 1);
            }
        }
        return ZERO;
    }

    /** Returns the range that follows a page of this one; empty after the last key. */
    Optional<KeyRange> after(KeyPage page) {
        if (page.more()) {
            String first = page.entries().getFirst().key();
            String last = page.entries().getLast().key();
            int mismatch = Arrays.mismatch(first.toCharArray(), last.toCharArray());
            return Optional.of(new KeyRange(last + ZERO, mismatch < 0 ? last : last.substring(0, mismatch), 1));
        }
        if (end().equals(ZERO)) {
            return Optional.empty();
        }
        String shorter = prefix.substring(0, Math.max(0, prefix.length() - widening));
        return Optional.of(new KeyRange(end(), shorter, 2 * widening));
    }
}
