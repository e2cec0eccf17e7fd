/** Exports the outcome of a command and the figures of its tasks for Prometheus. It knows no service. */
@NullMarked
package dev.rappel.cli.metrics;

import org.jspecify.annotations.NullMarked;
