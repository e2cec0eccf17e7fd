/** Reverts a host's changes from the ledger. Must not depend on task execution or scheduling. */
@NullMarked
package dev.rappel.engine.run.rollback;

import org.jspecify.annotations.NullMarked;
