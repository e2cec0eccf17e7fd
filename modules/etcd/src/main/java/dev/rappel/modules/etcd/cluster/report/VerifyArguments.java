package dev.rappel.modules.etcd.cluster.report;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** Arguments of {@code etcd.verify}. */
public record VerifyArguments(
        @Doc("The version that every member must run: a full version or a minor version.") @ExampleValue("3.6.18")
        VersionNumber version,

        @Doc("The earlier revision, as returned by etcd.health. Every write increases it, so a lower revision means"
                + " lost writes. Of a large database, the values written since are compared.")
        @DefaultValue("0")
        @ExampleValue("48211")
        long revision,

        @Doc("The earlier number of keys. A lower count is reported but does not fail, because keys are deleted and"
                + " expire in a live cluster.")
        @DefaultValue("0")
        @ExampleValue("10000")
        long keys,

        @Doc("The exact set of expected members: comma-separated hexadecimal ids, as returned by etcd.health.")
        @ExampleValue("\"{{health.ids}}\"")
        Optional<String> members,

        @Doc("How long to wait for all checks to pass.") @DefaultValue("60s") @ExampleValue("2m")
        Duration timeout,

        @Doc(
                "Whether to compare the values of a large database too, as far as that stalls nothing. A rollback does not wait for that.")
        @DefaultValue("true")
        @ExampleValue("false")
        boolean values,

        @Doc("How long the comparison of the data may take.")
        @DefaultFromVariable("etcd_hash_timeout")
        @DefaultValue("10m")
        @ExampleValue("30m")
        Duration hashTimeout,

        @Doc("The alarms to tolerate, as `etcd.health` has returned them before the change.")
        @ExampleValue("{{health.alarms}}")
        Optional<String> alarms,

        @FlattenedRecord MemberAccess access)
        implements EtcdArguments {

    /** An alarm is tolerated by its kind, since a full cluster may raise it for each member that restarts. */
    boolean tolerates(MemberAlarm alarm) {
        return Stream.of(alarms.orElse("").split(",", -1)).anyMatch(known -> known.endsWith(" " + alarm.kind()));
    }
}
