package dev.rappel.modules.etcd.space;

import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.cluster.MemberAccess;

/** Arguments of {@code etcd.space_alarm}. */
public record SpaceAlarmArguments(@FlattenedRecord MemberAccess access) {}
