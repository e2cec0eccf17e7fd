package dev.rappel.modules.etcd.change.restart;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.WithMemberAccess;
import java.time.Duration;
import java.util.Optional;

/** Arguments of {@code etcd.stop}; the service guard connects with {@code access}. */
public record MemberStopArguments(
        @Doc(
                "The timeout for the member to stop, and to resume serving during a rollback. Default: the same as for `etcd.start`.")
        @DefaultFromVariable("etcd_start_deadline")
        @ExampleValue("15m")
        Optional<Duration> deadline,

        @FlattenedRecord MemberAccess access)
        implements WithMemberAccess {}
