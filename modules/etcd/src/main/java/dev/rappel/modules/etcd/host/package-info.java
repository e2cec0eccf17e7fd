/**
 * Discovers and changes a member on its host: unit, process, binaries, configuration and data.
 *
 * <p>Modules change a member through its {@code Supervisor}, either systemd or the kubelet.
 *
 * <p>Discovery takes one round trip and works while the member is down. The cluster is queried only
 * to check that a restart is safe and that it succeeded.
 */
@NullMarked
package dev.rappel.modules.etcd.host;

import org.jspecify.annotations.NullMarked;
