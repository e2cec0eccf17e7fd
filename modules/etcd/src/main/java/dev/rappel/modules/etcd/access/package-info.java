/**
 * The layer that talks to etcd: its API, its processes and its database files. It reports what members answer.
 */
@NullMarked
package dev.rappel.modules.etcd.access;

import org.jspecify.annotations.NullMarked;
