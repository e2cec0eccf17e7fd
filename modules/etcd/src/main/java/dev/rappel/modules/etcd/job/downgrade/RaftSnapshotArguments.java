package dev.rappel.modules.etcd.job.downgrade;

import dev.rappel.engine.module.ArgumentTextKind;
import dev.rappel.engine.module.InterpretedAs;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.change.binary.ArchiveOptions;
import dev.rappel.modules.etcd.member.passwords.RaftSnapshotTimeout;
import java.time.Duration;
import java.util.Optional;

/** Arguments of {@code etcd.raft_snapshot}. */
public record RaftSnapshotArguments(
        @Doc("The minor version that the members change to. The patch version is read from the binaries kept on"
                + " the hosts.")
        @ExampleValue("\"3.7\"")
        VersionNumber version,

        @Doc("The release archive passed to `etcd.binary` for the rollback, if any.")
        @ExampleValue("etcd-v3.7.5-linux-amd64.tar.gz")
        @InterpretedAs(ArgumentTextKind.FILE_OR_URL)
        Optional<String> archive,

        @Doc("How long to wait for every member to write a snapshot.") @DefaultValue("60s") @ExampleValue("2m")
        Duration timeout,

        @FlattenedRecord RaftSnapshotTimeout appending,
        @FlattenedRecord MemberAccess access,
        @FlattenedRecord ArchiveOptions archiveOptions)
        implements EtcdArguments {
    public RaftSnapshotArguments {
        if (version.parts().size() < 2) {
            throw new IllegalArgumentException("`version` must be a minor version, such as 3.7");
        }
    }
}
