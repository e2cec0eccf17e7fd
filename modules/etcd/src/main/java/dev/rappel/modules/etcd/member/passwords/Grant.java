package dev.rappel.modules.etcd.member.passwords;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Permission;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A permission of a role.
 *
 * @param end exclusive; empty for a single key, and a zero byte for a range without an end
 */
public record Grant(Access access, ByteString key, ByteString end) {
    private static final ByteString OPEN = ByteString.copyFrom(new byte[1]);
    private static final Comparator<ByteString> ORDER = ByteString.unsignedLexicographicalComparator();

    public enum Access {
        READ,
        WRITE,
        READWRITE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static Grant of(Permission stored) {
        return new Grant(Access.valueOf(stored.getPermType().name()), stored.getKey(), stored.getRangeEnd());
    }

    /** Returns the range that {@code etcdctl --prefix} grants. */
    public static Grant ofPrefix(Access access, String prefix) {
        if (prefix.isEmpty()) {
            return new Grant(access, OPEN, OPEN);
        }
        byte[] end = prefix.getBytes(StandardCharsets.UTF_8);
        end[end.length - 1]++; // UTF-8 has no byte 0xff
        return new Grant(access, ByteString.copyFromUtf8(prefix), ByteString.copyFrom(end));
    }

    public Permission toMessage() {
        return Permission.newBuilder()
                .setPermType(Permission.Type.valueOf(access.name()))
                .setKey(key)
                .setRangeEnd(end)
                .build();
    }

    /** Returns the prefix that this range stands for, if there is one. */
    public Optional<String> prefix() {
        return Stream.of("", key.toStringUtf8())
                .filter(prefix -> ofPrefix(access, prefix).equals(this))
                .findFirst();
    }

    public boolean hasRangeOf(Grant other) {
        return key.equals(other.key) && end.equals(other.end);
    }

    boolean includes(Grant other) {
        return (access == Access.READWRITE || access == other.access)
                && ORDER.compare(key, other.key) <= 0
                && (end.equals(OPEN) || (!other.end.equals(OPEN) && ORDER.compare(other.limit(), limit()) <= 0));
    }

    private ByteString limit() {
        return end.isEmpty() ? key.concat(OPEN) : end;
    }

    @Override
    public String toString() {
        String range = end.isEmpty()
                ? "the key " + key.toStringUtf8()
                : "the keys from " + key.toStringUtf8() + (end.equals(OPEN) ? "" : " up to " + end.toStringUtf8());
        return access + " on "
                + prefix().map(prefix -> prefix.isEmpty() ? "all keys" : "the prefix " + prefix)
                        .orElse(range);
    }
}
