package dev.rappel.modules.etcd.job.downgrade;

import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Evaluates the progress of a downgrade from an observed cluster state. */
final class DowngradeProgress {
    private DowngradeProgress() {}

    /** Returns the unmet conditions for restarting the members with the target version. */
    static List<ClusterProblem> untilEnabled(ClusterState state, MinorVersion target) {
        List<ClusterProblem> found = unresponsive(state);
        for (MemberReport.Answered a : state.answered()) {
            MemberStatus status = a.status();
            if (status.downgrade().filter(d -> isEnabled(d, target)).isEmpty() && !is(status.version(), target)) {
                found.add(new ClusterProblem(a.host(), "does not report the downgrade as enabled yet", ""));
            }
            if (reportsStorageVersion(status.version()) && !is(status.storage().orElse(""), target)) {
                found.add(new ClusterProblem(
                        a.host(), "its storage version is " + status.storage().orElse("unknown"), state.seeLog(a)));
            }
            if (!is(a.clusterVersion(), target)) {
                found.add(new ClusterProblem(
                        a.host(),
                        "reports cluster version " + a.clusterVersion(),
                        "check that all members respond: the leader waits for each of them"));
            }
        }
        return found;
    }

    /** Returns the unmet conditions for the downgrade to be finished. */
    static List<ClusterProblem> untilFinished(ClusterState state, MinorVersion target) {
        List<ClusterProblem> found = unresponsive(state);
        for (MemberReport.Answered a : state.answered()) {
            if (!is(a.status().version(), target)) {
                found.add(new ClusterProblem(
                        a.host(), "runs " + a.status().version(), "downgrade its binary to " + target));
            }
            if (!is(a.clusterVersion(), target)) {
                found.add(new ClusterProblem(
                        a.host(),
                        "reports cluster version " + a.clusterVersion(),
                        "wait until all members run " + target));
            }
            if (isOn(a)) {
                found.add(new ClusterProblem(a.host(), "the downgrade is still enabled", ""));
            }
        }
        return found;
    }

    static boolean isOn(ClusterState state) {
        return state.answered().stream().anyMatch(DowngradeProgress::isOn);
    }

    static boolean isOn(MemberReport.Answered a) {
        return isOn(a.status());
    }

    static boolean isOn(MemberStatus status) {
        return status.downgrade().filter(MemberStatus.Downgrade::enabled).isPresent();
    }

    /** Whether a member reports the downgrade as enabled and its storage at the target version. */
    static boolean isLowered(MemberStatus status, MinorVersion target) {
        return status.downgrade().filter(d -> isEnabled(d, target)).isPresent()
                && is(status.storage().orElse(""), target);
    }

    /** Returns the target of the enabled downgrade, if any. */
    static Optional<String> target(ClusterState state) {
        return state.enabledDowngrade().map(MemberStatus.Downgrade::target);
    }

    static boolean allRun(ClusterState state, MinorVersion target) {
        return state.unresponsive().isEmpty()
                && state.answered().stream().allMatch(a -> is(a.status().version(), target));
    }

    static boolean anyRuns(ClusterState state, MinorVersion target) {
        return state.answered().stream().anyMatch(a -> is(a.status().version(), target));
    }

    /**
     * Whether the cluster and storage versions equal the target, regardless of the members'
     * binaries.
     */
    static boolean isAt(ClusterState state, MinorVersion target) {
        return state.answered().stream()
                .allMatch(a -> is(a.clusterVersion(), target)
                        && (!reportsStorageVersion(a.status().version())
                                || is(a.status().storage().orElse(""), target)));
    }

    static List<ClusterProblem> unresponsive(ClusterState state) {
        List<ClusterProblem> found = new ArrayList<>();
        state.unresponsive().forEach(s -> found.add(new ClusterProblem(s.host(), s.why(), s.help())));
        return found;
    }

    static boolean is(String version, MinorVersion minor) {
        return MinorVersion.parse(version).filter(minor::equals).isPresent();
    }

    static boolean isEnabled(MemberStatus.Downgrade downgrade, MinorVersion target) {
        return downgrade.enabled() && is(downgrade.target(), target);
    }

    /**
     * Whether this server version reports its storage version. This holds for every version for which {@link
     * #hasProtocol} is true.
     */
    static boolean reportsStorageVersion(String version) {
        return MinorVersion.parse(version)
                .filter(DowngradeProgress::hasProtocol)
                .isPresent();
    }

    /** Whether this version fully implements the downgrade API, as 3.6 and later do. */
    static boolean hasProtocol(MinorVersion minor) {
        return EtcdVersions.DOWNGRADE_API.includes(minor);
    }

    /** Whether all members run the target version but the downgrade is still enabled. */
    static boolean isDone(ClusterState state, MinorVersion target) {
        return allRun(state, target) && isOn(state);
    }

    /** Returns what is missing for a cancellation to be complete. */
    static List<ClusterProblem> untilCancelled(ClusterState state) {
        List<ClusterProblem> missing = new ArrayList<>();
        state.answered().stream()
                .filter(DowngradeProgress::isOn)
                .forEach(a -> missing.add(new ClusterProblem(a.host(), "the downgrade is still enabled", "")));
        missing.addAll(notRaised(state));
        return missing;
    }

    /**
     * Reports members whose cluster or storage version has not returned to the version that all
     * members run. Empty unless all members respond.
     */
    private static List<ClusterProblem> notRaised(ClusterState state) {
        List<MinorVersion> minors = state.answered().stream()
                .flatMap(a -> MinorVersion.parse(a.status().version()).stream())
                .distinct()
                .toList();
        List<ClusterProblem> found = new ArrayList<>();
        if (minors.size() == 1 && state.unresponsive().isEmpty()) {
            state.answered().stream()
                    .filter(a -> !is(a.clusterVersion(), minors.getFirst())
                            || (reportsStorageVersion(a.status().version())
                                    && !is(a.status().storage().orElse(""), minors.getFirst())))
                    .forEach(a -> found.add(new ClusterProblem(
                            a.host(),
                            "the cluster and storage versions have not returned to " + minors.getFirst(),
                            "")));
        }
        return found;
    }
}
