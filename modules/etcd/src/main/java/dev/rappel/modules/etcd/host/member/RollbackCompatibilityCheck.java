package dev.rappel.modules.etcd.host.member;

import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.cluster.ClusterQuery;
import dev.rappel.modules.etcd.cluster.ClusterState;
import dev.rappel.modules.etcd.cluster.MemberAccessByHost;
import dev.rappel.modules.etcd.cluster.MemberReport;
import dev.rappel.modules.etcd.cluster.ProcessOptionsReader;
import dev.rappel.modules.etcd.host.member.DiscoveredMember.RunningMember;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that a rollback can restart the previous binary. In an upgrade the storage version rises
 * within seconds of the last member's restart, after which no older etcd can start.
 */
public final class RollbackCompatibilityCheck {
    private static final MinorVersion OLDEST = new MinorVersion(3, 4);

    /**
     * The first 3.4 patch release that supports a downgrade from 3.5 (etcd.io/docs: downgrade to
     * 3.4).
     */
    private static final int FIRST_DOWNGRADE_PATCH = 32;

    private RollbackCompatibilityCheck() {}

    /** Returns the newest storage version that the process's binary can read; empty if unknown. */
    public static Optional<MinorVersion> reads(RunningMember process) {
        boolean next = ProcessOptionsReader.isOn(ProcessOptionsReader.of(process.command(), process.environment())
                .getOrDefault("next-cluster-version-compatible", ""));
        return process.version().map(MinorVersion::of).map(own -> own.equals(OLDEST) && next ? own.next() : own);
    }

    /**
     * Whether this 3.4 release must never run on data that a newer etcd has opened. It leaves stale
     * 3.5 metadata behind, which the next 3.5 would trust (etcd-io/etcd#13514).
     */
    public static boolean isOneWay(VersionNumber previous) {
        return MinorVersion.of(previous).equals(OLDEST) && previous.patch() < FIRST_DOWNGRADE_PATCH;
    }

    /** Returns a denial if the previously running binary must not be started again. */
    public static Optional<GuardVerdict> refusal(
            HostAccess host, MemberAccessByHost connections, PlannedMemberStart start)
            throws Failure, InterruptedException {
        Optional<GuardVerdict> refusal = unsupportedRollback(start);
        return refusal.isPresent() || start.reads().isEmpty()
                ? refusal
                : refusal(
                        ClusterQuery.at(host, connections),
                        host.name(),
                        start.reads().get());
    }

    /** Denies a rollback from 3.5 to a 3.4 release that does not support it. */
    static Optional<GuardVerdict> unsupportedRollback(PlannedMemberStart start) {
        return start.previous()
                .filter(RollbackCompatibilityCheck::isOneWay)
                .filter(_ ->
                        start.next().filter(v -> v.minor() > OLDEST.minor()).isPresent())
                .map(previous -> new GuardVerdict.Denied(
                        "there is no safe rollback from 3.5 to " + previous,
                        "fix the cause of the startup failure, start its unit, and run this playbook again",
                        ModuleCall.nothing()));
    }

    /**
     * Denies the rollback if the data is too new for the previous binary.
     *
     * @param reads the newest storage version that the previous binary can read
     */
    static Optional<GuardVerdict> refusal(ClusterState state, String host, MinorVersion reads) {
        // A stopped member reports nothing, but the cluster version applies to it too.
        Stream<String> cluster = state.answered().stream().map(MemberReport.Answered::clusterVersion);
        Stream<String> own = state.on(host).stream().flatMap(a -> a.status().storage().stream());
        return Stream.concat(cluster, own)
                .flatMap(version -> MinorVersion.parse(version).stream())
                .max(MinorVersion::compareTo)
                .filter(data -> data.compareTo(reads) > 0)
                .map(data -> new GuardVerdict.Denied(
                        "the data is already at version %s, on which the previous etcd cannot start".formatted(data),
                        "to continue to " + data
                                + ", fix the cause of the failure, start its unit if it is stopped, and run this playbook again",
                        ModuleCall.nothing()));
    }
}
