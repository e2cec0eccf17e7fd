package dev.rappel.modules.systemd;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses time spans as printed by {@code systemctl show}, such as {@code 1min 30s}. */
// See format_timespan() in systemd's time-util.c: only spans below a minute have a fraction.
public final class SystemdTimeSpan {
    private static final Pattern PART = Pattern.compile("(\\d+)(?:\\.(\\d{1,6}))?(y|month|w|d|h|min|s|ms|us)(?: |$)");

    /** The length of each unit in microseconds. */
    private static final Map<String, Long> UNITS = Map.of(
            "y", 31_557_600_000_000L,
            "month", 2_629_800_000_000L,
            "w", 604_800_000_000L,
            "d", 86_400_000_000L,
            "h", 3_600_000_000L,
            "min", 60_000_000L,
            "s", 1_000_000L,
            "ms", 1_000L,
            "us", 1L);

    private SystemdTimeSpan() {}

    /** Returns empty for {@code infinity} and for invalid input. */
    public static Optional<Duration> parse(String shown) {
        Matcher part = PART.matcher(shown);
        long sum = 0;
        int end = 0;
        while (part.find() && part.start() == end) {
            long unit = Objects.requireNonNull(UNITS.get(part.group(3)));
            String fraction = Objects.requireNonNullElse(part.group(2), "0");
            sum += Long.parseLong(part.group(1)) * unit;
            sum += (long) (Double.parseDouble("0." + fraction) * unit);
            end = part.end();
        }
        return end > 0 && end == shown.length()
                ? Optional.of(Duration.ofNanos(sum * 1000))
                : shown.equals("0") ? Optional.of(Duration.ZERO) : Optional.empty();
    }
}
