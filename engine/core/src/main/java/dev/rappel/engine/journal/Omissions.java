package dev.rappel.engine.journal;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.OpenHooks;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.resume.ResumeHazards;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds what a run or an {@code undo} has not done, although nothing has failed. What the operator has excluded with
 * {@code -l} or {@code --skip} was not asked for.
 */
public final class Omissions {
    private Omissions() {}

    /** Returns a line for each omission of a run that has completed its plan, and has left this ledger. */
    public static List<String> of(Ledger ledger, Plan plan) {
        List<String> lines = new ArrayList<>();
        if (ledger.isUndo()) {
            lines.addAll(notUndone(ledger, ledger.undoing()::contains));
            ledger.due().stream()
                    .filter(due -> ledger.undoing().contains(due.host())
                            && !due.titles().isEmpty())
                    .forEach(due -> lines.add(due.line()));
            plan.hazards().stream()
                    .filter(hazard -> hazard.name().equals(ResumeHazards.UNDO_WITHOUT_HOOKS.name()))
                    .forEach(hazard -> lines.add(String.join(", ", hazard.hosts()) + "  the hooks have not run"));
        }
        ledger.openHooks().stream().filter(open -> includes(ledger, open)).forEach(open -> lines.add(open.line()));
        return lines;
    }

    /** Whether a due hook is an omission. It is none if its host is left out, or if the playbook has stopped its service. */
    public static boolean includes(Ledger ledger, OpenHooks open) {
        return !open.titles().isEmpty()
                && !ledger.leftOut().contains(open.host())
                && (ledger.isUndo() || !ledger.hasStoppedOnPurpose(open.host()));
    }

    /** Returns a line for the changes to the selected hosts that no {@code undo} reverts. */
    static List<String> notUndone(Ledger ledger, Predicate<String> selected) {
        Map<String, Set<String>> hostsByChange = new LinkedHashMap<>();
        List<Entry> changes =
                ledger.undoable().values().stream().flatMap(List::stream).toList();
        for (Entry change : Entry.withoutRetriedCommands(changes)) {
            // An undo restores the service of a command that does nothing else.
            boolean stays = change.isIrreversible() && !change.isFailedCheck() && !change.onlyControlsServices();
            if (stays && selected.test(change.place().host())) {
                hostsByChange
                        .computeIfAbsent(
                                "\"" + change.place().title() + "\" cannot be undone", _ -> new LinkedHashSet<>())
                        .add(change.place().host());
            }
        }
        for (HostRecord taken : ledger.records()) {
            if (taken.moment() == HostRecord.Moment.KEPT && selected.test(taken.host())) {
                taken.states()
                        .forEach(kept -> hostsByChange
                                .computeIfAbsent(kept.subject() + " is not reverted", _ -> new LinkedHashSet<>())
                                .add(taken.host()));
            }
        }
        return hostsByChange.entrySet().stream()
                .map(change -> String.join(", ", change.getValue()) + "  " + change.getKey())
                .toList();
    }
}
