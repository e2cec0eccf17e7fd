package dev.rappel.modules.etcd.job.space;

import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;

/** Arguments of {@code etcd.space_alarm}. */
public record SpaceAlarmArguments(@FlattenedRecord MemberAccess access) implements EtcdArguments {}
