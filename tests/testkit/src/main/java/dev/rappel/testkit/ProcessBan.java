package dev.rappel.testkit;

import java.util.logging.Handler;
import java.util.logging.LogRecord;

/**
 * Fails a test of {@code ./mvnw test} that starts a process. The JDK logs each start, and {@code
 * .mvn/process-ban.properties} sends that log here.
 */
public final class ProcessBan extends Handler {
    @Override
    public void publish(LogRecord start) {
        throw new AssertionError("a test that starts a process needs @Tag(\"shell\"): " + start.getMessage());
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
