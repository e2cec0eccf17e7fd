package dev.rappel.modules.etcd.access.survey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.guard.FakeProcessHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which container is taken for a host's member, and how it is reached. */
@Tag("shell")
final class ContainerSearchTest {
    private final Path root;
    private final FakeProcessHost host;

    ContainerSearchTest(@TempDir Path root) throws IOException {
        this.root = root;
        host = new FakeProcessHost(root);
        // The engine describes a container by the file that has its name or ID.
        host.define("timeout() { cat \"" + root + "/$7\"; }");
    }

    private void process(int pid, String cgroup, String... command) throws IOException {
        host.process(pid, command[0], cgroup);
        Path directory = root.resolve("proc/" + pid);
        Files.writeString(directory.resolve("cmdline"), String.join("\0", command) + "\0");
        Files.writeString(directory.resolve("environ"), "");
        Files.writeString(directory.resolve("status"), "PPid: 1\nNSpid: " + pid + " 1\n");
        Files.writeString(directory.resolve("stat"), pid + " (etcd)" + " 1".repeat(30));
        Files.createSymbolicLink(directory.resolve("exe"), root.resolve("bin/" + command[0]));
        Files.createSymbolicLink(directory.resolve("cwd"), root);
    }

    private void container(int pid, String name, String... description) throws IOException {
        String id = Integer.toString(pid).repeat(32);
        process(
                pid,
                "/system.slice/docker-" + id + ".scope",
                "etcd",
                "--name=" + name,
                "--data-dir=/data",
                "--cert-file=/tls/a.pem",
                "--listen-client-urls=http://0.0.0.0:2379");
        String text = "engine docker\nname /" + name + "\nimage etcd:v3.7.1\n" + String.join("\n", description) + "\n";
        Files.writeString(root.resolve(id), text);
        Files.writeString(root.resolve(name), text);
    }

    private void unit(String name, int pid, String container) throws IOException {
        host.runningService(name, "/usr/bin/docker run --name " + container + " etcd:v3.7.1 etcd");
        Files.writeString(
                root.resolve("units/" + name + ".service"), "MainPID=" + pid + "\n", StandardOpenOption.APPEND);
        process(
                pid,
                "/system.slice/" + name + ".service",
                "docker",
                "run",
                "--name=" + container,
                "etcd:v3.7.1",
                "etcd");
    }

    private String found(String unit) throws Exception {
        return RunningMemberOptions.of(host, unit).option("name").orElseThrow();
    }

    private MemberReason missing(String unit) {
        return MemberReason.of(catchThrowableOfType(Failure.class, () -> found(unit)));
    }

    @Test
    void each_unit_gets_its_own_container() throws Exception {
        container(70, "events");
        container(71, "main");
        unit("etcd", 60, "main");
        unit("etcd-events", 61, "events");

        assertThat(found("etcd")).isEqualTo("main");
        assertThat(found("etcd-events")).isEqualTo("events");
    }

    @Test
    void a_unit_whose_container_is_down_does_not_get_another_one() throws Exception {
        container(70, "milvus");
        unit("etcd", 60, "main");

        assertThat(missing("etcd")).isEqualTo(MemberReason.PROCESS_NOT_FOUND);
    }

    @Test
    void without_a_unit_only_the_default_name_stands_for_the_only_container() throws Exception {
        container(70, "milvus");
        assertThat(found("etcd")).isEqualTo("milvus");
        assertThat(missing("other")).isEqualTo(MemberReason.UNIT_NOT_FOUND);

        container(71, "apisix");
        assertThat(missing("etcd")).isEqualTo(MemberReason.UNIT_NOT_FOUND);
        assertThat(found("apisix")).isEqualTo("apisix");
    }

    @Test
    void a_container_that_was_stopped_is_not_replaced_by_one_that_runs() throws Exception {
        container(70, "milvus");
        Files.writeString(root.resolve("main"), "engine docker\nname /main\n");
        Files.copy(
                root.resolve("main"),
                Files.createDirectories(root.resolve("var/lib/rappel/etcd")).resolve("container.etcd.service"));

        assertThat(missing("etcd")).isEqualTo(MemberReason.NOT_RUNNING);
    }

    @Test
    void pods_and_nested_systems_are_not_taken() throws Exception {
        process(70, "/kubepods/pod1-2/docker-" + "a".repeat(64) + ".scope", "etcd");
        process(71, "/docker/" + "b".repeat(64) + "/system.slice/etcd.service", "etcd");

        assertThat(missing("etcd")).isEqualTo(MemberReason.UNIT_NOT_FOUND);
    }

    @Test
    void a_nested_system_does_not_hide_the_only_container() throws Exception {
        container(70, "milvus");
        process(71, "/docker/a/system.slice/etcd.service", "etcd");
        host.nest(71);

        assertThat(found("etcd")).isEqualTo("milvus");
    }

    @Test
    void files_are_read_through_the_process_and_the_data_is_on_its_mount() throws Exception {
        container(70, "etcd", "mount volume|kv|/data|/volumes/kv");

        RunningMemberOptions running = RunningMemberOptions.of(host, "etcd");

        assertThat(running.certificate()).hasValue("/proc/70/root/tls/a.pem");
        assertThat(running.dataDir()).isEqualTo("/volumes/kv");
    }

    @Test
    void a_network_of_its_own_is_never_taken_for_the_hosts() throws Exception {
        container(
                70,
                "published",
                "network {\"Ports\":{\"2379/tcp\":[{\"HostIp\":\"0.0.0.0\",\"HostPort\":\"12379\"}]}}");
        container(
                71,
                "bridged",
                "network {\"IPAddress\":\"\",\"Ports\":{\"2379/tcp\":null},\"Networks\":{\"a\":{\"IPAddress\":\"172.18.0.2\"}}}");
        container(72, "closed");

        assertThat(address("published")).isEqualTo(new Endpoint.Url(false, "127.0.0.1", 12379));
        assertThat(address("bridged")).isEqualTo(new Endpoint.Url(false, "172.18.0.2", 2379));
        assertThat(catchThrowableOfType(Failure.class, () -> address("closed")).help())
                .contains("etcd_endpoint");
    }

    private Endpoint.Url address(String container) throws Exception {
        return MemberConnector.advertised(RunningMemberOptions.of(host, container))
                .url();
    }
}
