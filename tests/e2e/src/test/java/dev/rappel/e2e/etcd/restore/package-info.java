/** Backups, and restores from them. */
package dev.rappel.e2e.etcd.restore;
