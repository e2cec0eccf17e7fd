package dev.rappel.modules.etcd.job.preflight;

import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.PackagedBinary;
import dev.rappel.modules.etcd.member.start.StartFindings;
import java.util.List;
import java.util.Optional;

/**
 * The preflight findings for one host.
 *
 * @param member empty if discovery failed
 * @param problem why discovery failed
 * @param packaged its binaries that belong to packages
 * @param start what the start checks have found
 * @param ahead how many seconds its clock is ahead of the controller's
 * @param uncertainty the uncertainty of {@code ahead} in seconds, due to the round trip
 */
record HostReport(
        String host,
        Optional<Member> member,
        Optional<ClusterProblem> problem,
        List<PackagedBinary> packaged,
        StartFindings start,
        double ahead,
        double uncertainty) {
    HostReport {
        packaged = List.copyOf(packaged);
    }
}
