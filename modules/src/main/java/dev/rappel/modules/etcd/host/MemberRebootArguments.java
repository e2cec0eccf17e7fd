package dev.rappel.modules.etcd.host;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.cluster.MemberAccess;
import dev.rappel.modules.etcd.cluster.WithMemberAccess;
import dev.rappel.modules.host.RebootArguments;
import java.time.Duration;
import java.util.Optional;

/** Arguments of {@code etcd.reboot}: those of {@code reboot}, and those for the member's guard. */
public record MemberRebootArguments(
        @FlattenedRecord RebootArguments reboot,
        @Doc(
                        "How long to wait for another member that is not well before this host is left"
                                + " as it is. Where it is not given: 20 seconds.")
                @DefaultFromVariable("etcd_quorum_timeout")
                @ExampleValue("2m")
                Optional<Duration> quorumTimeout,
        @Doc(
                        "The alarms that there may be once the member serves, as the result of etcd.health"
                                + " has them. Where it is not given: those that there were right before.")
                @ExampleValue("\"{{health.alarms}}\"")
                Optional<String> alarms,
        @Doc(
                        "Reboot although neither `/etc/fstab` nor a mount unit is seen to mount the member's data at boot.")
                @DefaultFromVariable("etcd_assume_mounted")
                @DefaultValue("false")
                @ExampleValue("true")
                boolean assumeMounted,
        @FlattenedRecord MemberAccess access)
        implements WithMemberAccess {

    /** The same for the member alone, which a reboot restarts whether anything differs or not. */
    MemberRestartArguments start() {
        return new MemberRestartArguments(
                Optional.empty(), false, true, quorumTimeout, alarms, access);
    }
}
