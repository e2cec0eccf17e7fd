package dev.rappel.modules.etcd.member.passwords;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import java.time.Duration;

/** The deadline for getting the members to write a raft snapshot by appending empty entries. */
public record RaftSnapshotTimeout(
        @Doc("How long to append empty log entries if the members must write raft snapshots.")
        @DefaultFromVariable("etcd_raft_snapshot_timeout")
        @DefaultValue("10m")
        @ExampleValue("30m")
        Duration raftSnapshotTimeout) {}
