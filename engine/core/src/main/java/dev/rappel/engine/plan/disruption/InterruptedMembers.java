package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.plan.observe.AffectedMember;
import java.util.List;
import java.util.Map;

/** The members that the guards have found among what each step of a play interrupts. */
public record InterruptedMembers(Map<Place, List<AffectedMember>> byStep) {

    public static final InterruptedMembers NONE = new InterruptedMembers(Map.of());

    public InterruptedMembers {
        byStep = Map.copyOf(byStep);
    }

    List<AffectedMember> at(Place step) {
        return byStep.getOrDefault(step, List.of());
    }

    List<String> servicesAt(Place step) {
        return at(step).stream().map(AffectedMember::service).distinct().toList();
    }
}
