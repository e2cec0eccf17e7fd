/** What a run has recorded and learned so far. Must not change a host or schedule work. */
@NullMarked
package dev.rappel.engine.run.state;

import org.jspecify.annotations.NullMarked;
