package dev.rappel.engine.settings;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import java.time.Duration;

/**
 * How long a restarted unit without a main PID must keep a process.
 *
 * @param duration zero turns off the check for processes, also for units with a main PID
 */
public record RestartWatch(
        @DefaultFromVariable(VARIABLE) @DefaultValue("10s") Duration duration) {
    public static final String VARIABLE = "rappel_restart_watch";
}
