/**
 * Human-readable views of plans and runs.
 *
 * <p>A run sends every {@link dev.rappel.engine.event.Event} to one {@link dev.rappel.engine.event.EventListener}.
 * The console output, JSON lines and HTML report are built from those events alone, so they are always consistent.
 *
 * <p>This package must not depend on how tasks are executed.
 */
@NullMarked
package dev.rappel.engine.report;

import org.jspecify.annotations.NullMarked;
