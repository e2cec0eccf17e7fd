package dev.rappel.engine.run.guard;

import dev.rappel.engine.ledger.Entry;

/** A change that a service has, or may have, overwritten before loading it. */
record LostChange(Entry change, String why) {}
