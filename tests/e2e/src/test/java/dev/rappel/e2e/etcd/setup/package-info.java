/** Creating a cluster, enabling TLS and changing addresses. */
package dev.rappel.e2e.etcd.setup;
