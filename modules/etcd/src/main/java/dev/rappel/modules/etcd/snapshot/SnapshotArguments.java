package dev.rappel.modules.etcd.snapshot;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.cluster.MemberAccess;
import java.nio.file.Path;
import java.time.Duration;

/** Arguments of {@code etcd.snapshot}. */
public record SnapshotArguments(
        @Doc("The directory for the snapshot, on the machine that runs rappel. Created if missing.")
        @ExampleValue("backups/prod")
        Path folder,

        @Doc("How many snapshots of this cluster and version to keep, including the new one. 0 keeps all.")
        @DefaultValue("0")
        @ExampleValue("5")
        int keep,

        @Doc("The timeout for taking the snapshot.")
        @DefaultFromVariable("etcd_snapshot_timeout")
        @DefaultValue("10m")
        @ExampleValue("30m")
        Duration timeout,

        @Doc("The timeout for each member to hash its data beforehand. No snapshot is taken if the hashes differ.")
        @DefaultFromVariable("etcd_hash_timeout")
        @DefaultValue("10m")
        @ExampleValue("30m")
        Duration hashTimeout,

        @FlattenedRecord MemberAccess access) {
    public SnapshotArguments {
        if (keep < 0) {
            throw new IllegalArgumentException("`keep` must not be negative");
        }
    }
}
