/**
 * The rollout of one playbook over many clusters: its waves, its failure budget, and the log that its shards share.
 *
 * <p>Each cluster has an ordinary plan and run. Must not depend on how they are created or displayed.
 *
 * <p>{@code Fleet} divides an inventory, and {@code cli.fleet} opens an ordinary session for each cluster.
 * {@code Rollout} has the waves and their invariants. Its only state is a {@code ClusterRecord} for each cluster in the
 * {@code FleetLog} (JSON lines, format 1), which all shards append to under a file lock. A cluster counts only on an
 * observation made now: {@code FootprintProbe} checks that its ledger's changes are in place, {@code Revision}
 * identifies its inputs, {@code ServiceHealth} checks its services, and {@code PlaybookServices} names those that the
 * playbook would restart. {@code Reassessment} applies these on {@code resume}. {@code RolloutPropertyTest} runs seeded
 * histories of failures, reverts, edits, kills and shards ({@code -Drollout.seeds=N}). A module whose result has a
 * mapping {@code overview} gets a table with a row for each cluster.
 *
 * <p>{@code ProcessScan} scans a host's processes once for all guards, so that a search for running members skips the
 * guards that can have none there.
 */
@NullMarked
package dev.rappel.engine.fleet;

import org.jspecify.annotations.NullMarked;
