package dev.rappel.engine.journal;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Ledger;
import java.util.List;

/** Gives tests in other packages the ledger after each event of a run, without folding every prefix again. */
public final class IncrementalLedger {
    private final LedgerFold fold = new LedgerFold();

    /** Returns the ledger after the last of these events. */
    public static Ledger afterAll(List<Event> events) {
        LedgerFold fold = new LedgerFold();
        events.forEach(fold::apply);
        return fold.ledger();
    }

    public Ledger after(Event event) {
        fold.apply(event);
        return fold.ledger();
    }
}
