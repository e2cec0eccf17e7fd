package dev.rappel.modules.etcd.job.space;

import dev.rappel.engine.value.DataSize;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.WithMemberAccess;
import java.time.Duration;

/** Arguments of {@code etcd.defrag}. */
public record DefragArguments(
        @Doc("The minimum unused space that makes defragmenting worthwhile. Ignored during a NOSPACE alarm, and for"
                + " a file that has reached 70% of its quota and is at least a quarter unused.")
        @DefaultFromVariable("etcd_defrag_gain")
        @DefaultValue("100MB")
        @ExampleValue("1GB")
        DataSize gain,

        @Doc("Whether to defragment regardless of the unused space. Useful when a compaction runs earlier in the"
                + " same plan.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean always,

        @Doc(
                "Whether a NOSPACE alarm makes the database need defragmenting. An alarm that is raised during a run then stops it, because the plan has not foreseen that.")
        @DefaultValue("true")
        @ExampleValue("false")
        boolean onAlarm,

        @Doc("Change nothing, and only return whether the database needs defragmenting.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean readOnly,

        @Doc("The timeout for defragmenting, which takes a few seconds per gigabyte, longer on a slow disk.")
        @DefaultFromVariable(TIMEOUT)
        @DefaultValue("10m")
        @ExampleValue("30m")
        Duration timeout,

        @FlattenedRecord MemberAccess access)
        implements WithMemberAccess {
    /** The variable that sets the timeout for both compaction and defragmentation. */
    static final String TIMEOUT = "etcd_defrag_timeout";
}
