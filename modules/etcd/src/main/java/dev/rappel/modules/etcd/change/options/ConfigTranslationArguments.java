package dev.rappel.modules.etcd.change.options;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import java.util.Optional;

/** Arguments of {@code etcd.config}. */
public record ConfigTranslationArguments(
        @Doc("The systemd unit of etcd; `.service` is optional.")
        @DefaultFromVariable(MemberAccess.UNIT_VARIABLE)
        @DefaultValue("etcd")
        @ExampleValue("etcd")
        String unit,

        @Doc("The version that the configuration is currently written for. Default: the version of the installed"
                + " binary.")
        @ExampleValue("3.7")
        Optional<VersionNumber> from,

        @Doc("The target version of the translation; a minor version is sufficient.") @ExampleValue("3.6.18")
        VersionNumber to,

        @Doc(
                "Whether to translate options. `false` only restores the backups made when translating from the target version; use it for a stopped member that may be configured for either version.")
        @DefaultValue("true")
        @ExampleValue("false")
        boolean translate) {}
