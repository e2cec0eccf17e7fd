/**
 * The start checks on real hosts. Each check and each way to start a member occurs at least once. etcd is the oracle of
 * a blocker: with the check waived, the harm must happen.
 */
package dev.rappel.e2e.etcd.starts;
