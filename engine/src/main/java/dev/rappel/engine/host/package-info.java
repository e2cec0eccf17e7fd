/**
 * The engine's side of host access: connections by user, locks, claims, backups and file digests. Modules see a host
 * only as a {@link dev.rappel.engine.module.HostAccess}.
 *
 * <p>Must not depend on SSH, which implements it, or on playbooks and plans.
 */
@NullMarked
package dev.rappel.engine.host;

import org.jspecify.annotations.NullMarked;
