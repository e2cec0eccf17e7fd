package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.ArgumentTextKind;
import dev.rappel.engine.module.InterpretedAs;
import dev.rappel.engine.module.QueriesExcludedHosts;
import dev.rappel.engine.module.RestoresClusterData;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import java.time.Duration;
import java.util.Optional;

/** Arguments of {@code etcd.restore}. */
public record RestoreArguments(
        @Doc(
                "The snapshot, or a copy of a member's `member/snap/db`: a file on the machine that runs rappel, or `REMOTE:PATH` of rclone. It"
                        + " may be compressed with gzip.")
        @ExampleValue("backups/etcd-prod.db")
        @InterpretedAs(ArgumentTextKind.LOCAL_OR_REMOTE_FILE)
        Optional<String> snapshot,

        @Doc(
                "The file that `etcd.salvage` writes, as returned by `etcd.restore_preflight`. Unless empty, it replaces `snapshot`.")
        @DefaultValue("\"\"")
        @ExampleValue("\"{{restore.salvaged}}\"")
        String salvaged,

        @Doc("All members of the new cluster, as returned by `etcd.restore_preflight`.")
        @ExampleValue("\"{{restore.members}}\"")
        String members,

        @Doc("The new cluster's token, which must be the same on all hosts.") @ExampleValue("\"{{restore.token}}\"")
        String token,

        @Doc("How far to bump the revision, so that clients notice that the data was replaced. Must be the same on"
                + " all hosts; 0 if a restore tool does not support it.")
        @DefaultValue("0")
        @ExampleValue("1000000000")
        long bumpRevision,

        @Doc(
                "The minor version that will run the member, as returned by `etcd.restore_preflight`. Default: the snapshot's.")
        @DefaultValue("\"\"")
        @ExampleValue("\"{{restore.minor}}\"")
        String minor,

        @Doc("Only stage the restored data, next to the current data.") @DefaultValue("false") @ExampleValue("true")
        boolean stage,

        @Doc("Restore even if the cluster is serving.") @DefaultValue("false") @ExampleValue("true")
        boolean whileServing,

        @Doc(
                "Do not wait until the member is ready. Members on one machine are changed in turn, so they cannot wait for each other.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean noBlock,

        @Doc("The timeout for a member to stop, to restore its data, and to become ready.")
        @DefaultFromVariable("etcd_start_deadline")
        @DefaultValue("10m")
        @ExampleValue("30m")
        Duration deadline,

        @FlattenedRecord MemberAccess access)
        implements QueriesExcludedHosts, RestoresClusterData, EtcdArguments {
    public RestoreArguments {
        if (snapshot.isEmpty() && salvaged.isEmpty()) {
            throw new IllegalArgumentException("`snapshot` or `salvaged` must be given");
        }
    }

    boolean isSalvaged() {
        return !salvaged.isEmpty();
    }
}
