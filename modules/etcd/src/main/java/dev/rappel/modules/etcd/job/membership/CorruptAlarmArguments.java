package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.cluster.consistency.HashTimeout;

/** Arguments of {@code etcd.corrupt_alarm}. */
public record CorruptAlarmArguments(
        @FlattenedRecord HashTimeout hash, @FlattenedRecord MemberAccess access) implements EtcdArguments {}
