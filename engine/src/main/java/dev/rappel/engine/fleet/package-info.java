/**
 * The rollout of one playbook over many clusters: its waves, its failure budget, and the log that its shards share.
 *
 * <p>Each cluster has an ordinary plan and run. Must not depend on how they are created or displayed.
 */
@NullMarked
package dev.rappel.engine.fleet;

import org.jspecify.annotations.NullMarked;
