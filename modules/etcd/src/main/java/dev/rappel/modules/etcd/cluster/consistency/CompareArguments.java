package dev.rappel.modules.etcd.cluster.consistency;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;

/** Arguments of {@code etcd.compare}. */
public record CompareArguments(
        @Doc("Go on if no comparison is possible. An active alarm implies this, so that the cluster can recover."
                + " A proven difference always blocks.")
        @DefaultFromVariable("etcd_comparison_optional")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean optional,

        @Doc(
                "Whether to compare the values of a large database too, as far as that stalls nothing. A rollback does not wait for that.")
        @DefaultValue("true")
        @ExampleValue("false")
        boolean values,

        @FlattenedRecord HashTimeout hash,
        @FlattenedRecord MemberAccess access)
        implements EtcdArguments {}
