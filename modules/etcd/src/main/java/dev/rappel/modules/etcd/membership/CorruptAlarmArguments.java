package dev.rappel.modules.etcd.membership;

import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.cluster.MemberAccess;
import dev.rappel.modules.etcd.consistency.HashTimeout;

/** Arguments of {@code etcd.corrupt_alarm}. */
public record CorruptAlarmArguments(
        @FlattenedRecord HashTimeout hash, @FlattenedRecord MemberAccess access) {}
