package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.Majority;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.format.config.ConfigSetting;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.peer.PeerHandshake;
import dev.rappel.modules.etcd.member.peer.PeerReachability;
import java.util.List;
import java.util.Optional;

/**
 * Finds {@code force-new-cluster}, which etcd applies at every start. It is meant for one survivor of a cluster that
 * has lost its quorum.
 */
final class NewClusterRule implements StartRule {
    static Optional<ConfigSetting> setting(MemberStart start) {
        return start.config()
                .setting("force-new-cluster")
                .filter(setting -> !setting.value().matches("(?i)(0|f|false|n|no|off)?"));
    }

    @Override
    public List<Fault> evaluate(MemberStart start, StartProbe probe) throws Failure, InterruptedException {
        Optional<ConfigSetting> setting = setting(start);
        boolean withPeers = start.has(MemberStart.Trait.WITH_PEERS);
        if (setting.isEmpty() || (start.occasion() == Occasion.RESTORE && !withPeers)) {
            return List.of();
        }
        HostProblem problem = new HostProblem(
                setting.get().written() + " (" + setting.get().location().at()
                        + "): this option removes all other members from the cluster at startup",
                "remove the option");
        if (start.has(MemberStart.Trait.STRICT)
                || !ConfigSetting.isLiteral(setting.get().value())) {
            return List.of(Fault.risk(problem));
        }
        Optional<MemberReport.Answered> witness = probe.witness();
        List<ListedMember> members = witness.isPresent()
                ? witness.get().members()
                : probe.nextDatabase()
                        .map(database -> database.summary().members())
                        .orElse(List.of());
        // A member that runs has a member list, even if neither it nor its database shows it.
        boolean hidden = members.isEmpty() && start.member().isRunning();
        if (members.size() <= 1 && !hidden) {
            return List.of(Fault.risk(problem));
        }
        return List.of(
                withPeers
                        ? Fault.harm(problem)
                        : Fault.harmIf(hidden || witness.isPresent() || wouldHaveQuorum(start, probe, members), problem)
                                .restingOn(StartInput.CLUSTER));
    }

    /** Whether a normal start would find enough voters. Their peer ports answer without credentials. */
    private static boolean wouldHaveQuorum(MemberStart start, StartProbe probe, List<ListedMember> members)
            throws Failure, InterruptedException {
        List<ListedMember> voters =
                members.stream().filter(member -> !member.learner()).toList();
        List<ListedMember> others = voters.stream()
                .filter(voter ->
                        !probe.hasOwnUrl(voter) && !start.option("name").equals(Optional.of(voter.name())))
                .toList();
        Optional<PeerHandshake> tls = probe.tlsFiles().dialing();
        long running =
                Parallel.all(others, voter -> PeerReachability.ofRunning(probe.host(), voter.peerUrls(), tls)).stream()
                        .filter(Optional::isEmpty)
                        .count();
        return Majority.isReached(running + 1L, voters.size());
    }
}
