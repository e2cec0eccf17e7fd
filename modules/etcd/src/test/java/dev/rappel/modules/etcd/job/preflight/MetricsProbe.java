package dev.rappel.modules.etcd.job.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.release.Release;
import dev.rappel.modules.Countdown;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs a cluster on loopback and lists the metrics that it exports. Many appear only once their feature was used. */
final class MetricsProbe implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int MEMBERS = 3;

    private final Release release;
    private final Path directory;
    private final List<Integer> ports = new ArrayList<>();
    private final Map<Integer, Process> processes = new HashMap<>();
    private final HttpClient http = HttpClient.newBuilder()
            .proxy(HttpClient.Builder.NO_PROXY)
            .version(HttpClient.Version.HTTP_1_1)
            .build();
    private final SortedSet<String> names = new TreeSet<>();

    MetricsProbe(Release release, Path directory) throws IOException {
        this.release = release;
        this.directory = directory;
        while (ports.size() < 2 * MEMBERS) {
            try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                if (!ports.contains(socket.getLocalPort())) {
                    ports.add(socket.getLocalPort());
                }
            }
        }
    }

    SortedSet<String> names() throws Exception {
        for (int member = 0; member < MEMBERS; member++) {
            start(member);
        }
        for (int member = 0; member < MEMBERS; member++) {
            awaitHealthy(member);
        }
        useApis();
        scrape();
        loseMember();
        raiseAlarm();
        scrape();
        return names;
    }

    private void useApis() throws Exception {
        for (String command : List.of(
                "put a 1",
                "put a 2",
                "get a",
                "del a",
                "lease grant 60",
                "compaction --physical 3",
                "defrag",
                "endpoint hashkv",
                "snapshot save snapshot.db",
                "role add reader",
                "alarm list")) {
            etcdctl(command).expect();
        }
        etcdctl("txn").input("\nput b 1\n\n\n").expect();
        assertThat(etcdctl("member promote 1").run().ok()).isFalse();
        for (String path : List.of("/livez", "/readyz", "/v2/keys/absent", "/v2/keys/")) {
            var _ = get(0, path);
            var _ = get(1, path);
        }
        var _ = http.send(
                HttpRequest.newBuilder(URI.create(clientUrl(0) + "/v2/keys/a?value=1"))
                        .timeout(TIMEOUT)
                        .PUT(HttpRequest.BodyPublishers.noBody())
                        .build(),
                HttpResponse.BodyHandlers.discarding());
    }

    /** Kills a member, and writes so much that it needs a snapshot from the leader. */
    private void loseMember() throws Exception {
        Objects.requireNonNull(processes.get(2)).destroyForcibly().waitFor();
        awaitHealthy(1);
        List<Integer> writers = IntStream.range(0, 32).boxed().toList();
        var _ = Parallel.all(writers, _ -> fill());
        start(2);
        awaitHealthy(2);
    }

    /** Together, the writers exceed the 5000 entries that etcd keeps for a slow follower. */
    private boolean fill() throws InterruptedException {
        int failures = 0;
        for (int i = 0; i < 200; i++) {
            try {
                post("/v3/kv/put", "{\"key\":\"YQ==\"}");
            } catch (IOException e) {
                // Under load, the JDK's client may close a pooled connection that it is already reusing.
                if (++failures > 10) {
                    throw new UncheckedIOException(e);
                }
            }
        }
        return true;
    }

    private void raiseAlarm() throws IOException, InterruptedException {
        post("/v3/maintenance/alarm", "{\"action\":\"ACTIVATE\",\"memberID\":1,\"alarm\":\"NOSPACE\"}");
    }

    private void post(String path, String json) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(
                HttpRequest.newBuilder(URI.create(clientUrl(1) + path))
                        .timeout(TIMEOUT)
                        .POST(HttpRequest.BodyPublishers.ofString(json))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    private void scrape() throws Exception {
        for (int member = 0; member < MEMBERS; member++) {
            get(member, "/metrics")
                    .body()
                    .lines()
                    .filter(line -> line.startsWith("# TYPE "))
                    .forEach(line -> names.add(line.split(" ", -1)[2]));
        }
    }

    private void start(int member) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                release.etcd().toString(),
                "--name=m" + member,
                "--listen-client-urls=" + clientUrl(member),
                "--advertise-client-urls=" + clientUrl(member),
                "--listen-peer-urls=" + peerUrl(member),
                "--initial-advertise-peer-urls=" + peerUrl(member),
                "--initial-cluster="
                        + IntStream.range(0, MEMBERS)
                                .mapToObj(i -> "m" + i + "=" + peerUrl(i))
                                .collect(Collectors.joining(",")),
                "--snapshot-count=500",
                "--metrics=extensive"));
        // Not on all members: with the v2 API, 3.5 does not serve /livez and /readyz.
        if (member == 0 && release.version().minor() <= 5) {
            command.add("--enable-v2");
        }
        processes.put(
                member,
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("m" + member + ".log").toFile())
                        .start());
    }

    private void awaitHealthy(int member) throws Exception {
        Countdown countdown = Countdown.realTime(TIMEOUT);
        while (!LocalCommand.of(release.etcdctl().toString(), "--endpoints=" + clientUrl(member), "endpoint", "health")
                .run()
                .ok()) {
            assertThat(countdown.isOver())
                    .as(Files.readString(directory.resolve("m" + member + ".log")))
                    .isFalse();
            Thread.sleep(100);
        }
    }

    private LocalCommand etcdctl(String arguments) {
        List<String> command = new ArrayList<>(List.of(release.etcdctl().toString(), "--endpoints=" + clientUrl(0)));
        command.addAll(List.of(arguments.split(" ", -1)));
        return LocalCommand.of(command).in(directory).within(TIMEOUT);
    }

    private HttpResponse<String> get(int member, String path) throws Exception {
        return http.send(
                HttpRequest.newBuilder(URI.create(clientUrl(member) + path))
                        .timeout(TIMEOUT)
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private String clientUrl(int member) {
        return "http://127.0.0.1:" + ports.get(2 * member);
    }

    private String peerUrl(int member) {
        return "http://127.0.0.1:" + ports.get(2 * member + 1);
    }

    @Override
    public void close() {
        processes.values().forEach(process -> process.destroyForcibly().onExit().join());
        http.close();
    }
}
