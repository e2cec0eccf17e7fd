package dev.rappel.modules.etcd.change.binary;

import dev.rappel.engine.module.ArgumentTextKind;
import dev.rappel.engine.module.InterpretedAs;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.member.discovery.StagingOptions;
import java.util.Optional;

/** Arguments of {@code etcd.binary}. */
public record BinaryArguments(
        @Doc("The version to install. With only a minor version, the patch release is taken from the archive.")
        @ExampleValue("3.6.18")
        VersionNumber version,

        @Doc(
                "The official release `.tar.gz`. A host of another architecture gets its own from the same directory, unless a digest is given. With `back`, it is used only if the previous etcd binary is missing from the host or may crash at startup (3.7.0 to 3.7.3 on a member that has run 3.5).")
        @ExampleValue("etcd-v3.6.18-linux-amd64.tar.gz")
        @InterpretedAs(ArgumentTextKind.FILE_OR_URL)
        Optional<String> archive,

        @Doc("`true`: only upload the binaries and verify that they run on the host. `false`: also install them.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean stage,

        @Doc(
                "`true`: roll back to the previous binaries. Binaries already at that minor version are kept, regardless of patch version; all other binaries are restored from their backups, or else from a staged release.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean back,

        @Doc(
                "For a static pod or a container: the etcd image. Default: the current image, with the version in its tag replaced.")
        @DefaultFromVariable("etcd_image")
        @ExampleValue("registry.k8s.io/etcd:3.6.18-0")
        Optional<String> image,

        @Doc("A `docker save` archive of that image on the control machine, for hosts that cannot reach the registry.")
        @ExampleValue("etcd-3.6.18.tar")
        @InterpretedAs(ArgumentTextKind.FILE)
        Optional<String> imageArchive,

        @Doc("The systemd unit of etcd, used to locate the installed binaries.")
        @DefaultFromVariable(MemberAccess.UNIT_VARIABLE)
        @DefaultValue("etcd")
        @ExampleValue("etcd")
        String unit,

        @FlattenedRecord ArchiveOptions archiveOptions,
        @FlattenedRecord StagingOptions staging) {}
