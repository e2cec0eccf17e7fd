/** Health checks, defragmentation, tuning and reboots. */
package dev.rappel.e2e.etcd.maintenance;
