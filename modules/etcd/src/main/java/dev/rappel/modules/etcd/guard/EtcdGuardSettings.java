package dev.rappel.modules.etcd.guard;

import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.WithMemberAccess;
import dev.rappel.modules.etcd.change.restart.MemberRebootArguments;
import dev.rappel.modules.etcd.cluster.impact.ImpactSettings;
import dev.rappel.modules.etcd.member.mount.MountSettings;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The variables that the guard reads. The etcd modules take their defaults from the same variables. */
record EtcdGuardSettings(
        @DefaultFromVariable("etcd_quorum_timeout") @DefaultValue("20s")
        Duration quorumTimeout,

        @DefaultFromVariable("etcd_start_deadline") @DefaultValue("3m")
        Duration startDeadline,

        @FlattenedRecord ImpactSettings impact) {

    /**
     * The name of the etcd unit. It is read separately, so that an invalid value in another variable cannot block a
     * host without etcd.
     */
    record ConfiguredUnit(
            @DefaultFromVariable(MemberAccess.UNIT_VARIABLE) @DefaultValue("etcd")
            String unit) {}

    /** Whether the operator vouches for the data mounts, in the task's arguments or else in a variable. */
    static boolean assumeMounted(GuardSettings settings, String host) throws Failure {
        return settings.taskArguments(host).orElse(null) instanceof MemberRebootArguments arguments
                ? arguments.assumeMounted()
                : settings.fromVariables(MountSettings.class, host).assumeMounted();
    }

    static String unit(GuardSettings settings, String host) throws Failure {
        Optional<MemberAccess> own = ofTask(settings, host);
        return own.isPresent()
                ? own.get().unit()
                : settings.fromVariables(ConfiguredUnit.class, host).unit();
    }

    /**
     * Returns the connection settings for the cluster of a unit's member. If the member does not run
     * in the configured unit, its peers are assumed to use the same unit name as the member.
     *
     * @param onlyMember whether it is the host's only member, in which case {@code etcd_endpoint}
     *     applies
     */
    static MemberAccessByHost connections(GuardSettings settings, HostAccess host, String unit, boolean onlyMember)
            throws Failure {
        MemberAccess own = access(settings, host.name());
        boolean configured = HostMembers.isSameUnit(own.unit(), unit);
        Map<String, MemberAccess> byHost = new ConcurrentHashMap<>();
        return peer -> byHost.computeIfAbsent(peer.name(), name -> {
            MemberAccess access;
            try {
                access = access(settings, name);
            } catch (Failure invalid) {
                access = own; // reported when that host's own member is interrupted
            }
            return configured
                    ? access
                    : access.at(
                            HostMembers.withoutSuffix(unit), access.endpoint().filter(_ -> onlyMember));
        });
    }

    private static MemberAccess access(GuardSettings settings, String host) throws Failure {
        Optional<MemberAccess> own = ofTask(settings, host);
        return own.isPresent() ? own.get() : settings.fromVariables(MemberAccess.class, host);
    }

    private static Optional<MemberAccess> ofTask(GuardSettings settings, String host) {
        return settings.taskArguments(host)
                .filter(WithMemberAccess.class::isInstance)
                .map(arguments -> ((WithMemberAccess) arguments).access());
    }
}
