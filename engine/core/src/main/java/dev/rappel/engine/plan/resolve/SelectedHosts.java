package dev.rappel.engine.plan.resolve;

import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.StoredValues;
import dev.rappel.engine.ledger.TaskOutcome;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.value.Value;
import java.util.List;

/** Applies the {@link HostSelection} of each play, in a plan and in a run. */
public final class SelectedHosts {
    private final CallResolver calls;
    private final LearnedValues values;

    public SelectedHosts(CallResolver calls, LearnedValues values) {
        this.calls = calls;
        this.values = values;
    }

    /** Returns the play with the selected hosts, or with all that may be selected if that is not known yet. */
    public Play narrow(Play play) {
        return play.selection()
                .flatMap(selection ->
                        play.hosts().stream().findFirst().flatMap(any -> selection.hosts(values.bindings(any))))
                .map(play::only)
                .orElse(play);
    }

    /**
     * Replaces the groups that a play has built with those that the resumed run has acted on. What they were derived
     * from, such as the leader, may have changed because of that run.
     */
    public void restoreGroups(Play play, int number) {
        Ledger ledger = calls.resumedLedger();
        List<TaskOutcome> recorded = ledger.outcomes().stream()
                .filter(outcome -> outcome.place().play() == number && outcome.isPinnedBy(ledger.entries()))
                .toList();
        if (recorded.stream().anyMatch(outcome -> StoredValues.isIncomplete(outcome.facts()))) {
            return;
        }
        recorded.stream()
                .flatMap(outcome -> outcome.facts().fields().keySet().stream())
                .distinct()
                .forEach(name -> play.hosts().forEach(host -> values.put(host, name, new Value.Nothing())));
        for (TaskOutcome outcome : recorded) {
            outcome.facts()
                    .fields()
                    .forEach((name, value) -> values.put(outcome.place().host(), name, value));
        }
    }
}
