package dev.rappel.cli.session;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;

/**
 * Orders runs by the time in their names. A run that starts after the clock was set back has a file with the time at
 * which it sorts instead.
 */
final class RunOrder {
    static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final String FILE = "sorts-at";

    private RunOrder() {}

    /** Returns text that sorts as the runs were started, to the second. */
    static String key(Path run) {
        String name = String.valueOf(run.getFileName());
        return shifted(run).map(TIME::format).orElse(name.substring(0, Math.max(0, name.lastIndexOf('-'))));
    }

    static Optional<Instant> shifted(Path run) {
        try {
            Path file = run.resolve(FILE);
            return Files.exists(file)
                    ? Optional.of(Instant.parse(Files.readString(file).strip()))
                    : Optional.empty();
        } catch (IOException | DateTimeParseException unreadable) {
            return Optional.empty();
        }
    }

    /** @param newest the run that sorted last before this one was created */
    static void placeAfter(Path newest, Path run, Instant now) throws IOException {
        String key = key(newest);
        if (key.matches("\\d{8}-\\d{6}") && key.compareTo(TIME.format(now)) > 0) {
            Files.writeString(run.resolve(FILE), TIME.parse(key, Instant::from).plusSeconds(1) + "\n");
        }
    }
}
