package dev.rappel.engine.value;

import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An amount of data. Units follow IEC 80000-13: {@code kB}, {@code MB}, {@code GB}, {@code TB} are
 * powers of 1000; {@code KiB}, {@code MiB}, {@code GiB}, {@code TiB} are powers of 1024. A bare
 * number or a single-letter unit such as {@code 2G} is rejected as ambiguous.
 *
 * @param bytes not negative
 * @param written the original text
 */
public record DataSize(long bytes, String written) implements Value.Scalar, Comparable<DataSize> {
    private static final Pattern PATTERN = Pattern.compile("([0-9]{1,18}(?:\\.[0-9]{1,9})?) ?([A-Za-z]{1,3})");
    private static final Map<String, Long> UNITS = Map.ofEntries(
            Map.entry("B", 1L),
            Map.entry("kB", 1_000L),
            Map.entry("KB", 1_000L),
            Map.entry("MB", 1_000_000L),
            Map.entry("GB", 1_000_000_000L),
            Map.entry("TB", 1_000_000_000_000L),
            Map.entry("KiB", 1L << 10),
            Map.entry("MiB", 1L << 20),
            Map.entry("GiB", 1L << 30),
            Map.entry("TiB", 1L << 40));

    public DataSize {
        if (bytes < 0) {
            throw new IllegalArgumentException("a size must not be negative");
        }
    }

    /** Parses a size; empty if it is malformed, a fractional number of bytes, or above 2^63 - 1. */
    public static Optional<DataSize> parse(String written) {
        Matcher form = PATTERN.matcher(written.strip());
        if (!form.matches()) {
            return Optional.empty();
        }
        Long unit = UNITS.get(form.group(2));
        if (unit == null) {
            return Optional.empty();
        }
        try {
            BigDecimal bytes = new BigDecimal(form.group(1)).multiply(BigDecimal.valueOf(unit));
            return Optional.of(new DataSize(bytes.longValueExact(), written));
        } catch (ArithmeticException e) {
            return Optional.empty();
        }
    }

    @Override
    public int compareTo(DataSize other) {
        return Long.compare(bytes, other.bytes);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof DataSize size && size.bytes == bytes;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(bytes);
    }

    @Override
    public String toString() {
        return written;
    }
}
