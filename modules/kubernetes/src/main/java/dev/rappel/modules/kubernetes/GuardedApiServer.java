package dev.rappel.modules.kubernetes;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.ServiceCluster;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.systemd.ProcessFinder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An API server that is about to be interrupted.
 *
 * @param before its readiness before the interruption
 */
record GuardedApiServer(String hostName, ApiServerHost server, Readiness before, KubernetesSettings settings)
        implements ServiceMember {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final String STOPPED =
            ProcessFinder.WITH_MANIFESTS + ScriptFactory.text(GuardedApiServer.class, "stopped.sh");

    @Override
    public Optional<String> clusterId() {
        return server.clusterId();
    }

    @Override
    public String unit() {
        return ApiServerHost.BINARY;
    }

    @Override
    public Optional<ServiceCluster> cluster(HostAccess host) throws InterruptedException {
        Set<String> others = OtherApiServers.find(host, server).servers().stream()
                .map(other -> other.probe().name())
                .collect(Collectors.toSet());
        return Optional.of(new ServiceCluster(others.size() + 1, others, Optional.empty()));
    }

    @Override
    public boolean isLeader(HostAccess host) {
        return false;
    }

    @Override
    public boolean isStartedBy(Disruption.Target target) {
        return server.required().stream().anyMatch(component -> component.isStartedBy(target));
    }

    @Override
    public GuardVerdict canSpare(HostAccess host, Situation situation) throws Failure, InterruptedException {
        OtherApiServers others = OtherApiServers.find(host, server);
        ReadinessProbe own = ReadinessProbe.of(host, server);
        if (situation.purpose() == Purpose.ACT) {
            ApiServerMonitor.start(host, own, others);
        }
        Countdown time = new Countdown(host, settings.readyTimeout());
        while (true) {
            GuardVerdict verdict = ApiServerRules.evaluate(
                    new ApiServerRules.Status(hostName, before, ApiServerRules.Outlook.UNCHANGED),
                    statuses(others, situation),
                    others.unreachable(),
                    settings.minReady());
            if (!(verdict instanceof GuardVerdict.Denied denied)
                    || denied.reason() != GuardVerdict.Reason.PEERS_UNHEALTHY
                    || situation.purpose() == Purpose.PLAN
                    || time.isOver()) {
                return verdict;
            }
            host.reportProgress("waiting for the other API servers " + time + ": " + denied.why());
            host.pause(POLL_INTERVAL);
        }
    }

    private List<ApiServerRules.Status> statuses(OtherApiServers others, Situation situation)
            throws Failure, InterruptedException {
        List<Readiness> replies =
                Parallel.all(others.servers(), other -> other.probe().check());
        List<ApiServerRules.Status> statuses = new ArrayList<>();
        int started = situation.started().size();
        for (int i = 0; i < replies.size(); i++) {
            OtherApiServers.Server other = others.servers().get(i);
            String name = other.probe().name();
            ApiServerRules.Outlook outlook = ApiServerRules.Outlook.UNCHANGED;
            if (situation.stopped().stream()
                    .anyMatch(member -> member instanceof GuardedApiServer stopped && stopped.hostName.equals(name))) {
                outlook = ApiServerRules.Outlook.STOPPED;
            } else if (situation.purpose() == Purpose.PLAN
                    && replies.get(i).isUnready()
                    && other.inPlay()
                    && (other.probe().local().hasStartedWithin(settings.readyTimeout()) || started-- > 0)) {
                outlook = ApiServerRules.Outlook.RECOVERS;
            }
            statuses.add(new ApiServerRules.Status(name, replies.get(i), outlook));
        }
        return statuses;
    }

    @Override
    public void prepare(HostAccess host, Act remedy) {
        throw new IllegalArgumentException("the Kubernetes guard names no remedy, but got " + remedy);
    }

    @Override
    public boolean isHealthy(HostAccess host) throws Failure, InterruptedException {
        return !before.isUnready() && awaitBack(host);
    }

    @Override
    public boolean awaitBack(HostAccess host) throws Failure, InterruptedException {
        if (before.isUnready()) {
            return true;
        }
        if (isStopped(host)) {
            return false;
        }
        // A server that has just started may reject requests until it has loaded its roles.
        ReadinessProbe.of(host, server)
                .await(
                        settings.readyTimeout(),
                        now -> now.state() == Readiness.State.READY || now.state() == before.state());
        return true;
    }

    private boolean isStopped(HostAccess host) throws Failure, InterruptedException {
        String[] components = server.required().stream()
                .flatMap(component -> Stream.of(component.binary(), component.supervisor()))
                .toArray(String[]::new);
        return SafetyQuery.of("whether the API server is stopped", STOPPED, components)
                .lines(host)
                .contains("stopped");
    }
}
