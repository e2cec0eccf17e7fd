package dev.rappel.modules.kubelet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.LabLifecycle;
import dev.rappel.lab.LabSpec;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.shards.Seed;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A real kubelet runs the pods that {@link ManifestDirectory} predicts, after edits and after its own restart. */
@LabTest
@Tag("slow")
final class KubeletOracleIT {

    private static final String LAB = LabName.of("kubelet");
    private static final String DIRECTORY = "/etc/kubernetes/manifests";

    /** The kubelet's read-only port answers one request with its list of pods. */
    private static final String LIST_PODS = """
        bash -c 'exec 3<>/dev/tcp/127.0.0.1/10255 && printf "GET /pods HTTP/1.0\\r\\n\\r\\n" >&3 && tail -n 1 <&3'
        """;

    @Test
    void the_kubelet_agrees_on_generated_directories() throws Exception {
        LabLifecycle labs = LabLifecycle.ofThisUser();
        var _ = labs.down(LAB, ProgressListener.NO_OP);
        try {
            LabHost node = labs.up(
                            LabSpec.of(
                                    LAB,
                                    HostOptions.standard(),
                                    ClusterSpec.of(1, new EtcdVersion(3, 7, 5)).style(ConfigStyle.KUBEADM)),
                            ProgressListener.NO_OP)
                    .hosts()
                    .host("etcd1");
            run(node, "printf 'readOnlyPort: 10255\\nfileCheckFrequency: 2s\\n' >> /var/lib/kubelet/config.yaml");

            SortedMap<String, String> first = GeneratedManifests.directory(Seed.value(), 40);
            run(node, "systemctl stop kubelet");
            write(node, first);
            run(node, "systemctl start kubelet");
            assertAgrees(node, first);

            SortedMap<String, String> edited = GeneratedManifests.directory(Seed.value() + 1, 40);
            write(node, edited);
            assertAgrees(node, edited);
        } finally {
            var _ = labs.down(LAB, ProgressListener.NO_OP);
        }
    }

    private static void write(LabHost node, Map<String, String> files) throws Exception {
        StringBuilder script = new StringBuilder("cd " + DIRECTORY + "; find . -mindepth 1 -delete; mkdir old\n");
        files.forEach((path, text) -> script.append("echo '%s' | base64 -d > '%s'\n"
                .formatted(Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)), path)));
        assertThat(node.script("sh -e")
                        .input(script.toString().getBytes(StandardCharsets.UTF_8))
                        .run()
                        .ok())
                .isTrue();
    }

    private static void run(LabHost node, String script) throws Exception {
        LocalCommand.Result result = node.exec(script);
        assertThat(result.ok()).as(result.err()).isTrue();
    }

    private static void assertAgrees(LabHost node, Map<String, String> files) throws Exception {
        Map<String, List<String>> predicted = new TreeMap<>();
        GeneratedManifests.read(files)
                .running()
                .values()
                .forEach(pod ->
                        predicted.put(pod.name(), pod.containers().getFirst().commandLine()));
        Map<String, List<String>> listed = Map.of();
        for (int attempt = 0; attempt < 30 && !listed.equals(predicted); attempt++) {
            TimeUnit.SECONDS.sleep(2);
            listed = pods(node);
        }
        assertThat(predicted).hasSizeGreaterThan(50);
        assertThat(listed.entrySet()).containsExactlyInAnyOrderElementsOf(predicted.entrySet());
    }

    /** Returns the command line of each pod, by its name without that of the node. */
    private static Map<String, List<String>> pods(LabHost node) throws Exception {
        Map<String, List<String>> pods = new TreeMap<>();
        for (JsonNode pod :
                new JsonMapper().readTree(node.exec(LIST_PODS).out()).path("items")) {
            JsonNode container = pod.at("/spec/containers/0");
            pods.put(
                    pod.at("/metadata/namespace").asString("") + "/"
                            + pod.at("/metadata/name").asString("").replace("-etcd1", ""),
                    Stream.of("command", "args")
                            .flatMap(field -> container.path(field).valueStream())
                            .map(each -> each.asString(""))
                            .toList());
        }
        return pods;
    }
}
