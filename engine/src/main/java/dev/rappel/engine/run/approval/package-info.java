/** Checks that a run performs only what its plan has approved. Must not change a host or depend on guards. */
@NullMarked
package dev.rappel.engine.run.approval;

import org.jspecify.annotations.NullMarked;
