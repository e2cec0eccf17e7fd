package dev.rappel.modules.kubernetes;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.MembersOnHost;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.module.StartReview;
import dev.rappel.engine.module.UpcomingStart;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Optional;

/** Keeps the Kubernetes API available while an API server, its etcd member or its host is interrupted. */
public final class KubernetesGuard implements ServiceGuard {
    @Override
    public String service() {
        return "Kubernetes";
    }

    @Override
    public List<Class<? extends Record>> settingsTypes() {
        return List.of(KubernetesSettings.class);
    }

    @Override
    public ObservationMethod<Act> withImpliedEffects(Act act) {
        return withImpliedEffects(act, List.of());
    }

    @Override
    public ObservationMethod<Act> withImpliedEffects(Act act, List<Act> earlier) {
        if (ManifestEdits.isCandidate(act)) {
            return new ObservationMethod.Direct<>(host ->
                    ManifestEdits.withDisruptions(act, StaticPods.query(host).withKubeletAfter(earlier)));
        }
        Act recognized = ManifestCommands.withInferredEffects(act);
        return KubeletStarts.startsKubelet(recognized)
                ? new ObservationMethod.Direct<>(host -> KubeletStarts.withInferredEffects(recognized, earlier, host))
                : new ObservationMethod.Known<>(recognized);
    }

    @Override
    public StartReview reviewStart(HostAccess host, UpcomingStart start, GuardSettings settings)
            throws Failure, InterruptedException {
        return ManifestReview.of(host, start);
    }

    @Override
    public List<String> verifyStart(HostAccess host, List<Act> acts, GuardSettings settings)
            throws Failure, InterruptedException {
        return new StartedPodCheck(host, settings).verify(acts);
    }

    @Override
    public List<String> processWords() {
        return List.of("kube-apiserver");
    }

    @Override
    public Script detection(String host, List<Disruption.Target> targets, GuardSettings settings) {
        return ApiServerHost.script(targets);
    }

    @Override
    public List<ServiceMember> affectedMembers(
            HostAccess host, List<Disruption.Target> targets, GuardSettings settings, ScriptResult detected)
            throws Failure, InterruptedException {
        Optional<ApiServerHost> server =
                ApiServerHost.read(host.name(), detected).filter(found -> found.isAffectedBy(targets));
        if (server.isEmpty()) {
            return List.of();
        }
        return List.of(new GuardedApiServer(
                host.name(),
                server.get(),
                ReadinessProbe.of(host, server.get()).check(),
                settings.fromVariables(KubernetesSettings.class, host.name())));
    }

    @Override
    public MembersOnHost membersOn(HostAccess host, GuardSettings settings, ScriptResult detected)
            throws Failure, InterruptedException {
        return MembersOnHost.of(
                affectedMembers(host, List.of(new Disruption.WholeHost()), settings, detected),
                KubernetesGuard::isUnready);
    }

    @Override
    public List<String> downUnits(
            String host, List<Disruption.Target> targets, ScriptResult detected, List<ServiceMember> affected) {
        return affected.stream()
                .filter(KubernetesGuard::isUnready)
                .map(ServiceMember::unit)
                .toList();
    }

    private static boolean isUnready(ServiceMember member) {
        return member instanceof GuardedApiServer server && server.before().isUnready();
    }

    @Override
    public Optional<ServiceMember> findMember(
            HostAccess host, String unit, Optional<String> clusterId, GuardSettings settings)
            throws Failure, InterruptedException {
        KubernetesSettings timeouts = settings.fromVariables(KubernetesSettings.class, host.name());
        // A server that rejects the probe can be told from one that is unready, but not from one that is ready.
        Readiness expected = new Readiness(Readiness.State.UNKNOWN, "");
        return ApiServerHost.query(host).map(server -> new GuardedApiServer(host.name(), server, expected, timeouts));
    }
}
