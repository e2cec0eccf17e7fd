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
import dev.rappel.modules.CommaSeparated;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.member.start.Waivers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Arguments of {@code etcd.restore_preflight}. */
public record RestorePreflightArguments(
        @Doc(
                "The snapshot, or a copy of a member's `member/snap/db`: a file on the machine that runs rappel, or `REMOTE:PATH` of rclone. It"
                        + " may be compressed with gzip.")
        @ExampleValue("backups/etcd-prod.db")
        @InterpretedAs(ArgumentTextKind.LOCAL_OR_REMOTE_FILE)
        Optional<String> snapshot,

        @Doc(
                "The host whose data is restored instead of `snapshot`; of several, separated by commas, the newest. The play must then run `etcd.salvage`, as `etcd-restore` does.")
        @DefaultValue("\"\"")
        @ExampleValue("etcd1")
        String snapshotFrom,

        @Doc("The directory in which that host's data is saved, on the machine that runs rappel.")
        @DefaultFromVariable("etcd_backups")
        @DefaultValue("backups")
        @ExampleValue("backups/prod")
        Path folder,

        @Doc("Restore even if the cluster is serving, replacing its data.") @DefaultValue("false") @ExampleValue("true")
        boolean whileServing,

        @Doc("The ID of the snapshot's cluster, to accept that it is not the hosts' cluster.")
        @DefaultFromVariable("etcd_restore_from_cluster")
        @ExampleValue("cdf818194e3a8c32")
        Optional<String> fromCluster,

        @Doc(
                "How far to bump the revision; 0 does not bump it. By default, the revision continues at the Unix time in units of 50 microseconds.")
        @DefaultFromVariable(RestorePreflightArguments.BUMP_VARIABLE)
        @ExampleValue("1000000000")
        Optional<Long> bumpRevision,

        @Doc(
                "Accept hosts on the next minor version if they have kept the snapshot's. The play must then put that back, as `etcd-restore` does.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean keptVersion,

        @Doc("The timeout for downloading a remote snapshot.")
        @DefaultFromVariable("etcd_snapshot_timeout")
        @DefaultValue("10m")
        @ExampleValue("30m")
        Duration downloadTimeout,

        @FlattenedRecord Waivers waivers,
        @FlattenedRecord MemberAccess access)
        implements QueriesExcludedHosts, RestoresClusterData, EtcdArguments {
    static final String BUMP_VARIABLE = "etcd_restore_bump_revision";

    /** Leaves room below the largest revision, a signed 64-bit number. */
    private static final long MAX_BUMP = 1_000_000_000_000_000_000L;

    public RestorePreflightArguments {
        if (snapshot.isEmpty() && CommaSeparated.split(List.of(snapshotFrom)).isEmpty()) {
            throw new IllegalArgumentException(
                    "nothing to restore: set `snapshot` (etcd_snapshot) to a file, or `snapshot_from` (etcd_snapshot_from) to a host");
        }
        if (bumpRevision.filter(bump -> bump < 0 || bump > MAX_BUMP).isPresent()) {
            throw new IllegalArgumentException("`bump_revision` must be between 0 and 10^18");
        }
    }

    List<String> survivors() {
        return CommaSeparated.split(List.of(snapshotFrom));
    }

    /** The folder as an absolute path. */
    Path directory() {
        return folder.toAbsolutePath().normalize();
    }
}
