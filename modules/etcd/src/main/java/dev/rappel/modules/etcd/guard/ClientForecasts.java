package dev.rappel.modules.etcd.guard;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.ClientForecast;
import dev.rappel.engine.module.ClientForecast.PlannedAct;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.Etcd.Scope;
import dev.rappel.modules.etcd.access.survey.Etcd.Wait;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.change.leadership.ClientHold;
import dev.rappel.modules.etcd.cluster.impact.ClusterFacts;
import dev.rappel.modules.etcd.cluster.impact.ForecastText;
import dev.rappel.modules.etcd.cluster.impact.HashCost;
import dev.rappel.modules.etcd.cluster.impact.ImpactSettings;
import dev.rappel.modules.etcd.cluster.impact.NoticeableStep;
import dev.rappel.modules.etcd.cluster.impact.PlannedWork;
import dev.rappel.modules.etcd.member.discovery.PlannedMemberStart;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds out what a plan's acts do to a cluster, and collects the facts for its estimate. */
final class ClientForecasts {
    private ClientForecasts() {}

    static Optional<ClientForecast> of(HostAccess host, List<PlannedAct> acts, GuardSettings guardSettings)
            throws Failure, InterruptedException {
        ImpactSettings settings = guardSettings.fromVariables(ImpactSettings.class, host.name());
        MemberAccessByHost connections = acts.getFirst().interrupted().orElse(null) instanceof GuardedMember member
                ? member.connections()
                : EtcdGuardSettings.connections(
                        guardSettings, host, EtcdGuardSettings.unit(guardSettings, host.name()), true);
        ClusterState cluster = new Etcd(host, connections).survey(Scope.CLUSTER, Wait.BRIEF);
        if (!cluster.hasQuorum()) {
            return Optional.empty(); // no client is served now
        }

        Set<NoticeableStep> steps = EnumSet.noneOf(NoticeableStep.class);
        Set<String> restarted = new HashSet<>();
        Set<PlannedWork.Interruption> interruptions = EnumSet.of(PlannedWork.Interruption.RESTART);
        boolean closesConnections = true;
        for (PlannedAct planned : acts) {
            planned.act().effects(NoticeableStep.class).forEach(steps::add);
            if (planned.interrupted().isEmpty() || !planned.act().disrupts()) {
                continue;
            }
            if (cluster.voters().size() > 1
                    && cluster.leader()
                            .filter(leader -> leader.host().equals(planned.host()))
                            .isPresent()) {
                steps.add(NoticeableStep.TRANSFER_LEADERSHIP); // the guard's remedy
            }
            if (!planned.act().effects().contains(NoticeableStep.DEFRAGMENT)) {
                restarted.add(planned.host());
                closesConnections &= planned.act()
                                .effects(PlannedMemberStart.class)
                                .findAny()
                                .isPresent()
                        && !planned.act().reboots();
                interruptions.add(interruption(planned.act()));
            }
        }
        boolean onlyHashes = restarted.isEmpty()
                && EnumSet.of(NoticeableStep.HASH, NoticeableStep.DECIDE_BY_HASH, NoticeableStep.CHANGE_VERSION)
                        .containsAll(steps);
        if (onlyHashes && (!steps.contains(NoticeableStep.HASH) || HashCost.isNegligible(cluster.answered()))) {
            return Optional.empty();
        }

        Optional<String> holdObstacle = settings.holdClients() && steps.contains(NoticeableStep.TRANSFER_LEADERSHIP)
                ? ClientHold.obstacle(new Etcd(host, connections), cluster)
                : Optional.empty();
        ClusterFacts facts = ClusterFacts.read(new Etcd(host, connections), cluster);
        ClientForecast forecast = new ForecastText(
                        facts,
                        new PlannedWork(
                                steps, restarted, Collections.max(interruptions), holdObstacle, closesConnections),
                        settings)
                .forecast("etcd cluster "
                        + MemberStatus.hex(
                                cluster.answered().getFirst().status().cluster()));
        return Optional.of(forecast)
                .filter(found -> found.warning().isPresent()
                        || !found.lines().isEmpty()
                        || !found.hazards().isEmpty());
    }

    private static PlannedWork.Interruption interruption(Act act) {
        if (act.reboots()) {
            return PlannedWork.Interruption.REBOOT;
        }
        return act.effects(Disruption.class).anyMatch(disruption -> disruption.extent() == Disruption.Extent.LASTING)
                ? PlannedWork.Interruption.STOP
                : PlannedWork.Interruption.RESTART;
    }
}
