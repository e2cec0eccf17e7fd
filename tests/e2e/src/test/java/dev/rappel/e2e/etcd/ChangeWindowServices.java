package dev.rappel.e2e.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.LabMember;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.lab.process.InterprocessLock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Debian's Alertmanager and HAProxy for the example {@code change-window}, on the loopback interface. HAProxy is in TCP
 * mode in front of a cluster's members.
 */
public final class ChangeWindowServices implements AutoCloseable {
    public static final Path EXAMPLE = Command.PLAYBOOKS.resolve("examples/change-window");
    public static final Path BEFORE = EXAMPLE.resolve("before-member.yml");
    public static final Path AFTER = EXAMPLE.resolve("after-member.yml");

    /** The {@code createdBy} of the example's silences. */
    public static final String AUTHOR = "rappel-change-window";

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int NAME_COLUMN = 3;
    private static final int ADMIN_STATE_COLUMN = 6;

    private final HttpClient http = HttpClient.newHttpClient();
    private final Path directory;
    private final String scheme;
    private final int alertmanagerPort = freePort();
    private final int clientPort = freePort();
    private final int adminPort = freePort();
    private final List<Process> processes = new ArrayList<>();

    /** @param member the host whose alerts it matches */
    public record Silence(String member, String author) {}

    private ChangeWindowServices(TestRoll roll) throws IOException {
        this.directory = Files.createTempDirectory(roll.directory(), "change-window");
        this.scheme =
                URI.create(roll.cluster().members().getFirst().clientUrl()).getScheme();
    }

    public static ChangeWindowServices start(TestRoll roll) throws Exception {
        installPackages();
        ChangeWindowServices services = new ChangeWindowServices(roll);
        try {
            services.startAlertmanager();
            services.startHaproxy(roll.cluster().members());
            services.writeInventory();
            return services;
        } catch (Exception | AssertionError e) {
            services.close();
            throw e;
        }
    }

    private static void installPackages() throws Exception {
        String script = ShellResource.text(ChangeWindowServices.class, "install-without-daemons.sh");
        try (InterprocessLock _ =
                InterprocessLock.hold(CacheDirectory.ofThisUser().packages().resolve("change-window.lock"))) {
            LocalCommand.of("sh", "-c", script, "sh", "prometheus-alertmanager", "haproxy", "socat")
                    .within(Duration.ofMinutes(10))
                    .expect();
        }
    }

    private void startAlertmanager() throws Exception {
        Path config = Files.writeString(
                directory.resolve("alertmanager.yml"), "{route: {receiver: none}, receivers: [{name: none}]}\n");
        launch(
                this::silences,
                "prometheus-alertmanager",
                "--config.file=" + config,
                "--storage.path=" + directory,
                "--web.listen-address=127.0.0.1:" + alertmanagerPort,
                "--cluster.listen-address=");
    }

    private void startHaproxy(List<LabMember> members) throws Exception {
        // The socket is on TCP, because the path of a Unix socket in the lab's directory may be too long.
        StringBuilder config = new StringBuilder("""
            global
              maxconn 200
              stats socket 127.0.0.1:%d level admin
            listen etcd
              mode tcp
              bind 127.0.0.1:%d
              timeout connect 1s
              timeout client 10m
              timeout server 10m
              option redispatch 1
            """.formatted(adminPort, clientPort));
        for (LabMember member : members) {
            config.append("  server %s %s check inter 500ms\n"
                    .formatted(member.name(), URI.create(member.clientUrl()).getAuthority()));
        }
        Path file = Files.writeString(directory.resolve("haproxy.cfg"), config);
        launch(this::drainedServers, "/usr/sbin/haproxy", "-db", "-f", file.toString());
    }

