package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.value.VersionNumber;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * A planned start or restart of a member.
 *
 * @param supervisor the supervisor that starts it
 * @param next the version that will start; empty if unknown
 * @param time how long it may take to start serving
 */
public record PlannedMemberStart(Supervisor supervisor, Optional<VersionNumber> next, Duration time) implements Effect {
    public static PlannedMemberStart of(Act act) {
        return act.effects(PlannedMemberStart.class).findFirst().orElseThrow();
    }

    /** Omits the script's parameters, which are timeouts and versions that a plan does not predict. */
    @Override
    public Map<String, String> details() {
        return Map.of("action", "start");
    }
}
