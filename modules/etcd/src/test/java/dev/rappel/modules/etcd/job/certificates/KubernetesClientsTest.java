package dev.rappel.modules.etcd.job.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.testkit.LocalHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("shell")
final class KubernetesClientsTest {
    private final Path root;

    KubernetesClientsTest(@TempDir Path root) {
        this.root = root;
    }

    /** Adds an API server that started at time 4900. */
    private void apiServer(int pid, String podUid, String... flags) throws IOException {
        Path directory = Files.createDirectories(root.resolve(Integer.toString(pid)));
        Files.writeString(root.resolve("uptime"), "1000.00 0\n");
        Files.writeString(directory.resolve("comm"), "kube-apiserver\n");
        Files.writeString(directory.resolve("cmdline"), "kube-apiserver\0" + String.join("\0", flags) + "\0");
        Files.writeString(directory.resolve("cgroup"), "0::/kubepods/burstable/pod" + podUid + "/1\n");
        Files.writeString(directory.resolve("stat"), pid + " (a b) " + "0 ".repeat(19) + "90000 0\n");
    }

    private Map<String, String> flags() throws Exception {
        LocalHost host = new LocalHost() {
            @Override
            public ScriptResult run(Script script) throws InterruptedException {
                return super.run(ScriptFactory.reading("date() { echo 5000.00; }\n"
                        + script.text()
                                .replace("/proc/", root + "/")
                                .replace("/etc/kubernetes/manifests", root.toString())));
            }
        };
        return KubernetesClients.on(host).apiServerFlags();
    }

    @Test
    void the_etcd_flags_are_those_of_the_static_pod() throws Exception {
        apiServer(6, "0a0a0a0a-1111-2222-3333-444444444444", "--etcd-cafile=/hosted.crt");
        apiServer(7, "0a".repeat(16), "--etcd-cafile=/ca.crt", "--token=x", "--etcd-servers", "https://a:2379");

        assertThat(flags())
                .isEqualTo(Map.of("etcd-cafile", "/ca.crt", "etcd-servers", "https://a:2379", "started", "4900.00"));
    }

    @Test
    void without_a_process_the_flags_come_from_the_manifest() throws Exception {
        assertThat(flags()).isEmpty();

        Files.writeString(root.resolve("kube-apiserver.yaml"), "    - --etcd-cafile=/ca.crt\n");

        assertThat(flags()).isEqualTo(Map.of("etcd-cafile", "/ca.crt"));
    }
}
