package dev.rappel.modules.etcd.change.restart;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.WithMemberAccess;
import dev.rappel.modules.host.RebootArguments;
import java.time.Duration;
import java.util.Optional;

/**
 * Arguments of {@code etcd.reboot}, which combine the arguments of {@code reboot} with the settings of the quorum
 * guard.
 */
public record MemberRebootArguments(
        @FlattenedRecord RebootArguments reboot,

        @Doc("How long to wait for an unhealthy peer to recover before refusing the reboot. Default: 20 seconds.")
        @DefaultFromVariable("etcd_quorum_timeout")
        @ExampleValue("2m")
        Optional<Duration> quorumTimeout,

        @Doc("The alarms to tolerate once the member is serving, as returned by etcd.health. Default: those active"
                + " right before the reboot.")
        @ExampleValue("\"{{health.alarms}}\"")
        Optional<String> alarms,

        @Doc("Reboot even if neither `/etc/fstab` nor a mount unit appears to mount the member's data at boot.")
        @DefaultFromVariable("etcd_assume_mounted")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean assumeMounted,

        @FlattenedRecord MemberAccess access)
        implements WithMemberAccess {

    /** Returns the equivalent {@code etcd.start} arguments. A reboot always restarts the member. */
    MemberRestartArguments start() {
        return new MemberRestartArguments(Optional.empty(), false, true, quorumTimeout, alarms, access);
    }
}
