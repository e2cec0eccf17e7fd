package dev.rappel.ansible.modules.time;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats times as Python prints them, for the results of Ansible's modules. */
public final class PythonTimeFormat {
    private static final DateTimeFormatter DATE_TIME = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd HH:mm:ss.SSSSSS", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private PythonTimeFormat() {}

    /** Formats a {@code datetime}, in UTC. */
    public static String of(Instant time) {
        return DATE_TIME.format(time);
    }

    /** Formats a {@code timedelta} of less than a day. */
    public static String of(Duration time) {
        return String.format(
                Locale.ROOT,
                "%d:%02d:%02d.%06d",
                time.toHours(),
                time.toMinutesPart(),
                time.toSecondsPart(),
                time.toNanosPart() / 1000);
    }
}
