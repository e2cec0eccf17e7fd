package dev.rappel.engine.undo;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.MemberRestart;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import java.util.List;
import java.util.Optional;

/**
 * Creates changes whose undo is one step on a service. Each has the place and the ID of a real change, because the guards
 * and the journal know only those; its progress is never journalled.
 */
final class StandIns {
    static final String HAS_LOADED = ": it has loaded changes that are reverted";

    private StandIns() {}

    static Entry of(Entry source, Act act, List<Step> steps, List<Step> then) {
        return new Entry(
                        source.id(),
                        source.place(),
                        source.invocation(),
                        source.batch(),
                        new Entry.Intent(List.of(act), new Undo.Steps(steps, then), false, Optional.empty()),
                        Entry.Progress.NONE)
                .withStarted(1, List.of());
    }

    static Entry restart(Entry source, String unit) {
        return of(source, UnitVerb.RESTART.act(unit, HAS_LOADED), List.of(), List.of(UnitVerb.RESTART.step(unit)));
    }

    /** The interruption makes the rollback wait until the member serves. */
    static Entry restart(Entry source, String service, MemberRestart restart) {
        Act act = UnitVerb.RESTART
                .shown(restart.unit(), HAS_LOADED)
                .withAddedEffects(List.of(new Disruption(restart.target(), Disruption.Extent.TEMPORARY)));
        Interruption.Member member = new Interruption.Member(service, source.on(), restart.unit(), Optional.empty());
        return of(source, act, List.of(), List.of(restart.step()))
                .withStarted(
                        1, List.of(new Interruption(member, source.invocation().user(), true, true, true, false)));
    }
}
