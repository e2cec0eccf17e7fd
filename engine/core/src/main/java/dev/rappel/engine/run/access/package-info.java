/** The hosts as modules see them during a run, with reconnects. Must not depend on guards or scheduling. */
@NullMarked
package dev.rappel.engine.run.access;

import org.jspecify.annotations.NullMarked;
