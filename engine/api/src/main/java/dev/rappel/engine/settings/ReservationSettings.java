package dev.rappel.engine.settings;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import java.time.Duration;

/** @param timeout how long a run waits for a cluster that another run has reserved */
public record ReservationSettings(
        @DefaultFromVariable(TIMEOUT_VARIABLE) @DefaultValue("5m")
        Duration timeout) {
    public static final String TIMEOUT_VARIABLE = "rappel_reservation_timeout";
}