    /** Starts a daemon, and waits until the probe reaches it. */
    private void launch(Callable<?> probe, String... command) throws Exception {
        Path log = directory.resolve(Path.of(command[0]).getFileName() + ".log");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        processes.add(process);
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            try {
                var _ = probe.call();
                return;
            } catch (IOException notListening) {
                if (!process.isAlive() || System.nanoTime() - deadline > 0) {
                    throw new AssertionError(command[0] + " has not started: " + Files.readString(log), notListening);
                }
                TimeUnit.MILLISECONDS.sleep(100);
            }
        }
    }

    /**
     * Returns the example's inventory for these services, which also sets {@code etcd_before_member} and
     * {@code etcd_after_member}. Pass it as a second {@code -i}.
     */
    public Path inventory() {
        return directory.resolve("hosts.yml");
    }

    private void writeInventory() throws IOException {
        String text = Files.readString(EXAMPLE.resolve("hosts.yml"));
        // Each replacement must match, or the run would connect to the example's own addresses.
        for (Map.Entry<String, String> replacement : Map.of(
                        "ansible_host: 192.0.2.21, ansible_user: ops",
                        "ansible_connection: local",
                        "ansible_host: 192.0.2.22, ansible_user: ops",
                        "ansible_connection: local",
                        ": change-window/",
                        ": " + EXAMPLE + "/",
                        "http://127.0.0.1:9093",
                        alertmanagerUrl(),
                        "unix-connect:/run/haproxy/admin.sock",
                        "tcp:127.0.0.1:" + adminPort)
                .entrySet()) {
            text = StandalonePlaybook.replaced(text, replacement.getKey(), replacement.getValue());
        }
        Files.writeString(inventory(), text);
    }

    /** Returns the URL at which HAProxy accepts etcd's clients, with the members' scheme. */
    public URI clientUrl() {
        return URI.create(scheme + "://127.0.0.1:" + clientPort);
    }

    /** Returns the silences that have not expired. */
    public List<Silence> silences() throws IOException, InterruptedException {
        return allSilences().stream()
                .filter(silence -> !silence.at("/status/state").asString("").equals("expired"))
                .map(ChangeWindowServices::silenceOf)
                .toList();
    }

    /** Returns the silences that have expired or were removed. */
    public List<Silence> expiredSilences() throws IOException, InterruptedException {
        return allSilences().stream()
                .filter(silence -> silence.at("/status/state").asString("").equals("expired"))
                .map(ChangeWindowServices::silenceOf)
                .toList();
    }

    private List<JsonNode> allSilences() throws IOException, InterruptedException {
        return silencesApi(HttpRequest.newBuilder()).valueStream().toList();
    }

    private static Silence silenceOf(JsonNode silence) {
        return new Silence(
                silence.at("/matchers/0/value").asString("").replace(":2379", ""),
                silence.path("createdBy").asString(""));
    }

    /** Adds a silence for an hour, with the matcher that the example uses. */
    public void add(Silence silence) throws IOException, InterruptedException {
        Instant now = Instant.now();
        String body = JsonMapper.shared()
                .writeValueAsString(Map.of(
                        "matchers",
                                List.of(Map.of(
                                        "name", "instance", "value", silence.member() + ":2379", "isRegex", false)),
                        "startsAt", now.toString(),
                        "endsAt", now.plus(Duration.ofHours(1)).toString(),
                        "createdBy", silence.author(),
                        "comment", "added by a test"));
        silencesApi(HttpRequest.newBuilder()
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    private JsonNode silencesApi(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(
                request.uri(URI.create(alertmanagerUrl() + "/api/v2/silences"))
                        .timeout(TIMEOUT)
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JsonMapper.shared().readTree(response.body());
    }

    private String alertmanagerUrl() {
        return "http://127.0.0.1:" + alertmanagerPort;
    }

    /** Returns the hosts whose servers an administrator has drained or disabled, whatever their health checks say. */
    public List<String> drainedServers() throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), adminPort)) {
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            socket.getOutputStream().write("show servers state etcd\n".getBytes(UTF_8));
            // A format version and a header precede the rows.
            List<String[]> rows = new String(socket.getInputStream().readAllBytes(), UTF_8)
                    .strip()
                    .lines()
                    .skip(2)
                    .map(row -> row.split(" "))
                    .toList();
            assertThat(rows).as("HAProxy's servers").isNotEmpty();
            return rows.stream()
                    .filter(row -> !row[ADMIN_STATE_COLUMN].equals("0"))
                    .map(row -> row[NAME_COLUMN])
                    .toList();
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
        http.close();
    }
}
