package dev.rappel.modules.control;

import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.MutuallyExclusive;
import java.time.Duration;
import java.util.Optional;

/** Arguments of {@code pause}. Names follow Ansible where the meaning is the same. */
@MutuallyExclusive({"seconds", "minutes"})
public record PauseArguments(
        @Doc("The length of the pause in seconds.") @ExampleValue("30")
        Optional<Integer> seconds,

        @Doc("The length of the pause in minutes.") @ExampleValue("5")
        Optional<Integer> minutes,

        @Doc("A prompt for the operator, who continues by pressing Enter. Without a duration, the task waits"
                + " indefinitely and requires a terminal.")
        @ExampleValue("Has traffic been drained from {{inventory_hostname}}?")
        Optional<String> prompt) {

    private static final Duration MAX_PAUSE = Duration.ofDays(7);

    public PauseArguments {
        check("seconds", seconds.map(Duration::ofSeconds));
        check("minutes", minutes.map(Duration::ofMinutes));
    }

    private static void check(String name, Optional<Duration> time) {
        if (time.isPresent() && (time.get().isNegative() || time.get().compareTo(MAX_PAUSE) > 0)) {
            throw new IllegalArgumentException("`" + name + "` must be between 0 and seven days");
        }
    }

    /** The length of the pause, if specified. */
    Optional<Duration> time() {
        return seconds.map(Duration::ofSeconds).or(() -> minutes.map(Duration::ofMinutes));
    }

    /** Whether to prompt the operator: true if there is a prompt or no duration. */
    public boolean isInteractive() {
        return prompt.isPresent() || time().isEmpty();
    }
}
