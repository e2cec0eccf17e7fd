package dev.rappel.engine.run.state;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.SettledSafeguard;
import dev.rappel.engine.module.Safeguard;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** Takes each {@link Safeguard} once. Thread-safe: a host waits while another takes the one that it needs too. */
public final class RunSafeguards {
    private final RunLog log;
    private final Plan plan;
    private final Lock lock = new ReentrantLock();

    RunSafeguards(RunLog log, Plan plan) {
        this.log = log;
        this.plan = plan;
    }

    /** @throws Failure if a hazard of one stops the run */
    public void take(Place place, List<Safeguard> safeguards) throws Failure, InterruptedException {
        for (Safeguard safeguard : safeguards) {
            lock.lockInterruptibly();
            try {
                takeIfDue(place, safeguard);
            } finally {
                lock.unlock();
            }
        }
    }

    private void takeIfDue(Place place, Safeguard safeguard) throws Failure, InterruptedException {
        OptionalLong since = SettledSafeguard.dueSince(safeguard, log.ledger().safeguards());
        if (since.isEmpty()) {
            return;
        }
        // What a playbook has saved before its own change does not precede the undo of that change.
        List<Entry> entries = log.ledger().isUndo() ? List.of() : log.ledger().all();
        Safeguard.Outcome outcome = safeguard.take(List.copyOf(SettledSafeguard.workOf(entries, this::moduleOf)
                .tailMap(since.getAsLong())
                .values()));
        log.notices().admit(place, outcome.notices());
        log.tryEmitDurably(new Event.SafeguardSettled(
                log.now(),
                place,
                safeguard.change(),
                outcome.members().stream().sorted().toList(),
                outcome.done()));
    }

    private String moduleOf(Place place) {
        return plan.plays().get(place.play()).tasks().get(place.task()).module();
    }
}
