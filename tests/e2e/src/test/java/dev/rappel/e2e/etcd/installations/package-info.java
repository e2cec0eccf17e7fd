/** Healthy members in generated installations. etcdctl and systemd are the oracle. */
package dev.rappel.e2e.etcd.installations;
