package dev.rappel.modules.etcd.job.space;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import java.time.Duration;

/** Arguments of {@code etcd.compaction}. */
public record CompactionArguments(
        @Doc("How many revisions to keep before the latest one. A watcher that is further behind must resynchronize.")
        @DefaultValue("0")
        @ExampleValue("10000")
        long keep,

        @Doc("The timeout for the compaction, which takes about a second per 50,000 revisions.")
        @DefaultFromVariable(DefragArguments.TIMEOUT)
        @DefaultValue("10m")
        @ExampleValue("30m")
        Duration timeout,

        @FlattenedRecord MemberAccess access)
        implements EtcdArguments {
    public CompactionArguments {
        if (keep < 0) {
            throw new IllegalArgumentException("`keep` must not be negative");
        }
    }
}
