package dev.rappel.modules.etcd.job.space;

import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;

/** Arguments of {@code etcd.quota}. */
public record QuotaArguments(@FlattenedRecord MemberAccess access) implements EtcdArguments {}
