package dev.rappel.modules.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HazardKind;
import dev.rappel.engine.module.HazardSource;
import dev.rappel.engine.plan.Acceptances;
import java.util.List;

/** Assertions about the hazards that a module or a guard passes to the engine. */
public final class HazardAssertions {
    private HazardAssertions() {}

    /** Asserts that all hazards have this name and are open, and that {@code --accept NAME} leaves none open. */
    public static void assertOpenUntilAccepted(List<Hazard> raised, String name) {
        assertThat(raised).extracting(Hazard::name).containsOnly(name);
        assertThat(raised).noneMatch(Hazard::isAccepted);
        assertThat(HazardSource.installed())
                .filteredOn(kind -> !kind.needsWaiver())
                .extracting(HazardKind::name)
                .as("the names that --accept takes")
                .contains(name);
        assertThat(raised).map(Acceptances.of(List.of(name))::applyTo).allMatch(Hazard::isAcceptedByOption);
    }
}
