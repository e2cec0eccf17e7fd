package dev.rappel.modules.etcd.cluster.report;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import java.time.Duration;

/** Arguments of {@code etcd.member}. */
public record MemberFactsArguments(
        @Doc("If `false`, an unresponsive member does not fail the run; check the fact `etcd.answers`.")
        @DefaultValue("true")
        @ExampleValue("false")
        boolean mustAnswer,

        @Doc("How long a run waits for a member that has stalled, as during a defragmentation.")
        @DefaultFromVariable("etcd_quorum_timeout")
        @DefaultValue("20s")
        @ExampleValue("1m")
        Duration timeout,

        @FlattenedRecord MemberAccess access) {}
