package dev.rappel.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.lab.host.LabHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Writes ConfigMaps through each API server, watches them through each, and polls each one's readiness. */
public final class KubernetesClient implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(90);

    private final String namespace = "load-" + System.nanoTime();
    private final String configMaps = "/api/v1/namespaces/" + namespace + "/configmaps";
    private final List<Server> servers = new ArrayList<>();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final AtomicInteger mostUnready = new AtomicInteger();
    private final AtomicInteger relists = new AtomicInteger();
    private final ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor();
    private final ExecutorService watchers = Executors.newVirtualThreadPerTaskExecutor();

    private static final class Server {
        final String name;
        final ApiConnection api;
        final Set<String> seen = ConcurrentHashMap.newKeySet();
        volatile boolean unready;
        volatile Duration unreadyFor = Duration.ZERO;

        Server(String name, ApiConnection api) {
            this.name = name;
            this.api = api;
        }
    }

    /**
     * What the client saw.
     *
     * @param lost acknowledged writes that are missing at the end
     * @param missed acknowledged writes that a watcher never saw, not even in a new list
     * @param relists how often a watcher was told to list again
     * @param unready each server's total time out of readiness
     */
    public record Report(
            int acknowledged,
            Set<String> lost,
            Set<String> missed,
            int relists,
            int mostUnready,
            Map<String, Duration> unready) {
        public Duration longestUnready() {
            return Collections.max(unready.values());
        }

        /** Asserts that nothing was lost, and that never more than one API server was unready. */
        public void assertStayedAvailable() {
            System.out.println("Kubernetes client: " + this);
            assertThat(acknowledged).isPositive();
            assertThat(lost).as("lost writes").isEmpty();
            assertThat(missed).as("missed watch events").isEmpty();
            assertThat(mostUnready).as("API servers unready at a time").isLessThanOrEqualTo(1);
        }
    }

    private KubernetesClient() {}

    /** Starts the load. The first host's API server must be ready. */
    static KubernetesClient start(Path kubeconfig, List<LabHost> hosts) throws Exception {
        KubernetesClient client = new KubernetesClient();
        for (LabHost host : hosts) {
            client.servers.add(new Server(host.name(), ApiConnection.open(kubeconfig, host.address())));
        }
        assertThat(client.servers.getFirst().api.create("/api/v1/namespaces", client.namespace))
                .isTrue();
        for (Server server : client.servers) {
            var _ = client.writers.submit(() -> client.write(server));
            var _ = client.writers.submit(() -> client.poll(server));
            var _ = client.watchers.submit(() -> client.watch(server));
        }
        return client;
    }

    private Void write(Server server) throws InterruptedException {
        for (int n = 0; ; n++) {
            if (server.api.create(configMaps, server.name + "-" + n)) {
                acknowledged.add(server.name + "-" + n);
            }
            Thread.sleep(INTERVAL);
        }
    }

    private Void poll(Server server) throws InterruptedException {
        for (Instant last = Instant.now(); ; last = Instant.now()) {
            Thread.sleep(INTERVAL);
            server.unready = !server.api.isReady();
            if (server.unready) {
                server.unreadyFor = server.unreadyFor.plus(Duration.between(last, Instant.now()));
                mostUnready.accumulateAndGet(
                        (int) servers.stream().filter(each -> each.unready).count(), Math::max);
            }
        }
    }

    /** Behaves like an informer: it resumes at its last version, and lists again if that has expired. */
    private Void watch(Server server) throws InterruptedException {
        String version = "";
        while (true) {
            try {
                if (version.isEmpty()) {
                    JsonNode list = server.api.list(configMaps);
                    server.seen.addAll(names(list));
                    version = list.at("/metadata/resourceVersion").asString("");
                }
                try (Stream<String> lines = server.api.watch(configMaps, version)) {
                    for (var events = lines.iterator(); events.hasNext(); ) {
                        JsonNode event = ApiConnection.parse(events.next());
                        if (event.at("/object/code").asInt(0) == 410) {
                            relists.incrementAndGet();
                            version = "";
                        } else if (event.at("/object/metadata").has("resourceVersion")) {
                            server.seen.add(event.at("/object/metadata/name").asString(""));
                            version =
                                    event.at("/object/metadata/resourceVersion").asString("");
                        }
                    }
                }
            } catch (IOException | UncheckedIOException disconnected) {
                // Retried below.
            }
            Thread.sleep(INTERVAL);
        }
    }

    private static Set<String> names(JsonNode list) {
        Set<String> names = new HashSet<>();
        list.path("items").forEach(item -> names.add(item.at("/metadata/name").asString("")));
        return names;
    }

    /** Stops writing, lets the watchers of the ready servers catch up, and looks for every acknowledged write. */
    public Report stop() throws Exception {
        writers.shutdownNow();
        writers.close();
        List<Server> ready = servers.stream().filter(server -> !server.unready).toList();
        Instant end = Instant.now().plus(CATCH_UP_TIMEOUT);
        while (!missed(ready).isEmpty() && Instant.now().isBefore(end)) {
            Thread.sleep(INTERVAL);
        }
        Set<String> lost = new HashSet<>(acknowledged);
        lost.removeAll(names(ready.getFirst().api.list(configMaps)));
        Map<String, Duration> unready = new TreeMap<>();
        servers.forEach(server -> unready.put(server.name, Duration.ofMillis(server.unreadyFor.toMillis())));
        return new Report(acknowledged.size(), lost, missed(ready), relists.get(), mostUnready.get(), unready);
    }

    private Set<String> missed(List<Server> watching) {
        Set<String> missed = new HashSet<>(acknowledged);
        missed.removeIf(name -> watching.stream().allMatch(server -> server.seen.contains(name)));
        return missed;
    }

    @Override
    public void close() {
        writers.shutdownNow();
        watchers.shutdownNow();
        servers.forEach(server -> server.api.close());
    }
}
