package dev.rappel.modules.etcd.users;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.modules.etcd.cluster.ClusterProblem;
import dev.rappel.modules.etcd.cluster.ClusterQuery;
import dev.rappel.modules.etcd.cluster.ClusterState;
import dev.rappel.modules.etcd.cluster.MemberAccessByHost;
import dev.rappel.modules.etcd.host.member.DiscoveredMember;
import dev.rappel.modules.etcd.host.member.MemberDiscovery;
import dev.rappel.modules.etcd.host.member.MemberScripts;
import dev.rappel.modules.etcd.host.member.MemberTimeouts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Takes members out of service that let anybody log in. */
record ExposedMembers(HostAccess host, MemberAccessByHost connections, MemberDiscovery discovery) {

    /** Stops as many as the quorum allows, and returns what became of each. */
    List<ClusterProblem> stop(List<String> exposed) throws InterruptedException {
        List<ClusterProblem> outcomes = new ArrayList<>();
        for (HostAccess each : host.partitionHosts()) {
            if (exposed.contains(each.name())) {
                try {
                    outcomes.add(stop(each));
                } catch (Failure failure) {
                    outcomes.add(stillServing(each, failure.getMessage()));
                }
            }
        }
        return outcomes;
    }

    private ClusterProblem stop(HostAccess target) throws Failure, InterruptedException {
        host.expireObservations();
        ClusterState cluster = ClusterQuery.at(host, connections);
        long others = cluster.healthyVoters().stream()
                .filter(voter -> !voter.host().equals(target.name()))
                .count();
        if (!cluster.hasQuorum() || others < cluster.quorum()) {
            return stillServing(target, "the quorum may need it");
        }
        DiscoveredMember member = discovery.on(target, connections.of(target).unit());
        var _ = MemberScripts.one(
                target,
                "etcd did not stop",
                member.supervisor().stop(member, MemberTimeouts.of(member, Optional.empty())));
        return new ClusterProblem(
                target.name(),
                "its member was STOPPED",
                "when you are ready to set the passwords, start it on " + target.name() + ": "
                        + (member.isPod()
                                ? "run the task etcd.start"
                                : "systemctl start " + ShellWords.quote(member.unit())));
    }

    private static ClusterProblem stillServing(HostAccess target, String why) {
        return new ClusterProblem(target.name(), "its member was not stopped: " + why, "");
    }
}
