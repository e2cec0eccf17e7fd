/** What {@code .ci/slow} needs inside a test JVM: the shard's seed and its report. It must not depend on the engine. */
@NullMarked
package dev.rappel.shards;

import org.jspecify.annotations.NullMarked;
