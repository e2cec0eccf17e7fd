package dev.rappel.modules.command;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.ScriptFactory;
import java.time.Duration;

/** Detects a {@code disrupts} that names no unit, for which no guard would be consulted. */
final class DisruptedUnitCheck {
    private static final String SCRIPT = ScriptFactory.text(DisruptedUnitCheck.class, "unit-exists.sh");

    /** How long a host's answer is reused, since every host that lacks the unit queries the others. */
    private static final Duration CACHE_TTL = Duration.ofMinutes(1);

    private DisruptedUnitCheck() {}

    /** Whether the unit exists neither on this host nor on another reachable host of the play. */
    static boolean isMissingEverywhere(HostAccess host, String unit) throws Failure, InterruptedException {
        if (!isMissing(host, unit)) {
            return false;
        }
        for (HostAccess other : host.partitionHosts()) {
            try {
                if (!other.name().equals(host.name()) && !isMissing(other, unit)) {
                    return false;
                }
            } catch (Failure unreachable) {
                // That host's own task reports it.
            }
        }
        return true;
    }

    private static boolean isMissing(HostAccess host, String unit) throws Failure, InterruptedException {
        Script script = ScriptFactory.reading(SCRIPT, unit)
                .withImpact(new Script.Impact.Shared("unit exists " + unit, CACHE_TTL));
        return host.run(script).out().strip().equals("missing");
    }
}
