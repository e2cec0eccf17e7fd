package dev.rappel.modules.etcd.change.restart;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.CommaSeparated;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.WithMemberAccess;
import dev.rappel.modules.etcd.member.start.Waivers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Arguments of {@code etcd.start}; the guard connects to the members with {@code access}. */
public record MemberRestartArguments(
        @Doc(
                "The timeout for the member to stop, and again to start serving. Increase it for a large database or for a member that needs a snapshot from the leader. Default: 3 minutes each, or the unit's"
                        + " TimeoutStopSec and TimeoutStartSec if longer; 30 minutes if they are set to infinity.")
        @DefaultFromVariable("etcd_start_deadline")
        @ExampleValue("15m")
        Optional<Duration> deadline,

        @Doc("`true`: only inspect the member; the result reports whether it is `fresh`.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean readOnly,

        @Doc("`true`: restart the member once even if nothing has changed.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean always,

        @Doc("How long to wait for an unhealthy peer to recover before refusing the restart. Default: 20 seconds.")
        @DefaultFromVariable("etcd_quorum_timeout")
        @ExampleValue("2m")
        Optional<Duration> quorumTimeout,

        @Doc("The alarms to tolerate, as returned by etcd.health. Any other alarm blocks the restart, or fails the"
                + " task if it appears afterwards. Default: those active right before the restart.")
        @ExampleValue("\"{{health.alarms}}\"")
        Optional<String> alarms,

        @Doc(
                "The member's peer URLs, separated by commas. If the member list has others, the member is restarted, and the"
                        + " list is updated once its peers can connect at these. Default: the list is left alone.")
        @DefaultValue("\"\"")
        @ExampleValue("https://10.0.0.14:2380")
        String peerUrls,

        @Doc(
                "`true`: an earlier restart in the playbook repairs the members whose peer connections fail, so they do not block the plan. The run still checks them.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean afterRepair,

        @FlattenedRecord Waivers waivers,
        @FlattenedRecord MemberAccess access)
        implements WithMemberAccess {

    /** Creates the arguments of a start that leaves the member list alone. */
    public MemberRestartArguments(
            Optional<Duration> deadline,
            boolean readOnly,
            boolean always,
            Optional<Duration> quorumTimeout,
            Optional<String> alarms,
            MemberAccess access) {
        this(deadline, readOnly, always, quorumTimeout, alarms, "", false, Waivers.NONE, access);
    }

    public List<String> wantedPeerUrls() {
        return CommaSeparated.split(List.of(peerUrls));
    }
    /** Returns a predicate for the tolerated alarms; empty if {@code alarms} is not set. */
    Optional<Predicate<MemberAlarm>> known() {
        return alarms.map(names -> List.of(names.split(",", -1)))
                .map(names -> alarm -> names.contains(alarm.toString()));
    }
}
