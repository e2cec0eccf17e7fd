package dev.rappel.modules.control;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import java.time.Duration;

/** Arguments of {@code timestamp}. */
public record TimestampArguments(
        @Doc("The duration to add to the current time.") @DefaultValue("0s") @ExampleValue("2h")
        Duration offset) {

    /** Keeps the year within the four digits of RFC 3339. */
    private static final Duration MAX_OFFSET = Duration.ofDays(36_500);

    public TimestampArguments {
        if (offset.compareTo(MAX_OFFSET) > 0) {
            throw new IllegalArgumentException("`offset` must be at most " + MAX_OFFSET.toDays() + "d");
        }
    }
}
