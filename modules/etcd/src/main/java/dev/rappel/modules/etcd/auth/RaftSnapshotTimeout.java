package dev.rappel.modules.etcd.auth;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import java.time.Duration;

/** The deadline of {@link PasswordLog#truncate}. */
public record RaftSnapshotTimeout(
        @Doc("How long to append log entries if a cluster with users needs raft snapshots for 3.4.")
        @DefaultFromVariable("etcd_raft_snapshot_timeout")
        @DefaultValue("10m")
        @ExampleValue("30m")
        Duration raftSnapshotTimeout) {}
