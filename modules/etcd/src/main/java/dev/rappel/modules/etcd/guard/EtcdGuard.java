package dev.rappel.modules.etcd.guard;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.ClientForecast;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.InferredVariables;
import dev.rappel.engine.module.MemberData;
import dev.rappel.engine.module.MemberRestart;
import dev.rappel.engine.module.MembersOnHost;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.PendingChange;
import dev.rappel.engine.module.Remedy;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.module.StartReview;
import dev.rappel.engine.module.Symptoms;
import dev.rappel.engine.module.UpcomingStart;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.cluster.consistency.DataComparison;
import dev.rappel.modules.etcd.cluster.consistency.HashSettings;
import dev.rappel.modules.etcd.cluster.consistency.HashTimeout;
import dev.rappel.modules.etcd.cluster.diagnosis.ClusterExaminer;
import dev.rappel.modules.etcd.cluster.diagnosis.DiagnosisSettings;
import dev.rappel.modules.etcd.cluster.impact.ImpactSettings;
import dev.rappel.modules.etcd.job.snapshot.ChangeSnapshot;
import dev.rappel.modules.etcd.job.space.DefragArguments;
import dev.rappel.modules.etcd.member.discovery.BinaryVersionCache;
import dev.rappel.modules.etcd.member.discovery.ContainerDataCheck;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.mount.MountSettings;
import dev.rappel.modules.etcd.member.passwords.KeptAuthentication;
import dev.rappel.modules.etcd.member.passwords.RaftSnapshotTimeout;
import dev.rappel.modules.etcd.member.start.PatchRules;
import dev.rappel.modules.etcd.member.start.Waivers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Protects the quorum of every etcd cluster that has a member on a disrupted host, and each member's data. */
public final class EtcdGuard implements ServiceGuard {
    @Override
    public String service() {
        return "etcd";
    }

    @Override
    public List<Class<? extends Record>> settingsTypes() {
        return List.of(
                MemberAccess.class,
                EtcdGuardSettings.class,
                MountSettings.class,
                Waivers.class,
                KeptAuthentication.class,
                DiagnosisSettings.class,
                HashTimeout.class,
                ImpactSettings.class,
                RaftSnapshotTimeout.class,
                PatchRules.AnyPatch.class,
                ChangeSnapshot.class);
    }

    @Override
    public ObservationMethod<Act> withImpliedEffects(Act act) {
        return ConflictingStarts.withDisruptions(act);
    }

    @Override
    public InferredVariables inferVariables(List<HostAccess> hosts, Set<String> modules, GuardSettings settings)
            throws InterruptedException {
        return new UnitInference(hosts, settings).infer(modules);
    }

    @Override
    public List<String> processWords() {
        return List.of("etcd", "k3s");
    }

    @Override
    public Script detection(String host, List<Disruption.Target> targets, GuardSettings settings) throws Failure {
        return HostMembers.script(EtcdGuardSettings.unit(settings, host), targets);
    }

    @Override
    public List<ServiceMember> affectedMembers(
            HostAccess host, List<Disruption.Target> targets, GuardSettings settings, ScriptResult detected)
            throws Failure, InterruptedException {
        HostMembers onHost = HostMembers.read(host.name(), detected);
        List<HostMembers.Server> affected = onHost.affectedBy(targets);
        // A defragmentation leaves the member's container alone, and requireDataSurvives checks a reboot.
        if (!targets.contains(new Disruption.WholeHost())
                && !(settings.taskArguments(host.name()).orElse(null) instanceof DefragArguments)) {
            requireDataOutlivesContainers(host, onHost, affected);
        }
        return List.copyOf(query(host, onHost, affected, settings, true));
    }

    @Override
    public List<ServiceMember> affectedMembersNow(
            HostAccess host, List<Disruption.Target> targets, GuardSettings settings, ScriptResult detected)
            throws Failure, InterruptedException {
        HostMembers onHost = HostMembers.read(host.name(), detected);
        return List.copyOf(query(host, onHost, onHost.affectedBy(targets), settings, false));
    }

    @Override
    public boolean hasServerAmong(
            HostAccess host, List<Disruption.Target> targets, GuardSettings settings, ScriptResult detected)
            throws Failure {
        return !HostMembers.read(host.name(), detected).dependingOn(targets).isEmpty();
    }

    /** Those are the members that are stopped or have no quorum. */
    @Override
    public List<String> downUnits(
            String host, List<Disruption.Target> targets, ScriptResult detected, List<ServiceMember> affected)
            throws Failure {
        return HostMembers.read(host, detected).dependingOn(targets).stream()
                .map(HostMembers.Server::unit)
                .filter(unit -> affected.stream().map(ServiceMember::unit).noneMatch(unit::equals))
                .distinct()
                .toList();
    }

    private static void requireDataOutlivesContainers(
            HostAccess host, HostMembers onHost, List<HostMembers.Server> members)
            throws Failure, InterruptedException {
        for (HostMembers.Server member : members) {
            Optional<HostProblem> loss = onHost.contained().contains(member.unit())
                    ? ContainerDataCheck.lossAtStop(
                            new MemberDiscovery(BinaryVersionCache.persistent()).on(host, member.unit()))
                    : Optional.empty();
            if (loss.isPresent()) {
                throw Failure.of(Failure.Kind.REFUSED, "etcd would lose its data")
                        .why(loss.get().what())
                        .help(loss.get().help());
            }
        }
    }

    @Override
    public MembersOnHost membersOn(HostAccess host, GuardSettings settings, ScriptResult detected)
            throws Failure, InterruptedException {
        HostMembers onHost = HostMembers.read(host.name(), detected);
        List<HostMembers.Server> active = onHost.members().stream()
                .filter(member -> member.state() == HostMembers.State.ACTIVE)
                .toList();
        List<ServiceMember> serving = query(host, onHost, active, settings, true).stream()
                .filter(member -> !member.isKnownNotToServe())
                .map(ServiceMember.class::cast)
                .toList();
        return new MembersOnHost(serving, serving.size() < onHost.members().size());
    }

