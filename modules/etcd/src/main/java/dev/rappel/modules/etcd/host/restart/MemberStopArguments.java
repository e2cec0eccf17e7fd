package dev.rappel.modules.etcd.host.restart;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.cluster.MemberAccess;
import dev.rappel.modules.etcd.cluster.WithMemberAccess;
import java.time.Duration;
import java.util.Optional;

/** Arguments of {@code etcd.stop}; the service guard connects with {@code access}. */
public record MemberStopArguments(
        @Doc("How long the member may take to stop, and to serve again in a rollback. Default: as for `etcd.start`.")
        @DefaultFromVariable("etcd_start_deadline")
        @ExampleValue("15m")
        Optional<Duration> deadline,

        @FlattenedRecord MemberAccess access)
        implements WithMemberAccess {}
