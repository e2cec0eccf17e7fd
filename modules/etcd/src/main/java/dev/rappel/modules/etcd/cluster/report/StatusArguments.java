package dev.rappel.modules.etcd.cluster.report;

import dev.rappel.engine.module.ReportsUnreachableHosts;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.cluster.consistency.HashTimeout;
import dev.rappel.modules.etcd.cluster.diagnosis.DiagnosisSettings;
import java.time.Duration;

/** Arguments of {@code etcd.status}. */
public record StatusArguments(
        @Doc("Warn about certificates that expire within this time.")
        @DefaultFromVariable("etcd_certificate_warning")
        @DefaultValue("30d")
        @ExampleValue("90d")
        Duration certificateWarning,

        @Doc("Also compare the voters' data by hash, which finds damaged values but reads each whole database.")
        @DefaultFromVariable("etcd_compare_hashes")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean hashes,

        @Doc("Always check for users with an empty password. By default that is done only if a"
                + " member runs 3.4, or rejects the login.")
        @DefaultFromVariable("etcd_check_passwords")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean checkPasswords,

        @FlattenedRecord HashTimeout hash,
        @FlattenedRecord DiagnosisSettings diagnosis,

        @FlattenedRecord MemberAccess access)
        implements ReportsUnreachableHosts {}
