package dev.rappel.modules.etcd.job.certificates;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.systemd.ProcessFinder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The clients that Kubernetes has on a member's host: the API server, and kubeadm's health check. Their files are
 * handled like the member's own, under option names that etcd does not have.
 *
 * @param apiServerFlags the API server's etcd flags, and {@code started} if it is running
 */
record KubernetesClients(Map<String, String> apiServerFlags) {
    static final KubernetesClients NONE = new KubernetesClients(Map.of());

    static final String API_SERVER = "apiserver-etcd-client-";
    static final String HEALTH_CHECK = "healthcheck-client-";
    static final String API_SERVER_CA = "apiserver-etcd-cafile";

    /** The prefixes of the clients' {@code cert-file} and {@code key-file} options. */
    static final List<String> PREFIXES = List.of(API_SERVER, HEALTH_CHECK);

    private static final String SCRIPT =
            ProcessFinder.SCRIPT + ScriptFactory.text(KubernetesClients.class, "api-server.sh");

    static KubernetesClients on(HostAccess host) throws Failure, InterruptedException {
        return new KubernetesClients(ScriptFactory.parseOutput(
                host.run(ScriptFactory.reading(SafetyQuery.withFunctions(SCRIPT))),
                "cannot read the API server's flags"));
    }

    /**
     * Returns the paths of the clients' files, by option name. They need not exist.
     *
     * @param trustedCaFile the member's CA file, beside which kubeadm puts the health check's files
     */
    Map<String, String> paths(Optional<String> trustedCaFile) {
        Map<String, String> paths = new LinkedHashMap<>();
        flag("etcd-cafile").ifPresent(path -> paths.put(API_SERVER_CA, path));
        flag("etcd-certfile").ifPresent(path -> paths.put(API_SERVER + "cert-file", path));
        flag("etcd-keyfile").ifPresent(path -> paths.put(API_SERVER + "key-file", path));
        trustedCaFile.map(path -> path.substring(0, path.lastIndexOf('/') + 1)).ifPresent(directory -> {
            paths.put(HEALTH_CHECK + "cert-file", directory + "healthcheck-client.crt");
            paths.put(HEALTH_CHECK + "key-file", directory + "healthcheck-client.key");
        });
        return paths;
    }

    /**
     * Whether a renewal may replace the file of an option. An API server's files under other names than kubeadm's may
     * also be its serving certificate or the cluster's CA.
     */
    static boolean isReplaceable(String option, String path) {
        return !option.equals(API_SERVER_CA)
                && (!option.startsWith(API_SERVER) || path.matches(".*/apiserver-etcd-client\\.[a-z]+"));
    }

    /** Returns when the API server started, in seconds since the epoch; empty if it is not running. */
    Optional<Double> apiServerStarted() {
        return flag("started").map(Double::valueOf);
    }

    /** Returns the HTTPS URLs at which the API server connects to etcd. */
    List<String> etcdServers() {
        return flag("etcd-servers").stream()
                .flatMap(urls -> Stream.of(urls.split(",", -1)))
                .filter(url -> url.startsWith("https://"))
                .toList();
    }

    private Optional<String> flag(String name) {
        return Optional.ofNullable(apiServerFlags.get(name)).filter(value -> !value.isEmpty());
    }
}
