package dev.rappel.modules.patroni.guard;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Handover;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ServiceCluster;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.patroni.cluster.ClusterView;
import dev.rappel.modules.patroni.cluster.PatroniQuery;
import dev.rappel.modules.patroni.host.LocalEtcd;
import dev.rappel.modules.patroni.host.PatroniProcess;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The Patroni on a host whose etcd is interrupted, while the primary can reach no other member of etcd. Patroni would
 * demote that primary, so it switches over first. Where that cannot help, the interruption is a hazard.
 *
 * @param etcd the etcd that is interrupted
 * @param canMove whether this member is the primary, and a successor would use another member of etcd
 */
record EtcdDependentMember(PatroniMember member, LocalEtcd etcd, boolean canMove) implements ServiceMember {

    /** Returns empty if the interruption of the host's etcd cannot demote the primary of the member's cluster. */
    static Optional<ServiceMember> of(PatroniMember member, LocalEtcd etcd, PatroniQuery query)
            throws Failure, InterruptedException {
        ClusterView view = member.before();
        if (view.paused() || view.config().isFailsafe() || view.leader().isEmpty()) {
            return Optional.empty();
        }
        List<String> dependentPeers = query.reachablePeers().stream()
                .map(PatroniQuery::process)
                .filter(peer -> etcd.isOnlyEtcdOf(peer.config()))
                .map(PatroniProcess::name)
                .toList();
        if (view.leads() && etcd.isOnlyEtcdOfLocal(member.process().config())) {
            return Optional.of(new EtcdDependentMember(
                    member, etcd, dependentPeers.isEmpty() && !view.others().isEmpty()));
        }
        return dependentPeers.contains(view.leader().get().name())
                ? Optional.of(new EtcdDependentMember(member, etcd, false))
                : Optional.empty();
    }

    @Override
    public GuardVerdict canSpare(HostAccess host, Situation situation) throws Failure, InterruptedException {
        if (!canMove) {
            return hazard(host, "");
        }
        if (situation.purpose() != Purpose.PLAN && !member.isLeader(host)) {
            return new GuardVerdict.Allowed(ModuleCall.nothing());
        }
        GuardVerdict verdict = member.canSpare(host, situation);
        return verdict instanceof GuardVerdict.Denied denied && denied.remedy().isEmpty()
                ? hazard(host, "; " + denied.why())
                : verdict;
    }

    private GuardVerdict hazard(HostAccess host, String obstacle) {
        String cluster = member.process().config().cluster();
        Hazard hazard = PatroniHazards.LOSES_ETCD
                .of("the primary of the Patroni cluster " + cluster + " uses only the etcd on " + host.name()
                        + ", and is demoted if that is down for longer than retry_timeout" + obstacle)
                .about(cluster);
        return new GuardVerdict.Allowed(ModuleCall.nothing(), true, Notices.of(hazard));
    }

    @Override
    public Optional<String> clusterId() {
        return member.clusterId();
    }

    @Override
    public String unit() {
        return member.unit();
    }

    @Override
    public Optional<ServiceCluster> cluster(HostAccess host) {
        return member.cluster(host);
    }

    @Override
    public boolean isLeader(HostAccess host) throws InterruptedException {
        return canMove && member.isLeader(host);
    }

    @Override
    public Handover handover() {
        return member.handover();
    }

    @Override
    public boolean isStartedBy(Disruption.Target target) {
        return switch (target) {
            case Disruption.Unit(String name) ->
                etcd.isAffected(List.of(), Set.of(name.endsWith(".service") ? name : name + ".service"));
            case Disruption.Container _, Disruption.WholeHost _ -> etcd.isAffected(List.of(target), Set.of());
        };
    }

    @Override
    public void prepare(HostAccess host, Act remedy) throws Failure, InterruptedException {
        member.prepare(host, remedy);
    }

    /** Its PostgreSQL has kept running, and the guard of etcd waits for that member. */
    @Override
    public boolean awaitBack(HostAccess host) {
        return true;
    }
}
