/**
 * Manages database space: compaction, defragmentation, the quota and the NOSPACE alarm.
 *
 * <p>Connecting to members is left to the {@code cluster} package.
 */
@NullMarked
package dev.rappel.modules.etcd.space;

import org.jspecify.annotations.NullMarked;
