/**
 * Checks that a run performs only what its plan has approved. Must not change a host or depend on guards.
 *
 * <p>{@code AllowancePlanner} writes an {@code Allowance} for each task and host: a list of {@code Permit}s, each with
 * a {@code PermitScope} (these acts, these subjects, any subject, named removals, a role, anything) and the
 * {@code Cause} that must have occurred first. In the plan's JSON, {@code allowance} is a field of each task and of its
 * hosts; it is derived for plans without it.
 *
 * <p>{@code Approvals} calls {@code Allowance.unapproved} with the {@code Evidence} of what the run has done on the
 * machine. {@code PlanDifference} calls it without evidence, for saved plans and fleets, and {@code Reversal} for an
 * undo. A {@code Baseline}, observed before a host waits, narrows what earlier side effects explain, and
 * {@code HostPrecheck} checks later tasks before the host's first change.
 *
 * <p>Acts are compared by {@code ActSignature}: kind, subject, diff and {@code Effect.details()}, or else the
 * parameters and uploads of their steps. Declare details when the previous value matters or a parameter is volatile.
 * {@code Approval} marks acts that follow a role or whose content is known later. A module that removes things
 * implements {@code Remover}; otherwise a removal that only appears during the run stops it. An argument that
 * implements {@code ServiceClient} binds the plan to that service's identity.
 *
 * <p>{@code WriteScope} derives from a plan whether its run may change hosts. If not, {@code PlanRunner} takes no lock
 * and {@code Approvals} refuses every act outside that scope. A module whose acts write only on the control machine
 * declares {@code writesOnlyLocally}.
 *
 * <p>Terms. <i>baseline</i>: what a host's remaining tasks needed when it began to wait for others.
 */
@NullMarked
package dev.rappel.engine.run.approval;

import org.jspecify.annotations.NullMarked;
