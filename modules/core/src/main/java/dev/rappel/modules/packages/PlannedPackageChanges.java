package dev.rappel.modules.packages;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Effect;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Records that a planned action changes packages. Afterwards the host may need to be rebooted, and services may need
 * to be restarted.
 */
public record PlannedPackageChanges(List<PackagePlan.Changed> changes) implements Effect {
    public PlannedPackageChanges {
        changes = List.copyOf(changes);
    }

    Act.Kind kind() {
        if (changes.stream().allMatch(change -> change.before().isEmpty())) {
            return Act.Kind.CREATE;
        }
        return changes.stream().allMatch(change -> change.after().isEmpty()) ? Act.Kind.REMOVE : Act.Kind.CHANGE;
    }

    /** Returns one line per package. */
    List<String> lines() {
        boolean alike = kind() != Act.Kind.CHANGE;
        return changes.stream()
                .map(change -> alike ? change.plain() : change.text())
                .toList();
    }

    @Override
    public Map<String, String> details() {
        return changes.stream()
                .collect(Collectors.toMap(
                        PackagePlan.Changed::name,
                        change -> change.toEffect(PackageUnits.NONE).detail(),
                        (one, other) -> one + ", " + other));
    }
}
