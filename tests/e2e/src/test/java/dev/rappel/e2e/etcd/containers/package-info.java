/** Members in static pods, and under Docker and Podman. */
package dev.rappel.e2e.etcd.containers;
