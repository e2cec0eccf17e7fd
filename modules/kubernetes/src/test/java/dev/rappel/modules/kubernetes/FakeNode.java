package dev.rappel.modules.kubernetes;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.testkit.LocalHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A host whose {@code /proc} and {@code /etc} are directories of the test. */
final class FakeNode extends LocalHost {
    static final String STATIC_POD = "/kubepods.slice/kubepods-burstable-pod" + "0a".repeat(16) + ".slice/cri-1.scope";

    static final String ETCD = """
        apiVersion: v1
        kind: Pod
        metadata: {name: etcd}
        spec:
          containers:
          - name: etcd
            image: etcd:3.7.1-0
            command:
            - etcd
        """;

    private final Path root;
    private final String address;
    private final List<HostAccess> peers;

    FakeNode(Path root) throws IOException {
        this(root, "10.0.0.1", List.of());
    }

    /** @param peers the other hosts of the play */
    FakeNode(Path root, String address, List<HostAccess> peers) throws IOException {
        this.root = root;
        this.address = address;
        this.peers = peers;
        Files.createDirectories(root.resolve("proc"));
        Files.writeString(root.resolve("proc/uptime"), "1000.00 0\n");
    }

    /** Adds a process that started 100 seconds ago. */
    void process(int pid, String cgroup, String... command) throws IOException {
        Path directory = Files.createDirectories(root.resolve("proc/" + pid));
        Files.writeString(directory.resolve("comm"), "%.15s\n".formatted(command[0]));
        Files.writeString(directory.resolve("cmdline"), String.join("\0", command) + "\0");
        Files.writeString(directory.resolve("cgroup"), "0::" + cgroup + "\n");
        Files.writeString(directory.resolve("stat"), pid + " (a b) " + "0 ".repeat(19) + "90000 0\n");
    }

    void manifest(String name, String text) throws IOException {
        Files.writeString(
                Files.createDirectories(root.resolve("etc/kubernetes/manifests"))
                        .resolve(name),
                text);
    }

    @Override
    public String name() {
        return address;
    }

    @Override
    public List<HostAccess> partitionHosts() {
        return Stream.concat(Stream.of(this), peers.stream()).toList();
    }

    @Override
    public ScriptResult run(Script script) throws InterruptedException {
        String commands = """
            systemctl() { for unit; do :; done; [ "$1" = show ] && echo "Id=${unit%.service}.service"; }
            ip() { echo '2: eth0 inet ADDRESS/24 scope global'; }
            timeout() { shift; "$@"; }
            getent() { case $2 in self.test) echo 10.0.0.1 ;; all.test) echo 10.0.0.1; echo 10.0.0.2 ;; *) return 2 ;; esac; }
            ss() { echo '0 0 10.0.0.1:40000 10.0.0.2:2380'; echo '0 0 [fd00::1]:40001 [fd00::3]:2380'; }
            """;
        return super.run(new Script(
                commands.replace("ADDRESS", address)
                        + script.text()
                                .replace("/var/lib/", root + "/var/lib/")
                                .replace("/proc/", root + "/proc/")
                                .replace("/etc/", root + "/etc/"),
                script.parameters(),
                script.environment(),
                script.deadline()));
    }
}
