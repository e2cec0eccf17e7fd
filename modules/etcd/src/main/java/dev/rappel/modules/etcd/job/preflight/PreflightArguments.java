package dev.rappel.modules.etcd.job.preflight;

import dev.rappel.engine.module.ArgumentTextKind;
import dev.rappel.engine.module.InterpretedAs;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.change.binary.ArchiveOptions;
import dev.rappel.modules.etcd.member.discovery.StagingOptions;
import dev.rappel.modules.etcd.member.passwords.KeptAuthentication;
import dev.rappel.modules.etcd.member.start.Waivers;
import java.time.Duration;
import java.util.Optional;

/** Arguments of {@code etcd.preflight}. */
public record PreflightArguments(
        @Doc("The target version. If only a minor version is given, the archive's patch release is checked.")
        @ExampleValue("3.6.18")
        VersionNumber to,

        @Doc("The minor version that the members are expected to run; any if omitted.") @ExampleValue("\"3.7\"")
        Optional<VersionNumber> from,

        @Doc(
                "The `.tar.gz` release archive to install. Each host's is chosen as by `etcd.binary`, and must match its architecture.")
        @ExampleValue("etcd-v3.6.18-linux-amd64.tar.gz")
        @InterpretedAs(ArgumentTextKind.FILE_OR_URL)
        Optional<String> archive,

        @Doc("The image to install if the members run as static pods.")
        @DefaultFromVariable("etcd_image")
        @ExampleValue("registry.k8s.io/etcd:3.6.18-0")
        Optional<String> image,

        @Doc("Whether the cluster may have learners.") @DefaultValue("false") @ExampleValue("true")
        boolean allowLearners,

        @Doc("Whether to replace binaries that belong to a package that is not held. The package's next upgrade"
                + " overwrites them.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean allowPackaged,

        @Doc("Whether to replace a binary that another service also runs, such as a member of another cluster. That"
                + " service uses the new version at its next start.")
        @DefaultFromVariable("etcd_allow_shared")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean allowShared,

        @Doc("The free space required on the database's file system, as a multiple of the database size: a member"
                + " may receive a snapshot from the leader while it still holds the old database.")
        @DefaultFromVariable("etcd_free_space")
        @DefaultValue("2.5")
        @ExampleValue("1.2")
        double freeSpace,

        @Doc("Whether to accept patch releases with known bugs. For testing only.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean anyPatch,

        @Doc("Check for a rollback to the members' previous version. Only problems that would lose data or users"
                + " block it; alarms and members that are down do not.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean back,

        @Doc(
                "The `deadline` of the roll's `etcd.start` task, which the plan states if members have v2 data to catch up on.")
        @DefaultFromVariable("etcd_start_deadline")
        @ExampleValue("15m")
        Optional<Duration> startDeadline,

        @FlattenedRecord KeptAuthentication authentication,
        @FlattenedRecord Waivers waivers,
        @FlattenedRecord MemberAccess access,
        @FlattenedRecord ArchiveOptions archiveOptions,
        @FlattenedRecord StagingOptions staging)
        implements EtcdArguments {
    public PreflightArguments {
        if (to.parts().size() < 2) {
            throw new IllegalArgumentException("`to` must be a version such as 3.6.14 or 3.6");
        }
        if (from.isPresent() && from.get().parts().size() < 2) {
            throw new IllegalArgumentException("`from` must be a minor version such as 3.7");
        }
    }
}
