package dev.rappel.modules.etcd.cluster.report;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.access.survey.MemberAccess;

/** Arguments of {@code etcd.member}. */
public record MemberFactsArguments(
        @Doc("If `false`, an unresponsive member does not fail the run; check the fact `etcd.answers`.")
        @DefaultValue("true")
        @ExampleValue("false")
        boolean mustAnswer,

        @FlattenedRecord MemberAccess access) {}
