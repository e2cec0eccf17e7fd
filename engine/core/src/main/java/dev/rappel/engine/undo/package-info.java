/**
 * Plans a rollback or an {@code undo} from the ledger and the present state of the hosts. It changes no host.
 *
 * <p>{@link dev.rappel.engine.undo.ReversalPlanner} lists the steps. The decisions are pure functions in
 * {@code SubjectRules} and {@code UnitRules}; the classes around them gather their facts and carry out their results.
 *
 * <p>{@code SubjectDecisions} and {@code UnitDecisions} gather the facts. {@code RoundTripIT} checks the whole reversal
 * against an independent description of a real host.
 *
 * <p>Must not depend on events or on a run.
 *
 * <p>Terms. <i>forecast</i>: an inspection's prediction of its undo's result. <i>inspection</i>: a read-only undo step
 * that reports the state of its subjects, before and after a reversal.
 */
@NullMarked
package dev.rappel.engine.undo;

import org.jspecify.annotations.NullMarked;
