/**
 * The {@code guards} command: lists the guards, and shows what a guard file sees on the hosts.
 *
 * <p>{@code ClusterStatus} merges the members' views, and {@code Inspection} gives the verdict.
 *
 * <p>Must not depend on any service's modules.
 */
@NullMarked
package dev.rappel.cli.guards;

import org.jspecify.annotations.NullMarked;
