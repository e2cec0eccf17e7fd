package dev.rappel.modules.etcd.space;

import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.cluster.MemberAccess;

/** Arguments of {@code etcd.quota}. */
public record QuotaArguments(@FlattenedRecord MemberAccess access) {}
