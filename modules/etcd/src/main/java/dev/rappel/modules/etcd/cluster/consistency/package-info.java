/**
 * Compares the data of a cluster's members, and says what to do if it differs.
 *
 * <p>Removing a member is left to {@code job.membership}.
 *
 * <p>{@code DataComparator} is the only code that compares the members' data. It returns a {@code DataComparison}, on
 * which {@code Diagnosis} and {@code DivergenceRules} decide without I/O. Where a {@code HashRound} would stall
 * the members, a {@code GentleComparison} comes first. The tasks of a run share one comparison through {@code HostAccess.runScoped}.
 */
@NullMarked
package dev.rappel.modules.etcd.cluster.consistency;

import org.jspecify.annotations.NullMarked;
