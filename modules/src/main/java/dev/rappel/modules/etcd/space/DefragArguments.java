package dev.rappel.modules.etcd.space;

import dev.rappel.engine.value.DataSize;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.cluster.MemberAccess;
import dev.rappel.modules.etcd.cluster.WithMemberAccess;
import java.time.Duration;

/** Arguments of {@code etcd.defrag}. */
public record DefragArguments(
        @Doc(
                        "How much of the file must be unused; with less there is nothing to gain."
                                + " It does not matter during a NOSPACE alarm, nor for a file at 70% of its quota of which a quarter is unused.")
                @DefaultFromVariable("etcd_defrag_gain")
                @DefaultValue("100MB")
                @ExampleValue("1GB")
                DataSize gain,
        @Doc(
                        "Whether to defragment however little is unused; for a plan in which a compaction comes first.")
                @DefaultValue("false")
                @ExampleValue("true")
                boolean always,
        @Doc("How long it may take: some seconds for each gigabyte, more from a slow disk.")
                @DefaultFromVariable(TIMEOUT)
                @DefaultValue("10m")
                @ExampleValue("30m")
                Duration timeout,
        @FlattenedRecord MemberAccess access)
        implements WithMemberAccess {
    /** The variable for how long it takes to make room, which depends on the data. */
    static final String TIMEOUT = "etcd_defrag_timeout";
}
