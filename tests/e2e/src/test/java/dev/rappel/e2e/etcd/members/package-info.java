/** Adding, replacing and repairing members. */
package dev.rappel.e2e.etcd.members;
