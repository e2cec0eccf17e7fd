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
import java.util.function.Predicate;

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
            Predicate<String> isRestricted = file -> restrictions.stream().anyMatch(each -> each.hides(file));
            if (ready.diff() == HiddenContent.Request.NONE
                    && !step.acts().isEmpty()
                    && plan.outcomeAt(at) instanceof PlannedOutcome.Acts(var acts, var cannotUndo, var unknown)) {
                List<Act> marked = HiddenContent.withPrivateFiles(acts, isRestricted);
                if (!marked.equals(acts)) {
                    hidden.put(
                            new Place(plan.number(), at.task(), at.iteration(), at.host(), ""),
                            new PlannedOutcome.Acts(marked, cannotUndo, unknown));
                }
            }
            step.acts()
                    .forEach(act -> act.effects(HiddenContent.Restriction.class).forEach(restrictions::add));
        }
        return plan.withOutcomes(hidden);
    }
}
