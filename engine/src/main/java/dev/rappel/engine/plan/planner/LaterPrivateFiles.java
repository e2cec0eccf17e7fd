package dev.rappel.engine.plan.planner;

import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HiddenContent;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.disruption.PlannedStep;
import dev.rappel.engine.plan.disruption.PlayReview;
import dev.rappel.engine.plan.resolve.CallResolution;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Hides the content of a file that a later task of the play makes private, as {@code file: mode=0600} after a copy does. */
final class LaterPrivateFiles implements PlayReview {
    @Override
    public PlayPlan review(PlayPlan plan, PlannedPlay planned) {
        Map<String, List<HiddenContent.Restriction>> later = new HashMap<>();
        Map<Place, PlannedOutcome> hidden = new HashMap<>();
        for (PlannedStep step : planned.steps().reversed()) {
            if (!(step.resolution() instanceof CallResolution.Ready<?, ?> ready)) {
                continue;
            }
            List<HiddenContent.Restriction> restrictions = later.computeIfAbsent(ready.on(), _ -> new ArrayList<>());
            Place at = step.place();
            if (ready.diff() == HiddenContent.Request.NONE
                    && step.acts().stream().anyMatch(act -> isRestricted(act, restrictions))
                    && plan.outcomeAt(at) instanceof PlannedOutcome.Acts(var acts, var cannotUndo, var unknown)) {
                List<Act> marked = acts.stream()
                        .map(act -> isRestricted(act, restrictions)
                                ? act.withAddedEffects(List.of(HiddenContent.PRIVATE_FILE))
                                : act)
                        .toList();
                hidden.put(
                        new Place(plan.number(), at.task(), at.iteration(), at.host(), ""),
                        new PlannedOutcome.Acts(marked, cannotUndo, unknown));
            }
            step.acts()
                    .forEach(act -> act.effects(HiddenContent.Restriction.class).forEach(restrictions::add));
        }
        return plan.withOutcomes(hidden);
    }

    private static boolean isRestricted(Act act, List<HiddenContent.Restriction> restrictions) {
        return act.difference().isPresent()
                && !HiddenContent.hidesFile(act)
                && restrictions.stream().anyMatch(restriction -> restriction.hides(act.subject()));
    }
}
