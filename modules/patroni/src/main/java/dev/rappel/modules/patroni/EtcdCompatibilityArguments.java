package dev.rappel.modules.patroni;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.patroni.cluster.PatroniSettings;
import java.util.Optional;

/** Arguments of {@code patroni.supports_etcd}. */
public record EtcdCompatibilityArguments(
        @Doc("The version of etcd that runs now.") @ExampleValue("3.5.27")
        VersionNumber from,

        @Doc("The version of etcd to install. A minor version stands for its newest patch release.")
        @ExampleValue("3.6.18")
        VersionNumber to,

        @Doc("Whether etcd has authentication enabled. If omitted, logins are not checked.") @ExampleValue("true")
        Optional<Boolean> authentication,

        @Doc("Skip the check, for a Patroni that uses another etcd cluster or has the fix backported.")
        @DefaultFromVariable("patroni_assume_compatible")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean assumeCompatible,

        @FlattenedRecord PatroniSettings settings) {}
