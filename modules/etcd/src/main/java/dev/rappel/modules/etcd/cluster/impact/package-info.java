/**
 * Estimates what etcd's clients notice of a change.
 *
 * <p>{@code ClientEstimate.of} is the pure function behind a plan's forecast. The modules that avoid a stall ask the
 * same {@code WalScan} and {@code HashCost} whether they must. Nothing here changes a cluster, or knows a module.
 */
@NullMarked
package dev.rappel.modules.etcd.cluster.impact;

import org.jspecify.annotations.NullMarked;
