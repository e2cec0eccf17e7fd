/** Tests that damage a cluster, and then do what Rappel prints. */
package dev.rappel.e2e.etcd.advice;
