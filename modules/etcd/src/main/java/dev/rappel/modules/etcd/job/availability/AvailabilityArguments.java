package dev.rappel.modules.etcd.job.availability;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import java.time.Duration;

/** Arguments of {@code etcd.availability}. */
public record AvailabilityArguments(
        @Doc("`watched`: monitor the cluster from now until the end of the run.") @DefaultValue("watched")
        State state,

        @Doc("The interval between probes of each member. Probes are staggered, so three members give three times"
                + " the resolution.")
        @DefaultValue("25ms")
        @ExampleValue("100ms")
        Duration every,

        @Doc("Whether to probe writes as well. Only `write_key` is written.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean writes,

        @Doc("The key for write probes. It is not deleted afterwards, and must not be used by other clients.")
        @DefaultValue("rappel/availability")
        @ExampleValue("ops/probe")
        String writeKey,

        @FlattenedRecord MemberAccess access)
        implements EtcdArguments {

    private static final Duration MIN_INTERVAL = Duration.ofMillis(5);
    private static final Duration MAX_INTERVAL = Duration.ofSeconds(10);

    public AvailabilityArguments {
        if (every.compareTo(MIN_INTERVAL) < 0 || every.compareTo(MAX_INTERVAL) > 0) {
            throw new IllegalArgumentException("`every` must be between 5ms and 10s");
        }
        if (writeKey.isEmpty()) {
            throw new IllegalArgumentException("`write_key` is empty");
        }
    }

    /** The monitoring states that a task can request. */
    public enum State {
        WATCHED
    }
}
