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
record FileMember(GuardDefinition file, GuardSettings settings, String unit, Optional<String> clusterId, Sighting found)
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
        SpareCheck check = new SpareCheck(query(host), clusterId, situation);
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
        boolean mustBeHealthy = found instanceof Sighting.Absent
                || found.cluster().filter(view -> view.self().healthy()).isPresent()
                || query.history().isExpectedHealthy(host.name(), unit);
        if (found instanceof Sighting.Unknown && !mustBeHealthy) {
            // Only a command that takes turns gets past the denial.
            return query.server().processes(unit).running().contains(unit);
        }
        return new MemberReturn(query, clusterId, mustBeHealthy).await();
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
