package dev.rappel.modules.guards;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Handover;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ServiceCluster;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Optional;

/**
 * A member of a service that a guard file describes.
 *
 * @param found its state when it was found; {@link Sighting.Absent} for a member that only a journal names
 */
record FileMember(
        GuardDefinition file,
        GuardSettings settings,
        String unit,
        Optional<String> clusterId,
        Sighting found,
        Basis basis)
        implements ServiceMember {

    /** The service has no lock that Rappel knows, so the engine claims the members' hosts. */
    @Override
    public Optional<ServiceCluster> cluster(HostAccess host) {
        return found.cluster()
                .map(view ->
                        new ServiceCluster(view.members().size(), view.list().hostNames(), Optional.empty()));
    }

    @Override
    public boolean isLeader(HostAccess host) throws InterruptedException {
        try {
            return file.leader().isPresent()
                    && (host.isPlanning() ? found : query(host).member())
                            .cluster()
                            .filter(view -> view.self().leader())
                            .isPresent();
        } catch (Failure unknown) {
            return false;
        }
    }

    @Override
    public Handover handover() {
        return file.document().disconnects() ? Handover.SWITCHOVER : Handover.TRANSFER;
    }

    @Override
    public boolean handoverRewritesConfig() {
        return file.document().handoverRewritesConfig();
    }

    @Override
    public boolean isStartedBy(Disruption.Target target) {
        return switch (target) {
            case Disruption.Unit(String name) -> {
                String full = ServerProcesses.isUnit(name) ? name : name + ".service";
                List<String> aliases = file.document().units();
                yield unit.equals(full) || (aliases.contains(unit) && aliases.contains(full));
            }
            case Disruption.Container _ -> !ServerProcesses.isUnit(unit);
            case Disruption.WholeHost _ -> true;
        };
    }

    @Override
    public GuardVerdict canSpare(HostAccess host, Situation situation) throws Failure, InterruptedException {
        if (basis instanceof Basis.Suspected(String evidence) && found instanceof Sighting.Unknown(Failure failure)) {
            return SparePolicy.unanswered(file.document(), evidence, failure);
        }
        SpareCheck check = new SpareCheck(query(host), clusterId, situation, basis);
        return switch (situation.purpose()) {
            case PLAN -> check.plan(found);
            // Without its id, the cluster is not reserved, so a later answer must not allow the act.
            case ACT -> found instanceof Sighting.Unknown ? check.plan(found) : check.await();
            case ROLLBACK -> check.await();
        };
    }

    @Override
    public void prepare(HostAccess host, Act remedy) throws Failure, InterruptedException {
        new LeaderHandover(query(host)).run();
    }

    @Override
    public boolean awaitBack(HostAccess host) throws Failure, InterruptedException {
        MemberQuery query = query(host);
        boolean wasHealthy =
                found.cluster().filter(view -> view.self().healthy()).isPresent();
        boolean mustBeHealthy = wasHealthy
                || (found instanceof Sighting.Absent && clusterId.isPresent())
                || query.history().isExpectedHealthy(host.name(), unit);
        if (clusterId.isEmpty() && !mustBeHealthy) {
            return new MemberReturn(query, clusterId, false, List.of()).awaitProcess();
        }
        List<String> before = basis instanceof Basis.Detected(List<String> pids) ? pids : List.of();
        MemberReturn memberReturn = new MemberReturn(query, clusterId, mustBeHealthy, before);
        return isBeingInstalled(query) ? memberReturn.awaitIfPossible() : memberReturn.await();
    }

    /** The steps of an installation need not leave a working cluster, and the next member's check waits for one. */
    private boolean isBeingInstalled(MemberQuery query) throws InterruptedException {
        if (basis instanceof Basis.Named) {
            return false;
        }
        return found instanceof Sighting.Clustered(ClusterView view) ? query.isInNewCluster(view) : query.isNew();
    }

    @Override
    public boolean isHealthy(HostAccess host) throws Failure, InterruptedException {
        return query(host)
                .member()
                .cluster()
                .filter(view -> view.self().healthy())
                .filter(view -> !file.document().permanentId()
                        || clusterId.map(view.id()::equals).orElse(true))
                .isPresent();
    }

    private MemberQuery query(HostAccess host) {
        return new MemberQuery(new ServerQuery(file, settings, host), unit);
    }
}
