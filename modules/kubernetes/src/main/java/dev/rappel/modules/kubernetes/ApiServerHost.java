package dev.rappel.modules.kubernetes;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.NameValueParser;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.systemd.ProcessFinder;
import dev.rappel.modules.systemd.ProcessSupervisors;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A host's API server and what it depends on, as reported by {@code api-server.sh}.
 *
 * @param clusterId derived from its client CA; empty if that cannot be read
 * @param localEtcd the etcd processes on the host
 * @param addresses the host's IP addresses
 * @param resolved the addresses of the names in {@code --etcd-servers}, as the host resolves them
 * @param etcdPeers the addresses of the other etcd members that the local one is connected to
 * @param affectedUnits the units that stop when the target units stop
 */
record ApiServerHost(
        Component server,
        Map<String, String> flags,
        Optional<String> clusterId,
        List<Component> localEtcd,
        Set<String> addresses,
        Map<String, List<String>> resolved,
        List<String> etcdPeers,
        Set<String> affectedUnits) {
    static final String BINARY = "kube-apiserver";

    private static final String SCRIPT =
            ProcessFinder.WITH_MANIFESTS + ScriptFactory.text(ApiServerHost.class, "api-server.sh");
    private static final int CLUSTER_ID_LENGTH = 16;
    private static final int DEFAULT_PORT = 6443;

    /**
     * A process of the control plane.
     *
     * @param supervisor its systemd unit, {@code pod} for a static pod, or {@code other}
     * @param owner the unit that restarts its static pod, as RKE2's does
     * @param age the time since its start; empty if it is not running
     */
    record Component(String binary, String supervisor, Optional<String> owner, Optional<Duration> age) {
        static Component parse(String binary, String fields, Optional<String> podOwner) {
            String[] field = fields.split(" ", 2);
            return new Component(
                    binary,
                    field[0],
                    podOwner.filter(_ -> field[0].equals("pod")),
                    Optional.of(field[1])
                            .filter(age -> age.matches("[0-9.]+"))
                            .map(age -> Duration.ofSeconds((long) Double.parseDouble(age))));
        }

        boolean isStartedBy(Disruption.Target target) {
            return switch (target) {
                case Disruption.WholeHost _ -> true;
                case Disruption.Container(String name) -> supervisor.equals("pod") && name.equals(binary);
                // A task may name a static pod as if it were a unit.
                case Disruption.Unit(String name) ->
                    Stream.concat(
                                    Stream.of(supervisor.equals("pod") ? binary + ".service" : supervisor),
                                    owner.stream())
                            .anyMatch(Set.of(name, name + ".service")::contains);
            };
        }
    }

    /** Returns the host's API server, running or not; empty if it has none. */
    static Optional<ApiServerHost> query(HostAccess host) throws Failure, InterruptedException {
        return parse(
                KeywordLines.parse(new SafetyQuery("for a Kubernetes API server", script(List.of())).output(host)));
    }

    /** Returns the query's script, which also lists the units that go down with the targets. */
    static Script script(List<Disruption.Target> targets) {
        return ScriptFactory.reading(
                SafetyQuery.withFunctions(SCRIPT),
                ProcessSupervisors.unitNames(targets).toArray(String[]::new));
    }

    /** Parses the result of {@link #script}. */
    static Optional<ApiServerHost> read(String host, ScriptResult reply) throws Failure {
        return parse(KeywordLines.read(reply, "cannot determine whether " + host + " runs a Kubernetes API server"));
    }

    static Optional<ApiServerHost> parse(KeywordLines lines) {
        Map<String, String> flags = NameValueParser.pairs(lines.all("flag"));
        return lines.first("server")
                .map(server -> new ApiServerHost(
                        Component.parse(BINARY, server, lines.first("owner")),
                        flags,
                        lines.first("ca").map(digest -> digest.substring(0, CLUSTER_ID_LENGTH)),
                        lines.all("etcd").stream()
                                .map(etcd -> Component.parse("etcd", etcd, lines.first("owner")))
                                .toList(),
                        Set.copyOf(lines.all("address")),
                        KeywordLines.parse(String.join("\n", lines.all("resolved")))
                                .values(),
                        lines.all("peer"),
                        Set.copyOf(lines.all("affected"))));
    }

    /** Whether all etcd endpoints of the API server are on its own host, as kubeadm's stacked topology has it. */
    boolean usesOnlyLocalEtcd() {
        String servers = flags.getOrDefault("etcd-servers", "");
        return !servers.isEmpty()
                && Stream.of(servers.split(",", -1))
                        .map(url -> url.replaceFirst("^(?:.*//)?\\[?(.*?)]?(?::[0-9]+)?/?$", "$1"))
                        .flatMap(host -> resolved.getOrDefault(host, List.of(host)).stream())
                        .allMatch(host -> host.matches("localhost|127\\..*|::1") || addresses.contains(host));
    }

    /** Returns the processes on the host without which the API server is not ready, including itself. */
    List<Component> required() {
        return Stream.concat(Stream.of(server), usesOnlyLocalEtcd() ? localEtcd.stream() : Stream.empty())
                .toList();
    }

    boolean isAffectedBy(List<Disruption.Target> targets) {
        return required().stream()
                .anyMatch(component -> affectedUnits.contains(component.owner().orElse(component.supervisor()))
                        || targets.stream().anyMatch(component::isStartedBy));
    }

    /** Whether the API server or its etcd has started within this time, so that it may still become ready. */
    boolean hasStartedWithin(Duration time) {
        return required().stream()
                .flatMap(component -> component.age().stream())
                .anyMatch(age -> age.compareTo(time) < 0);
    }

    /** Whether the two may belong to the same cluster. */
    boolean mayShareClusterWith(ApiServerHost other) {
        return clusterId.isEmpty() || other.clusterId.isEmpty() || clusterId.equals(other.clusterId);
    }

    /** Returns the port on which the API server listens. */
    int port() {
        String port = flags.getOrDefault("secure-port", "");
        return port.matches("[0-9]{1,5}") ? Integer.parseInt(port) : DEFAULT_PORT;
    }

    /** Returns the address at which the host reaches its own API server. */
    String localAddress() {
        String bound = flags.getOrDefault("bind-address", "0.0.0.0");
        return bound.equals("0.0.0.0") || bound.equals("::") ? "127.0.0.1" : bound;
    }
}
