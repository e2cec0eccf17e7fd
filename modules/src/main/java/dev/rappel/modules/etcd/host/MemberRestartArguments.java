package dev.rappel.modules.etcd.host;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.cluster.MemberAccess;
import dev.rappel.modules.etcd.cluster.WithMemberAccess;
import dev.rappel.modules.etcd.rpc.MemberAlarm;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Arguments of {@code etcd.start}; the access to the members is for the guard. */
public record MemberRestartArguments(
        @Doc(
                        "How long the member may take to stop, and again to serve: a member with much"
                                + " data, or one that gets a snapshot from its leader, takes long."
                                + " Where it is not given: 3 minutes each, or the unit's own"
                                + " TimeoutStopSec and TimeoutStartSec where they are longer; 30"
                                + " minutes for infinity.")
                @DefaultFromVariable("etcd_start_deadline")
                @ExampleValue("15m")
                Optional<Duration> deadline,
        @Doc("`true`: the member is only looked at; the result tells whether it is `fresh`.")
                @DefaultValue("false")
                @ExampleValue("true")
                boolean readOnly,
        @Doc("`true`: the member is restarted once by this task, also when nothing differs.")
                @DefaultValue("false")
                @ExampleValue("true")
                boolean always,
        @Doc(
                        "How long to wait for another member that is not well before this one is left"
                                + " as it is. Where it is not given: 20 seconds.")
                @DefaultFromVariable("etcd_quorum_timeout")
                @ExampleValue("2m")
                Optional<Duration> quorumTimeout,
        @Doc(
                        "The alarms that there may be once the member serves, as the result of etcd.health"
                                + " has them. With any other one before it nothing is restarted, and after it"
                                + " that is a failure. Where it is not given: those that there were right"
                                + " before.")
                @ExampleValue("\"{{health.alarms}}\"")
                Optional<String> alarms,
        @FlattenedRecord MemberAccess access)
        implements WithMemberAccess {
    /** Tells the alarms that there may be from others; empty where none were named. */
    Optional<Predicate<MemberAlarm>> known() {
        return alarms.map(told -> List.of(told.split(",", -1)))
                .map(told -> alarm -> told.contains(alarm.toString()));
    }
}
