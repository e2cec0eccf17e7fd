package dev.rappel.engine.run.state;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Place;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * Holds a run after a changing act and before its end is journalled, so that a test can kill it exactly there. The run
 * creates a file that names the act, and goes on when the test deletes it. No option, property or environment variable
 * enables this: the test has to put the directory on the class path.
 */
final class TestHaltPoint {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    private static final Optional<Path> DIRECTORY = Optional.ofNullable(TestHaltPoint.class.getResource("halt-points"))
            .map(URL::toString)
            .map(URI::create)
            .map(Path::of);

    private TestHaltPoint() {}

    static void before(Event.ActEnded end) {
        if (DIRECTORY.isEmpty() || !end.act().kind().changes()) {
            return;
        }
        Place place = end.place();
        Path held = DIRECTORY
                .get()
                .resolve("%d %d %d %d %s %s"
                        .formatted(
                                place.play(),
                                place.task(),
                                place.iteration(),
                                end.number(),
                                end.remedy(),
                                place.host()));
        try {
            Files.createFile(held);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        while (Files.exists(held) && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }
}
