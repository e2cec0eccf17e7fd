package dev.rappel.engine.value;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses and formats durations such as {@code 90s}, {@code 1m30s}, {@code 250ms}, {@code 1.5h} and
 * {@code 2d}. A bare number is rejected because its unit is ambiguous.
 */
public final class DurationText {
    private static final Pattern PATTERN = Pattern.compile("(?:[0-9]{1,12}(?:\\.[0-9]{1,9})?(?:ms|us|ns|[smhd]) ?)+");
    private static final Pattern PART = Pattern.compile("([0-9]{1,12})(?:\\.([0-9]{1,9}))?(ms|us|ns|[smhd])");

    /**
     * The maximum duration, 100 years, in nanoseconds. The sum of two such durations still fits in a {@code long}.
     */
    private static final long MAX_NANOS = Duration.ofDays(36_500).toNanos();

    private DurationText() {}

    /** Parses a duration; empty if it is malformed or exceeds 100 years. */
    public static Optional<Duration> parse(String written) {
        if (written.length() > 100 || !PATTERN.matcher(written).matches()) {
            return Optional.empty();
        }
        // Sum in a long, because Duration would use arbitrary-precision arithmetic.
        long sum = 0;
        Matcher part = PART.matcher(written);
        while (part.find()) {
            long unit = unit(part.group(3));
            long whole = Long.parseLong(part.group(1));
            if (whole > MAX_NANOS / unit) {
                return Optional.empty();
            }
            sum += whole * unit + fraction(part.group(2), unit);
            if (sum > MAX_NANOS) {
                return Optional.empty();
            }
        }
        return Optional.of(Duration.ofNanos(sum));
    }

    private static long fraction(@Nullable String digits, long unit) {
        if (digits == null) {
            return 0;
        }
        long divisor = 1;
        for (int i = 0; i < digits.length(); i++) {
            divisor *= 10;
        }
        long parts = Long.parseLong(digits);
        // Units of a second or more are exact multiples of every divisor.
        return unit >= divisor ? parts * (unit / divisor) : parts * unit / divisor;
    }

    /** The length of a unit in nanoseconds. */
    private static long unit(String name) {
        return switch (name) {
            case "ns" -> 1;
            case "us" -> 1_000;
            case "ms" -> 1_000_000;
            case "s" -> 1_000_000_000;
            case "m" -> 60_000_000_000L;
            case "h" -> 3_600_000_000_000L;
            default -> 86_400_000_000_000L;
        };
    }

    /**
     * Formats a duration as {@link #parse} accepts it: {@code 1m30s}, {@code 250ms}, {@code 0s}.
     */
    public static String print(Duration duration) {
        if (duration.isZero()) {
            return "0s";
        }
        StringBuilder text = new StringBuilder();
        part(text, duration.toDays(), "d");
        part(text, duration.toHoursPart(), "h");
        part(text, duration.toMinutesPart(), "m");
        part(text, duration.toSecondsPart(), "s");
        int nanos = duration.toNanosPart();
        part(text, nanos / 1_000_000, "ms");
        part(text, nanos / 1_000 % 1_000, "us");
        part(text, nanos % 1_000, "ns");
        return text.toString();
    }

    private static void part(StringBuilder text, long number, String unit) {
        if (number != 0) {
            text.append(number).append(unit);
        }
    }
}
