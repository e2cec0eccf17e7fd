package dev.rappel.modules.packages;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.modules.systemd.PlannedUnitState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * The services that packages ship, which their maintainer scripts may restart or stop.
 *
 * @param owned the names of the unit files of each package, templates included
 * @param active the host's active services
 */
public record PackageUnits(Map<String, Set<String>> owned, Set<String> active) {
    static final PackageUnits NONE = new PackageUnits(Map.of(), Set.of());

    public PackageUnits {
        owned = Map.copyOf(owned);
        active = Set.copyOf(active);
    }

    /** Parses the output of {@code package-units.sh}, ignoring other lines. */
    static PackageUnits parse(List<String> lines) {
        Map<String, Set<String>> owned = new HashMap<>();
        Set<String> active = new HashSet<>();
        for (String line : lines) {
            String[] words = line.split(" ", -1);
            if (words.length == 3 && words[0].equals("owns")) {
                owned.computeIfAbsent(words[1], _ -> new HashSet<>()).add(words[2]);
            } else if (words.length == 2 && words[0].equals("active")) {
                active.add(words[1]);
            }
        }
        return new PackageUnits(owned, active);
    }

    /** Returns a copy that reflects the services that earlier tasks start and stop. */
    PackageUnits after(List<Act> earlier) {
        Set<String> predicted = new HashSet<>(active);
        earlier.stream().flatMap(act -> act.effects(PlannedUnitState.class)).forEachOrdered(planned -> {
            if (planned.running()) {
                predicted.add(planned.unit());
            } else {
                predicted.remove(planned.unit());
            }
        });
        return new PackageUnits(owned, predicted);
    }

    /** Returns the active services that these changes interrupt, by name. */
    SequencedMap<String, Disruption.Extent> interruptedBy(List<PackagePlan.Changed> changes) {
        SequencedMap<String, Disruption.Extent> interrupted = new TreeMap<>();
        for (PackagePlan.Changed change : changes) {
            Set<String> files = owned.getOrDefault(change.name(), Set.of());
            for (String unit : active) {
                if (change.before().isEmpty() || !(files.contains(unit) || files.contains(template(unit)))) {
                    continue;
                }
                if (change.after().isEmpty()) {
                    interrupted.put(unit, Disruption.Extent.LASTING);
                } else {
                    interrupted.putIfAbsent(unit, Disruption.Extent.UNKNOWN);
                }
            }
        }
        return interrupted;
    }

    private static String template(String unit) {
        return unit.replaceFirst("@.*\\.", "@.");
    }
}
