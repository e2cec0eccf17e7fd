/**
 * Hosts on which a kubelet runs etcd as a static pod, with the certificates and manifest that
 * kubeadm generates. There is no API server, as in the Kubernetes guide for a standalone etcd
 * cluster.
 *
 * <p>{@link dev.rappel.lab.kubeadm.NodePackageCache} downloads the binaries and builds the images
 * once per machine; {@link dev.rappel.lab.kubeadm.KubeadmEtcdHost} sets up a host as a node that
 * runs a member.
 */
@NullMarked
package dev.rappel.lab.kubeadm;

import org.jspecify.annotations.NullMarked;
