/** What the engine promises for any playbook on etcd: true plans, guards, reservations, resume and undo. */
package dev.rappel.e2e.etcd.runs;
