package dev.rappel.modules.etcd.job.downgrade;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import java.time.Duration;
import java.util.Optional;

/** Arguments of {@code etcd.downgrade}. */
public record DowngradeArguments(
        @Doc("The minor version to downgrade to. Not needed for cancelling.") @ExampleValue("\"3.6\"")
        Optional<VersionNumber> target,

        @Doc("`enabled`: the downgrade is enabled and every member has migrated its storage. `finished`: all"
                + " members run the target version and the downgrade has ended. `cancelled`: no downgrade is"
                + " enabled.")
        @DefaultValue("enabled")
        State state,

        @Doc("How long to wait for the requested state.") @DefaultValue("60s") @ExampleValue("2m")
        Duration timeout,

        @FlattenedRecord MemberAccess access)
        implements EtcdArguments {
    public DowngradeArguments {
        if (state != State.CANCELLED && target.isEmpty()) {
            throw new IllegalArgumentException("`target` is required, such as 3.6");
        }
    }

    public enum State {
        ENABLED,
        FINISHED,
        CANCELLED
    }
}
