package dev.rappel.modules.etcd.host;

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
import dev.rappel.modules.etcd.host.DiscoveredMember.RunningMember;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The program that a member ran before its restart, which a rollback would start again. On the way
 * up the data follows the last member within seconds, and no older etcd starts on it any more.
 */
public final class RollbackCompatibilityCheck {
    private static final MinorVersion OLDEST = new MinorVersion(3, 4);

    /** The first patch of 3.4 that comes back from 3.5 (etcd.io/docs: downgrade to 3.4). */
    private static final int RETURNS = 32;

    private RollbackCompatibilityCheck() {}

    /** The newest minor on whose data it starts; empty where nothing is known of it. */
    static Optional<MinorVersion> reads(RunningMember process) {
        boolean next =
                ProcessOptionsReader.isOn(
                        ProcessOptionsReader.of(process.command(), process.environment())
                                .getOrDefault("next-cluster-version-compatible", ""));
        return process.version()
                .map(MinorVersion::of)
                .map(own -> own.equals(OLDEST) && next ? own.next() : own);
    }

    /**
     * Whether a 3.4 can never run again once a newer etcd has opened its data: it leaves marks of
     * 3.5 there that go stale, and the next 3.5 would trust them (etcd-io/etcd#13514).
     */
    public static boolean isOneWay(VersionNumber previous) {
        return MinorVersion.of(previous).equals(OLDEST) && previous.patch() < RETURNS;
    }

    /**
     * Returns why the binary that ran before this start must not run again, if there is a reason.
     */
    static Optional<GuardVerdict> refusal(
            HostAccess host, MemberAccessByHost connections, PlannedMemberStart start)
            throws Failure, InterruptedException {
        Optional<GuardVerdict> refusal = noWayBack(start);
        return refusal.isPresent() || start.reads().isEmpty()
                ? refusal
                : refusal(ClusterQuery.at(host, connections), host.name(), start.reads().get());
    }

    /** The refusal of a rollback that no etcd of before supports. */
    static Optional<GuardVerdict> noWayBack(PlannedMemberStart start) {
        return start.previous()
                .filter(RollbackCompatibilityCheck::isOneWay)
                .filter(_ -> start.next().filter(v -> v.minor() > OLDEST.minor()).isPresent())
                .map(previous ->
                        new GuardVerdict.Denied(
                                "from 3.5 there is no safe way back to " + previous,
                                "fix what keeps the member from starting, start its unit, and run"
                                        + " etcd-upgrade-3.4-to-3.5.yml again",
                                ModuleCall.nothing()));
    }

    /**
     * The reason why the member must stay with the program that it has now.
     *
     * @param reads the newest minor on whose data the old program starts
     */
    static Optional<GuardVerdict> refusal(ClusterState state, String host, MinorVersion reads) {
        // A member that is down tells nothing, but the others' version is its own as well.
        Stream<String> cluster =
                state.answered().stream().map(MemberReport.Answered::clusterVersion);
        Stream<String> own = state.on(host).stream().flatMap(a -> a.status().storage().stream());
        return Stream.concat(cluster, own)
                .flatMap(version -> MinorVersion.parse(version).stream())
                .max(MinorVersion::compareTo)
                .filter(data -> data.compareTo(reads) > 0)
                .map(data ->
                        new GuardVerdict.Denied(
                                "the data is of %s by now, on which the etcd that ran before does not start"
                                        .formatted(data),
                                "to go on to %s: run %s again".formatted(data, data.playbookBack()),
                                ModuleCall.nothing()));
    }
}
