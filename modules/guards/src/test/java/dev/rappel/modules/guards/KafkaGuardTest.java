package dev.rappel.modules.guards;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of the bundled guard {@code kafka}, applied to output in the format of Kafka's tools. */
@Tag("full")
final class KafkaGuardTest {
    private static final String PARTITIONS = "every partition keeps min.insync.replicas";
    private static final String CONTROLLERS = "a majority of the controllers remains";

    private static final long NOW = 1_800_000_000_000L;
    private static final int MAX_LAG = 2000;
    private static final String HEADER =
            "NodeId\tDirectoryId\tLogEndOffset\tLag\tLastFetchTimestamp\tLastCaughtUpTimestamp\tStatus  \t\n";

    /** The controllers 1 to 3, and the brokers 11 to 13. */
    private static final String QUORUM = HEADER
            + node(1, "Leader", 0)
            + node(2, "Follower", 500)
            + node(3, "Follower", 500)
            + node(11, "Observer", 500)
            + node(12, "Observer", 500)
            + node(13, "Observer", 500);

    private static String node(int id, String status, long lag) {
        return "%-6d\tAAAA       \t78  \t0  \t%d  \t%d  \t%-8s\t\n".formatted(id, NOW - lag, NOW - lag, status);
    }

    private static String topic(String configs) {
        return "Topic: t\tTopicId: x\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: " + configs + "\n";
    }

    private static String partition(String replicas, String isr) {
        return "\tTopic: t\tPartition: 0\tLeader: 11\tReplicas: %s\tIsr: %s\tElr: \tLastKnownElr: \n"
                .formatted(replicas, isr);
    }

    private static ClusterView broker(int id, String output) throws Exception {
        return view(id, "broker", 60_000, output);
    }

