package dev.rappel.modules.etcd.preflight;

import dev.rappel.modules.etcd.cluster.ClusterProblem;
import dev.rappel.modules.etcd.rpc.AuthStatus;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds what a later step of a change across several minors would refuse, so that the first step
 * does not start. The first step has its own preflight.
 */
final class LaterSteps {
    private static final MinorVersion OLDEST = new MinorVersion(3, 4);

    private LaterSteps() {}

    /** Whether a step after the first one goes from 3.5 to 3.4. */
    static boolean reach34(MinorVersion from, MinorVersion target) {
        return target.equals(OLDEST) && from.compareTo(OLDEST.next()) > 0;
    }

    /**
     * @param releases the release of each step, in order
     * @param authentication {@code UNKNOWN} unless the steps {@link #reach34}
     */
    static List<ClusterProblem> problems(
            List<LocalReleaseFolder.Archive> releases,
            AuthStatus authentication,
            boolean anyPatch) {
        List<ClusterProblem> problems = new ArrayList<>();
        LocalReleaseFolder.Archive first = releases.getFirst();
        for (LocalReleaseFolder.Archive release : releases.subList(1, releases.size())) {
            MinorVersion minor = MinorVersion.of(release.version());
            if (!anyPatch) {
                VersionStep.tooOld(
                                minor.towards(MinorVersion.of(first.version())), release.version())
                        .map(problem ->
                                new ClusterProblem(
                                        "the step to " + minor, problem.seen(), problem.help()))
                        .ifPresent(problems::add);
            }
            if (!release.architecture().equals(first.architecture())) {
                problems.add(
                        new ClusterProblem(
                                "the step to " + minor,
                                "%s is for %s, but %s is for %s"
                                        .formatted(
                                                release.file().getFileName(),
                                                release.architecture(),
                                                first.file().getFileName(),
                                                first.architecture()),
                                "provide all releases for the architecture of the hosts"));
            }
        }
        if (authentication == AuthStatus.ON) {
            problems.add(PreflightChecks.AUTHENTICATION_ACROSS_34);
        }
        return problems;
    }
}
