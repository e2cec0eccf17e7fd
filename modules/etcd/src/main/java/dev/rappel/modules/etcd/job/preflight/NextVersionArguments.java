package dev.rappel.modules.etcd.job.preflight;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.change.binary.ArchiveOptions;
import dev.rappel.modules.etcd.member.passwords.KeptAuthentication;
import dev.rappel.modules.etcd.member.start.Waivers;

/** Arguments of {@code etcd.next_version}. */
public record NextVersionArguments(
        @Doc("The final version: a full version, or a minor version to use its newest release.") @ExampleValue("3.7.5")
        VersionNumber target,

        @Doc("The local directory with an upstream release archive (`etcd-v….tar.gz`) for each minor version along"
                + " the path; or the HTTPS URL of such a directory, whose `SHA256SUMS` lists them.")
        @ExampleValue("releases")
        String archives,

        @Doc("Whether to accept patch releases with known bugs. For testing only.")
        @DefaultFromVariable("etcd_any_patch")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean anyPatch,

        @FlattenedRecord KeptAuthentication authentication,
        @FlattenedRecord Waivers waivers,
        @FlattenedRecord MemberAccess access,
        @FlattenedRecord ArchiveOptions archiveOptions)
        implements EtcdArguments {
    public NextVersionArguments {
        if (target.parts().size() < 2) {
            throw new IllegalArgumentException("`target` must be a version such as 3.7.4 or 3.7");
        }
    }
}
