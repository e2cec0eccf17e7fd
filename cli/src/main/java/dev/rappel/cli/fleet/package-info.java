/**
 * Runs a playbook once for each cluster of a fleet, with an ordinary session, plan and run for each.
 *
 * <p>Must not depend on any service's modules.
 */
@NullMarked
package dev.rappel.cli.fleet;

import org.jspecify.annotations.NullMarked;
