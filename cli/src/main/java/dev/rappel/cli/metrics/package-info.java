/**
 * Exports the outcome of a command and the figures of its tasks for Prometheus. It knows no service.
 *
 * <p>{@code Module.metrics} turns a result into {@code Gauge} samples, which {@code CommandMetrics} exports.
 */
@NullMarked
package dev.rappel.cli.metrics;

import org.jspecify.annotations.NullMarked;
