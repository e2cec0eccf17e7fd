package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.change.restart.MemberRestartArguments;
import dev.rappel.modules.etcd.cluster.consistency.HashTimeout;
import dev.rappel.modules.etcd.member.passwords.RaftSnapshotTimeout;
import dev.rappel.modules.etcd.member.start.Waivers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Arguments of {@code etcd.join}. */
public record JoinArguments(
        @Doc("Directory with the certificates and keys of new members, laid out as for `etcd.renewal_preflight`:"
                + " one subdirectory per host, with the file names used on the host.")
        @DefaultFromVariable("etcd_certificates")
        @ExampleValue("certificates")
        Optional<Path> certificates,

        @Doc("The DNS name or IP address at which peers and clients reach the new member. Defaults to the source"
                + " address of its host's route to the existing members.")
        @DefaultFromVariable("etcd_address")
        @ExampleValue("10.0.0.14")
        Optional<String> address,

        @Doc("Members to be removed, as for `etcd.leave`; their hosts do not join.")
        @DefaultFromVariable(RemovalArguments.VARIABLE)
        @ExampleValue("etcd2")
        Optional<String> leaving,

        @Doc("How long the learner may take to catch up before it is promoted.")
        @DefaultFromVariable("etcd_join_timeout")
        @DefaultValue("30m")
        @ExampleValue("2h")
        Duration timeout,

        @Doc("How long the new member may take to start. Defaults to 3 minutes, or 3 minutes per gigabyte of data,"
                + " which it must receive before it serves.")
        @DefaultFromVariable("etcd_start_deadline")
        @ExampleValue("15m")
        Optional<Duration> deadline,

        @FlattenedRecord HashTimeout hash,
        @FlattenedRecord RaftSnapshotTimeout appending,
        @FlattenedRecord Waivers waivers,
        @FlattenedRecord MemberAccess access)
        implements EtcdArguments {
    /** The write throughput of a slow disk. */
    private static final long SLOW_DISK_BYTES_PER_SECOND = 5_000_000;

    /**
     * Builds the module call that starts the member.
     *
     * @param data the number of bytes it receives from its peers before it serves
     * @param unitTimeout the start timeout of its unit
     */
    static ModuleCall<MemberRestartArguments> start(ModuleCall<JoinArguments> call, long data, Duration unitTimeout) {
        return new ModuleCall<>(
                call.args().start(data, unitTimeout),
                Map.of(),
                Map.of(),
                Map.of(),
                Set.of(),
                Optional.empty(),
                host -> Optional.of(call.on(host).start(data, unitTimeout)));
    }

    /**
     * Returns the arguments for starting the member. The unit's own timeout applies unless the data transfer may take
     * longer.
     */
    MemberRestartArguments start(long data, Duration unitTimeout) {
        Duration needed = Duration.ofSeconds(data / SLOW_DISK_BYTES_PER_SECOND);
        return new MemberRestartArguments(
                deadline.or(() -> Optional.of(needed).filter(n -> n.compareTo(unitTimeout) > 0)),
                false,
                false,
                Optional.empty(),
                Optional.empty(),
                access);
    }
}
