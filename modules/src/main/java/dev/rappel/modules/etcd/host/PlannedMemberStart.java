package dev.rappel.modules.etcd.host;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The start of a member.
 *
 * @param supervisor what starts it
 * @param next the version that will start; empty where it is not known
 * @param time the longest time until the member serves
 * @param previous the version that ran before; empty where none did, or it is not known
 * @param reads the newest data that the program from before can read; empty where none ran
 */
record PlannedMemberStart(
        Supervisor supervisor,
        Optional<VersionNumber> next,
        Duration time,
        Optional<VersionNumber> previous,
        Optional<MinorVersion> reads)
        implements Effect {
    static PlannedMemberStart of(Act act) {
        return act.effects(PlannedMemberStart.class).findFirst().orElseThrow();
    }

    /** The script's parameters are timeouts and versions that a plan does not predict. */
    @Override
    public Map<String, String> details() {
        return Map.of("action", "start");
    }
}
