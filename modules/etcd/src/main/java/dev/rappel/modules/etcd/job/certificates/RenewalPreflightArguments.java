package dev.rappel.modules.etcd.job.certificates;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import java.nio.file.Path;

/** Arguments of {@code etcd.renewal_preflight}. */
public record RenewalPreflightArguments(
        @Doc("The directory with the new files, on the machine that runs rappel. It has a subdirectory per host,"
                + " with files named as on the host; files shared by all hosts may be at the top level.")
        @ExampleValue("certificates/prod")
        Path folder,

        @Doc("Whether to remove the old CA once all members have certificates from the new one.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean dropOldAuthority,

        @Doc(
                "Whether to install a new CA and its certificates in one step, with an outage, although the old CA has not expired.")
        @DefaultFromVariable("etcd_replace_ca_at_once")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean atOnce,

        @FlattenedRecord MemberAccess access)
        implements EtcdArguments {}
