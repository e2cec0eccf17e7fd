/** Rehearsals on a copy of a cluster. */
package dev.rappel.e2e.etcd.rehearsal;
