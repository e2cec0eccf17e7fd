/**
 * Manages database space: compaction, defragmentation, the quota and the NOSPACE alarm.
 */
@NullMarked
package dev.rappel.modules.etcd.job.space;

import org.jspecify.annotations.NullMarked;
