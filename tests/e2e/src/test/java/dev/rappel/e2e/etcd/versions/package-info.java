/** Downgrades, upgrades, and their rollbacks. */
package dev.rappel.e2e.etcd.versions;
