package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.SettledSafeguard;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.PendingChange;
import dev.rappel.engine.module.Safeguard;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;

/** Predicts which {@link Safeguard}s a run will take. It is told the planned work in the order of the run. */
public final class SafeguardPlanner {
    private final List<SettledSafeguard> settled;
    private final NavigableMap<Long, Safeguard.Work> work = new TreeMap<>();

    /** @param modules returns the name of a task's module */
    public SafeguardPlanner(Ledger resumed, Function<Place, String> modules) {
        settled = new ArrayList<>(resumed.safeguards());
        // What a playbook has saved before its own change does not precede the undo of that change.
        if (!resumed.isUndo()) {
            work.putAll(SettledSafeguard.workOf(resumed.entries(), modules));
        }
    }

    void add(String host, PendingChange change) {
        work.put(nextEntry(), new Safeguard.Work(host, change.module(), change.acts(), Optional.empty()));
    }

    /** Returns the notices of those that are due after the work so far. */
    public Notices preview(List<Safeguard> safeguards) throws Failure, InterruptedException {
        Notices notices = Notices.NONE;
        for (Safeguard safeguard : safeguards) {
            OptionalLong since = SettledSafeguard.dueSince(safeguard, settled);
            if (since.isPresent()) {
                Safeguard.Outcome outcome = safeguard.preview(
                        List.copyOf(work.tailMap(since.getAsLong()).values()));
                settled.add(new SettledSafeguard(safeguard.change(), List.copyOf(outcome.members()), nextEntry()));
                notices = notices.and(outcome.notices());
            }
        }
        return notices;
    }

    private long nextEntry() {
        long afterWork = work.isEmpty() ? 0 : work.lastKey() + 1;
        return settled.isEmpty()
                ? afterWork
                : Math.max(afterWork, settled.getLast().nextEntry());
    }
}
