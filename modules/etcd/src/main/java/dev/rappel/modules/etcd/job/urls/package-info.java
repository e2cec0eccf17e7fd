/**
 * Works out how a running cluster gets TLS or new addresses.
 *
 * <p>It only computes options and checks them. The {@code change} layer writes them, restarts the members and updates
 * the member list.
 */
@NullMarked
package dev.rappel.modules.etcd.job.urls;

import org.jspecify.annotations.NullMarked;
