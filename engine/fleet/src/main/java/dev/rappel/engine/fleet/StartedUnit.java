package dev.rappel.engine.fleet;

import dev.rappel.engine.command.InferredEffects;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.ServiceStart;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A unit that a series of acts leaves running.
 *
 * @param certain false if a command may just as well have stopped it
 */
public record StartedUnit(String host, String unit, boolean certain) {
    /** Returns the units that these acts on a host start or restart, and do not stop afterwards. */
    public static List<StartedUnit> after(String host, List<Act> acts) {
        Map<String, StartedUnit> started = new LinkedHashMap<>();
        for (Effect effect : acts.stream().flatMap(StartedUnit::effects).toList()) {
            if (effect instanceof ServiceStart(Disruption.Unit(String name))) {
                started.put(shortName(name), new StartedUnit(host, shortName(name), true));
            } else if (effect instanceof Disruption(Disruption.Unit(String name), var extent)) {
                String unit = shortName(name);
                switch (extent) {
                    case TEMPORARY -> started.put(unit, new StartedUnit(host, unit, true));
                    case UNKNOWN -> started.put(unit, new StartedUnit(host, unit, false));
                    case LASTING, OUTAGE -> started.remove(unit);
                }
            }
        }
        return List.copyOf(started.values());
    }

    private static Stream<Effect> effects(Act act) {
        return Stream.concat(
                act.effects(InferredEffects.class).flatMap(inferred -> inferred.effects().stream()),
                act.effects().stream());
    }

    static String shortName(String unit) {
        return unit.replaceFirst("\\.service$", "");
    }

    public RunningService service() {
        return RunningService.named(host, unit);
    }
}