    /**
     * Queries running members, and omits those that are known not to be part of a quorum.
     *
     * @param waits whether to wait for an election
     */
    private static List<GuardedMember> query(
            HostAccess host,
            HostMembers onHost,
            List<HostMembers.Server> members,
            GuardSettings settings,
            boolean waits)
            throws Failure, InterruptedException {
        boolean alone =
                onHost.members().stream().filter(HostMembers.Server::isRunning).count() == 1;
        List<GuardedMember> affected = new ArrayList<>();
        for (HostMembers.Server member : members) {
            EtcdGuardSettings timeouts = settings.fromVariables(EtcdGuardSettings.class, host.name());
            GuardedMember.find(
                            new Etcd(host, EtcdGuardSettings.connections(settings, host, member.unit(), alone)),
                            member,
                            waits
                                    ? timeouts
                                    : new EtcdGuardSettings(Duration.ZERO, timeouts.startDeadline(), timeouts.impact()))
                    .ifPresent(affected::add);
        }
        return affected;
    }

    /** Refuses a reboot that would discard a container with the data of a member. */
    @Override
    public void requireDataSurvives(HostAccess host, List<Disruption.Target> targets, GuardSettings settings)
            throws Failure, InterruptedException {
        if (!targets.contains(new Disruption.WholeHost())) {
            return;
        }
        HostMembers onHost = HostMembers.query(host, EtcdGuardSettings.unit(settings, host.name()));
        requireDataOutlivesContainers(host, onHost, onHost.members());
    }

    @Override
    public StartReview reviewStart(HostAccess host, UpcomingStart start, GuardSettings settings)
            throws Failure, InterruptedException {
        return new StartGuard(host, start, settings).review();
    }

    @Override
    public boolean affectsLaterStarts(Act act) {
        return MinorVersionChanges.mayBegin(act);
    }

    @Override
    public StartReview reviewAct(HostAccess host, Act act, List<PendingChange> before, GuardSettings settings)
            throws Failure, InterruptedException {
        return new MinorVersionChanges(host, settings).review(act, before);
    }

    @Override
    public Optional<MemberData> describeData(HostAccess host, String unit) throws Failure, InterruptedException {
        return Optional.of(EtcdData.query(host, unit));
    }

    @Override
    public Optional<Value.MapValue> checkpoint(HostAccess host, GuardSettings settings)
            throws Failure, InterruptedException {
        HostCheckpoint checkpoint = HostCheckpoint.observe(host, settings);
        return checkpoint.members().isEmpty() ? Optional.empty() : Optional.of(checkpoint.toValue());
    }

    @Override
    public GuardVerdict canRevertTo(HostAccess host, Value.MapValue checkpoint, GuardSettings settings)
            throws Failure, InterruptedException {
        return HostCheckpoint.of(checkpoint).canRevert(host, settings);
    }

    @Override
    public List<MemberRestart> restartsAfterRevert(
            HostAccess host, Value.MapValue checkpoint, MemberRestart.Reverted reverted, GuardSettings settings)
            throws Failure, InterruptedException {
        return HostCheckpoint.of(checkpoint).restartsAfter(reverted, host, settings);
    }

    @Override
    public Optional<ServiceMember> findMember(
            HostAccess host, String unit, Optional<String> clusterId, GuardSettings settings)
            throws Failure, InterruptedException {
        HostMembers onHost = HostMembers.query(host, unit);
        HostMembers.Server member = onHost.findOrStopped(unit);
        return Optional.of(GuardedMember.interrupted(
                member,
                clusterId.map(id -> Long.parseUnsignedLong(id, 16)),
                EtcdGuardSettings.connections(
                        settings, host, member.unit(), onHost.members().size() <= 1),
                settings.fromVariables(EtcdGuardSettings.class, host.name())));
    }

    @Override
    public List<Remedy> diagnose(HostAccess host, Symptoms symptoms, Set<String> excludedHosts, GuardSettings settings)
            throws Failure, InterruptedException {
        // These expect members that are down, and starting one could leave two clusters.
        if (symptoms.modules().contains("etcd.restore") || symptoms.modules().contains("etcd.bootstrap")) {
            return List.of();
        }
        MemberAccessByHost connections =
                EtcdGuardSettings.connections(settings, host, EtcdGuardSettings.unit(settings, host.name()), true);
        // A play without an etcd module has inferred no unit, and the default one would look like a member that is
        // down.
        if (symptoms.modules().stream().noneMatch(module -> module.startsWith("etcd."))) {
            connections = new UnitInference(host.partitionHosts(), settings).applyTo(connections);
        }
        // Hashing stalls the members, so it needs a reason.
        Optional<HashSettings> hashing = symptoms.reason() == DataComparison.Reason.DIVERGED
                ? Optional.of(new HashSettings(
                        settings.fromVariables(HashTimeout.class, host.name()).hashTimeout(),
                        settings.fromVariables(ImpactSettings.class, host.name())))
                : Optional.empty();
        return new ClusterExaminer(
                        new Etcd(host, connections),
                        new MemberDiscovery(BinaryVersionCache.persistent()),
                        excludedHosts,
                        settings.fromVariables(DiagnosisSettings.class, host.name()))
                .diagnose(hashing)
                .remedies();
    }

    @Override
    public Optional<ClientForecast> forecast(
            HostAccess host, List<ClientForecast.PlannedAct> acts, GuardSettings settings)
            throws Failure, InterruptedException {
        return ClientForecasts.of(host, acts, settings);
    }
}
