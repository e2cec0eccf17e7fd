package dev.rappel.modules.etcd.host.restart;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.cluster.ClusterQuery;
import dev.rappel.modules.etcd.cluster.MemberAccessByHost;
import dev.rappel.modules.etcd.config.ParsedPodManifest;
import dev.rappel.modules.etcd.host.member.DiscoveredMember;
import dev.rappel.modules.etcd.host.member.HostProblem;
import dev.rappel.modules.etcd.rpc.MemberAlarm;
import java.util.Optional;

/** Blocks the restart of a static pod that the kubelet would then keep killing. */
final class PodProbeCheck {
    private PodProbeCheck() {}

    static Optional<HostProblem> finding(HostAccess host, DiscoveredMember member, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        Optional<String> probe = member.manifest().flatMap(ParsedPodManifest::probeFailingUnderNoSpace);
        if (probe.isEmpty()
                || member.process().isEmpty()
                || ClusterQuery.atBriefly(host, connections).alarms().stream().noneMatch(MemberAlarm::isNoSpace)) {
            return Optional.empty();
        }
        return Optional.of(new HostProblem(
                "the pod's " + probe.get()
                        + " fails during the NOSPACE alarm, so the kubelet would keep killing the restarted member",
                "free space and disarm the alarm first: etcd-defrag.yml, with the same inventory"));
    }
}
