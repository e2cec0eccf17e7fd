package dev.rappel.modules.etcd.cluster.report;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import java.time.Duration;

/** Arguments of {@code etcd.certificates}. */
public record CertificateExpiryArguments(
        @Doc("Report certificates that expire within this time.") @DefaultValue("30d") @ExampleValue("90d")
        Duration within,

        @FlattenedRecord MemberAccess access) {}
