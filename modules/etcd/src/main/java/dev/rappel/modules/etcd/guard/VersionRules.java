package dev.rappel.modules.etcd.guard;

import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides whether the binary of a checkpoint can start on a member's current data. */
final class VersionRules {
    private static final String RETRY =
            "fix the cause of the failure, start its unit if it is stopped, and resume the run";

    private VersionRules() {}

    /**
     * Returns the denial, if any.
     *
     * @param stored the version in the member's database on disk; empty if it cannot be read
     * @param cluster the members that answer, whose cluster version also applies to a stopped member
     */
    static Optional<GuardVerdict.Denied> evaluate(
            MemberCheckpoint before, MemberCheckpoint now, Optional<MinorVersion> stored, ClusterState cluster) {
        if (before.installed().isEmpty()) {
            return Optional.empty();
        }
        VersionNumber previous = before.installed().get();
        MinorVersion minor = MinorVersion.of(previous);
        MinorVersion reads = before.reads().orElseThrow();
        boolean newerMayHaveRun = newerMayHaveRun(before, now, minor);
        if (newerMayHaveRun && EtcdVersions.ONE_WAY_UPGRADE.includes(previous)) {
            return deny(
                    GuardVerdict.Reason.DATA_UNREADABLE, "there is no safe rollback from 3.5 to " + previous, RETRY);
        }
        Optional<MinorVersion> known =
                Stream.concat(stored.stream(), clusterVersions(cluster)).max(MinorVersion::compareTo);
        if (known.isEmpty()) {
            return newerMayHaveRun
                    ? deny(
                            GuardVerdict.Reason.UNKNOWN_STATE,
                            "cannot determine whether etcd " + previous + " can still read the data of " + now.unit(),
                            RETRY)
                    : Optional.empty();
        }
        MinorVersion data = known.get();
        if (data.compareTo(reads) > 0) {
            return tooNew("the data is already at version " + data, data, previous);
        }
        Optional<MinorVersion> imminent = imminentVersion(cluster).filter(next -> next.compareTo(reads) > 0);
        if (imminent.isPresent()) {
            return tooNew(
                    "all members have been upgraded, so the data is about to be at version " + imminent.get(),
                    imminent.get(),
                    previous);
        }
        return minor.compareTo(data.next()) > 0
                ? deny(
                        GuardVerdict.Reason.DATA_UNREADABLE,
                        "the data is at version %s, and etcd %s cannot skip a minor version".formatted(data, previous),
                        "upgrade the cluster with etcd-change-version.yml")
                : Optional.empty();
    }

    /** Whether the member's start may take the data beyond what the checkpoint reads. A peer on the old version prevents that. */
    static boolean mayRaiseData(MemberCheckpoint before, MemberCheckpoint now, ClusterState cluster) {
        return before.reads()
                .filter(reads -> newerMayHaveRun(before, now, reads)
                        && cluster.answered().stream()
                                .flatMap(member ->
                                        MinorVersion.parse(member.status().version()).stream())
                                .allMatch(minor -> minor.compareTo(reads) > 0))
                .isPresent();
    }

    private static boolean newerMayHaveRun(MemberCheckpoint before, MemberCheckpoint now, MinorVersion minor) {
        boolean startedSince = now.invocation().isEmpty() || !now.invocation().equals(before.invocation());
        return now.running()
                .or(() -> now.installed().filter(_ -> startedSince))
                .filter(version -> MinorVersion.of(version).compareTo(minor) > 0)
                .isPresent();
    }

    private static Stream<MinorVersion> clusterVersions(ClusterState cluster) {
        return cluster.answered().stream().flatMap(member -> MinorVersion.parse(member.clusterVersion()).stream());
    }

    /**
     * Returns the version to which the leader raises the cluster within seconds: the oldest of the members, provided
     * that all answer and no downgrade is enabled.
     */
    private static Optional<MinorVersion> imminentVersion(ClusterState cluster) {
        boolean allAnswer = !cluster.listed().isEmpty()
                && cluster.listed().stream()
                        .allMatch(member -> cluster.byId(member.id()).isPresent());
        boolean downgrading = cluster.answered().stream()
                .flatMap(member -> member.status().downgrade().stream())
                .anyMatch(MemberStatus.Downgrade::enabled);
        return cluster.answered().stream()
                .filter(_ -> allAnswer && !downgrading)
                .flatMap(member -> MinorVersion.parse(member.status().version()).stream())
                .min(MinorVersion::compareTo);
    }

    private static Optional<GuardVerdict.Denied> tooNew(String state, MinorVersion data, VersionNumber previous) {
        MinorVersion minor = MinorVersion.of(previous);
        String playbook =
                data.isNextTo(minor) ? "etcd-downgrade-%s-to-%s.yml".formatted(data, minor) : "etcd-change-version.yml";
        return deny(
                GuardVerdict.Reason.DATA_UNREADABLE,
                state + ", on which etcd " + previous + " cannot start",
                "to continue to %s, %s; to return to %s, downgrade the cluster with %s"
                        .formatted(data, RETRY, minor, playbook));
    }

    private static Optional<GuardVerdict.Denied> deny(GuardVerdict.Reason reason, String why, String help) {
        return Optional.of(new GuardVerdict.Denied(reason, why, help, ModuleCall.nothing()));
    }
}
