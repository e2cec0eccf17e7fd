/**
 * The lowest layer: what etcd's versions, options and TLS files mean. Nothing here knows a member or a cluster.
 */
@NullMarked
package dev.rappel.modules.etcd.format;

import org.jspecify.annotations.NullMarked;
