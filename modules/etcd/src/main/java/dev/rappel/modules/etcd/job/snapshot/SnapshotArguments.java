package dev.rappel.modules.etcd.job.snapshot;

import dev.rappel.engine.module.RemotePath;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** Arguments of {@code etcd.snapshot}. */
public record SnapshotArguments(
        @Doc("The directory for the snapshot, on the machine that runs rappel. Created if missing.")
        @ExampleValue("backups/prod")
        Path folder,

        @Doc(
                "The job that the snapshot belongs to. Only snapshots of the same job and cluster are pruned. If empty, the playbook's name.")
        @DefaultValue("\"\"")
        @ExampleValue("hourly")
        String job,

        @Doc("How many snapshots of this job, cluster and version to keep, including the new one. 0 keeps all.")
        @DefaultValue("0")
        @ExampleValue("5")
        int keep,

        @Doc(
                "Also delete the snapshots of this job and cluster that are older than this, whatever their version. 0s sets no limit.")
        @DefaultValue("0s")
        @ExampleValue("30d")
        Duration maxAge,

        @Doc(
                "Also keep the last snapshot of each of this many hours, whatever its age. If this or one of the next two is set, `keep: 0` keeps only those and the ones within `max_age`.")
        @DefaultValue("0")
        @ExampleValue("24")
        int keepHourly,

        @Doc("Also keep the last snapshot of each of this many days, in UTC.") @DefaultValue("0") @ExampleValue("7")
        int keepDaily,

        @Doc("Also keep the last snapshot of each of this many weeks, which begin on Monday.")
        @DefaultValue("0")
        @ExampleValue("8")
        int keepWeekly,

        @Doc(
                "A directory of an rclone remote, `REMOTE:PATH`. The snapshot is copied there and read back before anything is pruned, here or there.")
        @DefaultValue("\"\"")
        @ExampleValue("vault:etcd/prod")
        String remote,

        @Doc("Prune the remote too. Turn it off for one that forbids deletion, such as a locked bucket.")
        @DefaultValue("true")
        @ExampleValue("false")
        boolean pruneRemote,

        @Doc("Take the snapshot from a healthy follower, and from the leader only if there is none.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean preferFollower,

        @Doc("Compare the hashes of the voters that serve beforehand. For a large database, each sends a copy.")
        @DefaultValue("true")
        @ExampleValue("false")
        boolean compare,

        @Doc(
                "Before pruning, restore the snapshot with etcd's own tool into a temporary directory on the member's host.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean testRestore,

        @Doc("Fail once the snapshot is saved if it is no full backup: the cluster has lost data, or serves v2 keys.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean requireComplete,

        @Doc("The timeout for taking the snapshot, for the test restore, and for each call of rclone.")
        @DefaultFromVariable("etcd_snapshot_timeout")
        @DefaultValue("10m")
        @ExampleValue("30m")
        Duration timeout,

        @Doc("The timeout for each member to hash its data beforehand. No snapshot is taken if the hashes differ.")
        @DefaultFromVariable("etcd_hash_timeout")
        @DefaultValue("10m")
        @ExampleValue("30m")
        Duration hashTimeout,

        @FlattenedRecord MemberAccess access)
        implements EtcdArguments {
    public SnapshotArguments {
        if (keep < 0 || keepHourly < 0 || keepDaily < 0 || keepWeekly < 0) {
            throw new IllegalArgumentException(
                    "`keep` must not be negative, nor `keep_hourly`, `keep_daily` or `keep_weekly`");
        }
        if (!remote.isEmpty() && RemotePath.parse(remote).isEmpty()) {
            throw new IllegalArgumentException("`remote` must be REMOTE:PATH, with a remote from `rclone listremotes`");
        }
    }

    /** The folder as an absolute path. */
    Path directory() {
        return folder.toAbsolutePath().normalize();
    }

    SnapshotRetention retention() {
        return new SnapshotRetention(
                keep,
                maxAge,
                Map.of(
                        SnapshotRetention.Period.HOUR,
                        keepHourly,
                        SnapshotRetention.Period.DAY,
                        keepDaily,
                        SnapshotRetention.Period.WEEK,
                        keepWeekly));
    }

    /** Returns arguments that write to no other directory, and to no remote. */
    SnapshotArguments confinedTo(Path other) {
        return new SnapshotArguments(
                other,
                job,
                keep,
                maxAge,
                keepHourly,
                keepDaily,
                keepWeekly,
                "",
                pruneRemote,
                preferFollower,
                compare,
                testRestore,
                requireComplete,
                timeout,
                hashTimeout,
                access);
    }
}
