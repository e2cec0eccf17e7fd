package dev.rappel.modules.etcd.membership;

import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.cluster.MemberAccess;
import dev.rappel.modules.etcd.host.MemberRestartArguments;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Arguments of {@code etcd.join}. */
public record JoinArguments(
        @Doc(
                        "The certificates and keys of new members, as `etcd.renewal_preflight` has new"
                                + " files: in a folder for each host, named as on the host.")
                @DefaultFromVariable("etcd_certificates")
                @ExampleValue("certificates")
                Optional<Path> certificates,
        @Doc(
                        "The DNS name or IP address at which members and clients reach the new one. Where it is"
                                + " not given: the one with which its host reaches them.")
                @DefaultFromVariable("etcd_address")
                @ExampleValue("10.0.0.14")
                Optional<String> address,
        @Doc("Members that are to leave, as for `etcd.leave`; their hosts do not join.")
                @DefaultFromVariable(RemovalArguments.VARIABLE)
                @ExampleValue("etcd2")
                Optional<String> leaving,
        @Doc("How long the new member may take to get all data, before it has a vote.")
                @DefaultFromVariable("etcd_join_timeout")
                @DefaultValue("30m")
                @ExampleValue("2h")
                Duration timeout,
        @Doc(
                        "How long the new member may take to start. Where it is not given: 3 minutes,"
                                + " or 3 for each gigabyte of data, which it gets before it serves.")
                @DefaultFromVariable("etcd_start_deadline")
                @ExampleValue("15m")
                Optional<Duration> deadline,
        @FlattenedRecord MemberAccess access) {
    /** A slow disk writes that much in a second. */
    private static final long SLOW = 5_000_000;

    /**
     * The call that starts the member.
     *
     * @param data the bytes that it gets from the others before it serves
     * @param own how long it may take by its unit's own limit
     */
    static ModuleCall<MemberRestartArguments> start(
            ModuleCall<JoinArguments> call, long data, Duration own) {
        return new ModuleCall<>(
                call.args().start(data, own),
                Map.of(),
                Map.of(),
                Map.of(),
                Set.of(),
                Optional.empty(),
                host -> Optional.of(call.on(host).start(data, own)));
    }

    /** Without much data the unit's own limits are as good. */
    MemberRestartArguments start(long data, Duration own) {
        Duration needed = Duration.ofSeconds(data / SLOW);
        return new MemberRestartArguments(
                deadline.or(() -> Optional.of(needed).filter(n -> n.compareTo(own) > 0)),
                false,
                false,
                Optional.empty(),
                Optional.empty(),
                access);
    }
}
