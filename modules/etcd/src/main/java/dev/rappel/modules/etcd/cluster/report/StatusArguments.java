package dev.rappel.modules.etcd.cluster.report;

import dev.rappel.engine.module.ReportsUnreachableHosts;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.cluster.consistency.HashTimeout;
import dev.rappel.modules.etcd.cluster.diagnosis.DiagnosisSettings;
import java.time.Duration;
import java.util.Optional;

/** Arguments of {@code etcd.status}. */
public record StatusArguments(
        @Doc("Warn about certificates that expire within this time.")
        @DefaultFromVariable("etcd_certificate_warning")
        @DefaultValue("30d")
        @ExampleValue("90d")
        Duration certificateWarning,

        @Doc(
                "Whether to compare all values, even if that stalls the members, or only the revisions. By default, what can be"
                        + " compared without a stall and within two seconds is.")
        @DefaultFromVariable("etcd_compare_hashes")
        @ExampleValue("true")
        Optional<Boolean> hashes,

        @Doc("Always check for users with an empty password. By default that is done only if a"
                + " member runs 3.4, or rejects the login.")
        @DefaultFromVariable("etcd_check_passwords")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean checkPasswords,

        @FlattenedRecord HashTimeout hash,
        @FlattenedRecord DiagnosisSettings diagnosis,

        @FlattenedRecord MemberAccess access)
        implements ReportsUnreachableHosts, EtcdArguments {}
