package dev.rappel.modules.etcd.preflight;

import dev.rappel.modules.etcd.cluster.ClusterProblem;
import dev.rappel.modules.etcd.host.member.DiscoveredMember;
import dev.rappel.modules.etcd.host.member.HostProblem;
import dev.rappel.modules.etcd.host.member.PackagedBinary;
import java.util.List;
import java.util.Optional;

/**
 * The preflight findings for one host.
 *
 * @param member empty if discovery failed
 * @param problem why discovery failed
 * @param packaged its binaries that belong to packages
 * @param files problems with the files that the member opens at startup
 * @param ahead how many seconds its clock is ahead of the controller's
 * @param uncertainty the uncertainty of {@code ahead} in seconds, due to the round trip
 */
record HostReport(
        String host,
        Optional<DiscoveredMember> member,
        Optional<ClusterProblem> problem,
        List<PackagedBinary> packaged,
        List<HostProblem> files,
        double ahead,
        double uncertainty) {
    HostReport {
        packaged = List.copyOf(packaged);
        files = List.copyOf(files);
    }
}
