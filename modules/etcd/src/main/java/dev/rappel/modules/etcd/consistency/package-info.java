/**
 * Compares the data of a cluster's members, and says what to do if it differs.
 *
 * <p>Reaching members is left to the {@code cluster} package, and removing them to {@code membership}.
 */
@NullMarked
package dev.rappel.modules.etcd.consistency;

import org.jspecify.annotations.NullMarked;
