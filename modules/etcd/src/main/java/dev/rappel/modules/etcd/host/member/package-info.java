/** Discovers a member on its host, and controls it through its supervisor: systemd or the kubelet. */
@NullMarked
package dev.rappel.modules.etcd.host.member;

import org.jspecify.annotations.NullMarked;
