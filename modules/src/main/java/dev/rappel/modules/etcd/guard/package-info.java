/**
 * etcd's service guard: finds the members that a disruption takes down, and decides whether their
 * cluster can spare them.
 *
 * <p>Must not know which module disrupts, nor change anything but the cluster's leader.
 */
@NullMarked
package dev.rappel.modules.etcd.guard;

import org.jspecify.annotations.NullMarked;
