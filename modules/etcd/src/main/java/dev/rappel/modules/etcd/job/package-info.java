/**
 * The layer of the modules that change a cluster, or measure such a change. Each package serves one kind of shipped
 * playbook.
 */
@NullMarked
package dev.rappel.modules.etcd.job;

import org.jspecify.annotations.NullMarked;
