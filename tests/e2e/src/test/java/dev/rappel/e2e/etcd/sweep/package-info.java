/**
 * The interruption sweep of the etcd playbooks.
 *
 * <p>{@code SweepSuite} runs each scenario of {@code SweepScenarios} once to find its acts. It then kills Rappel after
 * each {@code act_started} and {@code act_ended}, on the first and the last host, and continues with the commands in
 * {@code next} in turn. Every scenario has new hosts. Every trial has a new cluster and a counting client, and checks
 * for lost writes, overlapping stops, disruptions that {@code resume} repeats, the end state, an empty second plan, and
 * leftovers after {@code etcd-clean-up}. The subclasses of {@code SweepSuite}
 * divide the scenarios. The shards run two seeded trials of each, and CI one trial of the downgrade.
 *
 * <p>{@code PowerCutSweepIT} cuts the power of the host on which an act has just ended. {@code PowerCutOracle} compares
 * the host's files before the cut and after the boot, and each member's process with the installed files.
 */
package dev.rappel.e2e.etcd.sweep;
