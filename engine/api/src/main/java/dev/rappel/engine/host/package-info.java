/**
 * The engine's side of host access: connections by user, locks, claims, backups and file digests. Modules see a host
 * only as a {@link dev.rappel.engine.module.HostAccess}.
 *
 * <p>{@code UnitStatus} is the one query of whether a service is up, and {@code Liveness.of} the one pure rule. The
 * rule compares a status with the {@code ServiceInstance} that was seen earlier, which depends on the caller.
 *
 * <p>For {@code RestartedUnitCheck}, right after a start, it is whether the unit had processes ({@code HadProcesses},
 * stored in the act). For {@code StartedServicesCheck}, after a batch and a play, it is the service as its task or a
 * later command left it. For {@code RestoredHostCheck}, in a rollback or an undo, it is the service as it was first
 * seen restored. Both store it in the entry's {@code ServiceWatch}. For {@code ServiceHealth}, in a fleet, it is the
 * service as the cluster's run left it, stored in the {@code FleetLog}.
 *
 * <p>A module names its service with {@code service}, or with {@code process} if there is no unit; {@code ServiceQuery}
 * then asks the module for the status.
 *
 * <p>All answers in {@code Observations} expire with an act, a pause, a prompt, a lookup, a new host lock and the end
 * of an interruption, and right before the gate asks the guards. They also expire after a read-only command or a probe
 * on any host, and after a task with {@code until}. Waits, retries and guards therefore get fresh answers; health
 * checks call {@code expireObservations}. Only what a host has answered after an act's last change outlasts that act,
 * so the act's last step can return the state for its verification. Independent queries use {@code Parallel.start}.
 * {@code ObservationsIT} and {@code IdleRequestsTest} limit the number of requests.
 *
 * <p>Must not depend on SSH, which implements it, or on playbooks and plans.
 */
@NullMarked
package dev.rappel.engine.host;

import org.jspecify.annotations.NullMarked;
