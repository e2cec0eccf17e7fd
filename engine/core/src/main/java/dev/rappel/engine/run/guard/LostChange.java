package dev.rappel.engine.run.guard;

import dev.rappel.engine.ledger.Entry;

/**
 * A change that a service has, or may have, overwritten before loading it.
 *
 * @param suspected whether a later task may have overwritten it instead
 */
record LostChange(Entry change, String why, boolean suspected) {}
