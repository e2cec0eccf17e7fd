package dev.rappel.modules.patroni.guard;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.MemberData;
import dev.rappel.engine.module.MembersOnHost;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Failures;
import dev.rappel.modules.patroni.cluster.PatroniQuery;
import dev.rappel.modules.patroni.cluster.PatroniSettings;
import dev.rappel.modules.patroni.cluster.PatroniStatus;
import dev.rappel.modules.patroni.host.HostInstances;
import dev.rappel.modules.patroni.host.PatroniProcess;
import dev.rappel.modules.patroni.host.Postmaster;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps every Patroni cluster with a member on a disrupted host from failing over or losing its last replica. */
public final class PatroniGuard implements ServiceGuard {
    @Override
    public String service() {
        return "patroni";
    }

    /** Patroni handles SIGHUP, and keeps its configuration if the new one is invalid. */
    @Override
    public boolean survivesReload() {
        return true;
    }

    @Override
    public List<Class<? extends Record>> settingsTypes() {
        return List.of(PatroniSettings.class, PatroniGuardSettings.class);
    }

    @Override
    public List<String> processWords() {
        return List.of("patroni");
    }

    @Override
    public Script detection(String host, List<Disruption.Target> targets, GuardSettings settings) {
        return HostInstances.script(targets);
    }

    @Override
    public List<ServiceMember> affectedMembers(
            HostAccess host, List<Disruption.Target> targets, GuardSettings settings, ScriptResult detected)
            throws Failure, InterruptedException {
        HostInstances instances = HostInstances.read(host.name(), detected);
        List<ServiceMember> members = new ArrayList<>();
        for (PatroniProcess process : instances.processes()) {
            if (instances.isAffected(process.unit(), targets)) {
                members.add(find(host, process, settings));
            } else if (process.config().onlyEtcdHost().isPresent()
                    && instances.etcd().isAffected(targets, instances.affectedUnits())
                    && find(host, process, settings) instanceof PatroniMember member) {
                EtcdDependentMember.of(member, instances.etcd(), new PatroniQuery(host, process, member.settings()))
                        .ifPresent(members::add);
            }
        }
        for (HostInstances.Unreadable instance : instances.unreadable()) {
            if (instances.isAffected(instance.unit(), targets)) {
                members.add(
                        instance.mayServe()
                                ? UnqueriedMember.unknown(instance.unit(), host.name(), instance.why(), instance.help())
                                : UnqueriedMember.down(
                                        instance.unit(), "Patroni on " + host.name() + " has no running PostgreSQL"));
            }
        }
        // A task that restarts a stopped unit merely starts it.
        if (targets.contains(new Disruption.WholeHost())) {
            for (HostInstances.Orphan orphan : instances.orphans()) {
                members.add(UnqueriedMember.unknown(
                        orphan.unit(),
                        host.name(),
                        "it is not running, but its PostgreSQL is, and may be the primary",
                        "start Patroni first"));
            }
            instances
                    .stoppedUnits()
                    .forEach(unit -> members.add(
                            UnqueriedMember.down(Optional.of(unit), unit + " is not running on " + host.name())));
        }
        return members;
    }

    @Override
    public MembersOnHost membersOn(HostAccess host, GuardSettings settings, ScriptResult detected)
            throws Failure, InterruptedException {
        return MembersOnHost.of(
                affectedMembers(host, List.of(new Disruption.WholeHost()), settings, detected),
                member -> member instanceof PatroniMember queried
                        ? queried.before().isDown() || !queried.before().own().isRunning()
                        : servesNobody(member));
    }

    @Override
    public List<String> downUnits(
            String host, List<Disruption.Target> targets, ScriptResult detected, List<ServiceMember> affected)
            throws Failure {
        HostInstances instances = HostInstances.read(host, detected);
        Stream<String> stopped = instances.stoppedUnits().stream()
                .filter(unit -> instances.isAffected(Optional.of(unit), targets))
                // Its PostgreSQL may still serve.
                .filter(unit -> affected.stream().map(ServiceMember::unit).noneMatch(unit::equals));
        return Stream.concat(
                        stopped,
                        affected.stream().filter(PatroniGuard::servesNobody).map(ServiceMember::unit))
                .distinct()
                .toList();
    }

    private static boolean servesNobody(ServiceMember member) {
        return member instanceof UnqueriedMember unqueried && unqueried.verdict() instanceof GuardVerdict.Allowed;
    }

    @Override
    public Optional<MemberData> describeData(HostAccess host, String unit) throws Failure, InterruptedException {
        return Optional.of(PatroniData.query(host, unit));
    }

    @Override
    public Optional<ServiceMember> findMember(
            HostAccess host, String unit, Optional<String> clusterId, GuardSettings settings)
            throws Failure, InterruptedException {
        PatroniSettings access = settings.fromVariables(PatroniSettings.class, host.name());
        return Optional.of(UnqueriedMember.interrupted(
                unit, clusterId, host.name(), MemberReturn.recorded(unit, clusterId, access)));
    }

    private static ServiceMember find(HostAccess host, PatroniProcess process, GuardSettings settings)
            throws Failure, InterruptedException {
        PatroniQuery query =
                new PatroniQuery(host, process, settings.fromVariables(PatroniSettings.class, host.name()));
        PatroniGuardSettings guardSettings = settings.fromVariables(PatroniGuardSettings.class, host.name());
        try {
            return new PatroniMember(
                    process,
                    query.settings(),
                    guardSettings,
                    query.settled(),
                    settings.taskArguments(host.name())
                            .filter(RestartsInPlace.class::isInstance)
                            .isPresent());
        } catch (Failure failure) {
            Failures.throwIfUnreachable(failure);
            return isDown(query)
                    ? UnqueriedMember.down(
                            process.unit(), "Patroni on " + host.name() + " is not part of a running cluster")
                    : UnqueriedMember.unknown(
                            process.unit(), host.name(), failure.getMessage(), UnqueriedMember.API_HELP);
        }
    }

    /** Whether there is evidence that nothing depends on a member whose cluster cannot be queried. */
    private static boolean isDown(PatroniQuery query) throws Failure, InterruptedException {
        try {
            if (Postmaster.of(query.host(), query.process()).isEmpty()) {
                return true;
            }
            PatroniStatus status = query.api().status();
            return status.isolated() && !status.mayServeAsLeader();
        } catch (Failure unknown) {
            Failures.throwIfUnreachable(unknown);
            return false;
        }
    }
}
