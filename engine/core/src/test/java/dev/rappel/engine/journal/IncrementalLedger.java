package dev.rappel.engine.journal;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Ledger;

/** Gives tests in other packages the ledger after each event of a run, without folding every prefix again. */
public final class IncrementalLedger {
    private final LedgerFold fold = new LedgerFold();

    public Ledger after(Event event) {
        fold.apply(event);
        return fold.ledger();
    }
}
