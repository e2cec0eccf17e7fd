/**
 * Decides what is wrong with a cluster, and what repairs it. {@code ClusterExaminer} collects the evidence, and {@code
 * Diagnosis} is a pure function of it. Nothing here changes a host, or knows the operator's command line.
 */
@NullMarked
package dev.rappel.modules.etcd.cluster.diagnosis;

import org.jspecify.annotations.NullMarked;
