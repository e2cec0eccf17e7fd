package dev.rappel.engine.value;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A version number such as {@code 3.6.14} or {@code v3.6.0-rc.1+build.5}.
 *
 * <p>Components are compared numerically, so 3.10 is later than 3.9; missing components count as
 * zero. A pre-release precedes its release, and pre-releases are ordered as in Semantic Versioning
 * 2.0.0, section 11. Build metadata after {@code +} is ignored, and equality is consistent with the
 * ordering.
 *
 * @param parts the numeric components; at least one
 * @param preRelease the part after {@code -}; empty for a release
 * @param written the original text
 */
public record VersionNumber(List<Long> parts, String preRelease, String written)
        implements Value.Scalar, Comparable<VersionNumber> {
    private static final int MAX_PARTS = 8;
    private static final String IDENTIFIERS = "[0-9A-Za-z-]++(?:\\.[0-9A-Za-z-]++)*+";
    private static final Pattern SYNTAX = Pattern.compile(
            "v?(?<parts>\\d{1,18}+(?:\\.\\d{1,18}+)*+)(?:-(?<pre>" + IDENTIFIERS + "))?(?:\\+" + IDENTIFIERS + ")?");

    public VersionNumber {
        if (parts.isEmpty()) {
            throw new IllegalArgumentException("a version has at least one part");
        }
        parts = List.copyOf(parts);
    }

    /** Parses a version; empty if it is malformed. */
    public static Optional<VersionNumber> parse(String written) {
        Matcher version = SYNTAX.matcher(written);
        if (!version.matches()) {
            return Optional.empty();
        }
        List<Long> parts = Stream.of(version.group("parts").split("\\."))
                .map(Long::valueOf)
                .toList();
        String pre = Objects.requireNonNullElse(version.group("pre"), "");
        return parts.size() > MAX_PARTS ? Optional.empty() : Optional.of(new VersionNumber(parts, pre, written));
    }

    public long major() {
        return part(0);
    }

    public long minor() {
        return part(1);
    }

    public long patch() {
        return part(2);
    }

    private long part(int index) {
        return index < parts.size() ? parts.get(index) : 0;
    }

    @Override
    public int compareTo(VersionNumber other) {
        for (int i = 0; i < Math.max(parts.size(), other.parts.size()); i++) {
            int order = Long.compare(part(i), other.part(i));
            if (order != 0) {
                return order;
            }
        }
        if (preRelease.isEmpty() || other.preRelease.isEmpty()) {
            return Boolean.compare(preRelease.isEmpty(), other.preRelease.isEmpty());
        }
        return Arrays.compare(
                preRelease.split("\\.", -1), other.preRelease.split("\\.", -1), VersionNumber::compareIdentifiers);
    }

    private static int compareIdentifiers(String mine, String theirs) {
        boolean number = isDigits(mine);
        if (number != isDigits(theirs)) {
            return number ? -1 : 1;
        }
        return number ? new BigInteger(mine).compareTo(new BigInteger(theirs)) : mine.compareTo(theirs);
    }

    private static boolean isDigits(String text) {
        return !text.isEmpty() && text.chars().allMatch(c -> c >= '0' && c <= '9');
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof VersionNumber version && compareTo(version) == 0;
    }

    @Override
    public int hashCode() {
        int last = parts.size();
        while (last > 1 && parts.get(last - 1) == 0) {
            last--;
        }
        // Pre-releases "1" and "01" are equal, so their text must not affect the hash.
        return parts.subList(0, last).hashCode() * 31 + (preRelease.isEmpty() ? 0 : 1);
    }

    @Override
    public String toString() {
        return written;
    }
}