    private static ClusterView view(int id, String roles, int age, String output) throws Exception {
        GuardDefinition file = guardFile();
        String script = file.document().functions() + "\nsummarize %d %s '' %d %d".formatted(id, roles, MAX_LAG, age);
        Process process = new ProcessBuilder("bash", "-euc", script)
                .redirectErrorStream(true)
                .start();
        try (OutputStream input = process.getOutputStream()) {
            input.write(output.getBytes(UTF_8));
        }
        String summary = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(summary);
        }
        return ClusterView.of(
                file,
                ProbeParser.parse(file, "cluster: c\nself: " + id + "\n" + summary)
                        .orElseThrow());
    }

    /** Returns the probe's output for a dedicated controller whose own binary, a shell, cannot load the tools. */
    private static String probeController(Path directory, String kafkaJava) throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            Files.writeString(directory.resolve("meta.properties"), "cluster.id=c\nnode.id=1\n");
            Files.writeString(
                    directory.resolve("server.properties"),
                    "process.roles=controller\ncontroller.listener.names=C\nlisteners=C://127.0.0.1:"
                            + listener.getLocalPort());
            Process server = new ProcessBuilder(
                            "sh", "-c", "exec 3>.lock; echo; read -r line", "kafka.Kafka", "server.properties")
                    .directory(directory.toFile())
                    .start();
            try {
                assertThat(server.getInputStream().read()).isEqualTo('\n');
                GuardDocument guard = guardFile().document();
                ProcessBuilder probe = new ProcessBuilder("bash", "-euc", guard.functions() + guard.probe());
                guard.variables().keySet().forEach(name -> probe.environment().put(name, ""));
                probe.environment().put("PID", Long.toString(server.pid()));
                probe.environment().put("kafka_java", kafkaJava);
                return new String(
                        probe.redirectErrorStream(true).start().getInputStream().readAllBytes(), UTF_8);
            } finally {
                server.destroy();
            }
        }
    }

    private static GuardDefinition guardFile() throws Exception {
        try (InputStream file = requireNonNull(GuardDefinition.class.getResourceAsStream("bundled/kafka.yml"))) {
            return ((FileGuard) FakeCluster.read(new String(file.readAllBytes(), UTF_8))).file();
        }
    }

    private static List<String> brokenRules(ClusterView view, String... stopped) throws Failure {
        List<String> broken = new ArrayList<>();
        for (var rule : view.file().spare().entrySet()) {
            if (!view.holds(rule.getValue(), Set.of(stopped)).orElseThrow()) {
                broken.add(rule.getKey());
            }
        }
        return broken;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        min.insync.replicas=2 | 11,12    | true
        ''                    | 11       | true
        min.insync.replicas=2 | 11,12,13 | false
        ''                    | 11,12    | false
        ''                    | 12       | false
        """)
    void a_partition_without_a_replica_to_spare_is_an_outage(String configs, String replicas, boolean outage)
            throws Exception {
        ClusterView view = broker(11, topic(configs) + partition(replicas, replicas) + QUORUM);
        assertThat(view.list().remarks().outages())
                .hasSize(outage ? 1 : 0)
                .allMatch(text -> text.contains(" to t while "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        min.insync.replicas=2                  | 11,12,13 | 11,12,13 | true
        min.insync.replicas=2                  | 11,12,13 | 11,12    | false
        flush.ms=1,min.insync.replicas=2,x.y=1 | 13,11,12 | 12,11    | false
        min.insync.replicas=2                  | 11,12,13 | 12,13    | true
        min.insync.replicas=2                  | 11,12,14 | 11,12,14 | false
        min.insync.replicas=2                  | 12,13,14 | 12       | true
        ''                                     | 11,12,13 | 11,12    | true
        ''                                     | 11,12,13 | 11       | false
        min.insync.replicas=2                  | 11       | 11       | true
        min.insync.replicas=2                  | 11,12    | 11,12    | true
        min.insync.replicas=2                  | 11,12    | 11       | false
        """)
    void a_broker_is_spared_if_its_partitions_keep_their_minimum(
            String configs, String replicas, String isr, boolean spared) throws Exception {
        ClusterView view = broker(11, topic(configs) + partition(replicas, isr) + QUORUM);

        assertThat(brokenRules(view)).isEqualTo(spared ? List.of() : List.of(PARTITIONS));
    }

    @Test
    void members_that_the_plan_has_stopped_do_not_count() throws Exception {
        String output = topic("min.insync.replicas=2") + partition("11,12,13", "11,12,13") + QUORUM;

        assertThat(brokenRules(broker(11, output), "12")).containsExactly(PARTITIONS);
        assertThat(brokenRules(broker(11, output), "1", "2")).isEmpty();
        assertThat(brokenRules(view(3, "controller", 60_000, QUORUM), "2")).containsExactly(CONTROLLERS);
    }

    @Test
    void observers_do_not_replace_a_controller_that_lags() throws Exception {
        String lagging = QUORUM.replace(node(2, "Follower", 500), node(2, "Follower", MAX_LAG));

        assertThat(brokenRules(broker(3, QUORUM))).isEmpty();
        assertThat(brokenRules(broker(3, lagging))).containsExactly(CONTROLLERS);
        assertThat(brokenRules(broker(3, lagging + node(2, "Observer", 0)))).containsExactly(CONTROLLERS);
    }

    @Test
    void a_fetch_from_before_the_restart_does_not_count() throws Exception {
        assertThat(view(2, "controller", 600, QUORUM).self().healthy()).isTrue();
        assertThat(view(2, "controller", 400, QUORUM).self().healthy()).isFalse();
    }

    @Test
    void a_broker_is_healthy_once_it_is_in_all_its_isrs() throws Exception {
        String inSync = topic("") + partition("11,12", "11,12");
        String behind = partition("11,12", "12");
        String offline = partition("11", "11").replace("Leader: 11", "Leader: none");
        String reassigning = behind.replace("\tElr", "\tAdding Replicas: 11\tRemoving Replicas: \tElr");

        assertThat(broker(11, inSync + QUORUM).self().healthy()).isTrue();
        assertThat(broker(11, inSync + behind + QUORUM).self().healthy()).isFalse();
        assertThat(broker(11, inSync + offline + QUORUM).self().healthy()).isFalse();
        assertThat(broker(11, inSync + reassigning + QUORUM).self().healthy()).isTrue();
    }

    @Test
    void tools_that_the_servers_java_cannot_load_run_on_another(@TempDir Path directory) throws Exception {
        Path java = Files.writeString(directory.resolve("java"), "#!/bin/sh\ncat >/dev/null\necho '" + QUORUM + "'");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));

        assertThat(probeController(directory, java.toString())).contains("role: leader");
    }

    @Test
    void a_failed_query_names_the_requirements_of_a_dedicated_controller(@TempDir Path directory) throws Exception {
        assertThat(probeController(directory, "")).contains("Alter on the cluster", "metadata.version");
    }

    @Test
    void incomplete_output_is_an_error() {
        assertThatThrownBy(() -> broker(11, "Stored: hidden\n" + topic("") + QUORUM))
                .hasMessageContaining("the topic hidden");
        assertThatThrownBy(() -> broker(11, HEADER + node(2, "Follower", 0))).hasMessageContaining("no leader");
    }

    @Test
    void a_large_cluster_stays_within_the_limit_of_an_expression() throws Exception {
        StringBuilder output = new StringBuilder(topic("min.insync.replicas=2"));
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            String replicas = random.ints(11, 61)
                    .distinct()
                    .limit(3)
                    .mapToObj(Integer::toString)
                    .collect(Collectors.joining(","));
            output.append(partition(replicas, replicas));
        }
        output.append(QUORUM);
        IntStream.range(14, 61).forEach(id -> output.append(node(id, "Observer", 500)));

        ClusterView view = broker(11, output.toString());

        assertThat(brokenRules(view)).isEmpty();
        assertThat(brokenRules(view, "60")).containsExactly(PARTITIONS);
    }
}
