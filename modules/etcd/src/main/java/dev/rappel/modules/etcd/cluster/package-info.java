/**
 * The layer that judges a cluster from what its members report. Nothing here changes a host.
 */
@NullMarked
package dev.rappel.modules.etcd.cluster;

import org.jspecify.annotations.NullMarked;
