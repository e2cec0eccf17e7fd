package dev.rappel.modules.etcd.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.testkit.LocalHost;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which units take down an etcd that runs in a container. */
@Tag("shell")
final class ContainerMemberTest {
    private final FakeProcessHost host;

    ContainerMemberTest(@TempDir Path root) throws IOException {
        host = new FakeProcessHost(root);
        host.process(70, "etcd", "/system.slice/docker-0a1b.scope");
        host.runningService("docker", "/usr/bin/dockerd");
        host.runningService("web", "/usr/bin/docker run nginx");
        host.runningService("etcd-exporter", "/usr/bin/exporter");
    }

    private List<String> affectedBy(String unit) throws Exception {
        return affectedBy(new Disruption.Unit(unit));
    }

    private List<String> affectedBy(Disruption.Target target) throws Exception {
        List<Disruption.Target> targets = List.of(target);
        return HostMembers.read(host.name(), host.run(HostMembers.script("etcd", targets))).affectedBy(targets).stream()
                .map(HostMembers.Server::unit)
                .toList();
    }

    @Test
    void the_runtime_takes_it_down_with_or_without_a_wrapper() throws Exception {
        assertThat(affectedBy("docker")).containsExactly("etcd.service");
        host.runningService("etcd", "/usr/bin/docker run etcd");
        assertThat(affectedBy("docker")).containsExactly("etcd.service");
        assertThat(affectedBy("containerd")).containsExactly("etcd.service");
        assertThat(affectedBy("etcd")).containsExactly("etcd.service");
    }

    @Test
    void its_container_is_found_by_id_whatever_its_name() throws Exception {
        host.define(
                "timeout() { case $2/$7 in docker/kv) echo 0a1b ;; docker/etcd-backup) echo 9f9f ;; *) return 1 ;; esac; }");

        assertThat(affectedBy(new Disruption.Container("kv"))).containsExactly("etcd.service");
        assertThat(affectedBy(new Disruption.Container("etcd-backup"))).isEmpty();
        assertThat(affectedBy(new Disruption.Container("missing"))).isEmpty();
    }

    @Test
    void a_container_in_the_cgroup_of_its_unit_is_found_by_its_name_too() throws Exception {
        host.runningService("kv", "/usr/bin/podman run --cgroups=split");
        host.process(70, "etcd", "/system.slice/kv.service/libpod-payload-0a1b");
        host.define("timeout() { [ \"$2/$7\" = podman/systemd-kv ] && echo 0a1b; }");

        assertThat(affectedBy(new Disruption.Container("systemd-kv"))).containsExactly("kv.service");
        assertThat(affectedBy(new Disruption.Container("web"))).isEmpty();
        assertThat(affectedBy("etcd")).as("the name that the modules use").containsExactly("kv.service");
    }

    @Test
    void a_restart_that_would_discard_the_data_with_the_container_is_refused() {
        LocalHost discovered = new LocalHost() {
            @Override
            public ScriptResult run(Script script) {
                return new ScriptResult(0, """
                    pid 70
                    open_data /data
                    open_wal /data/member/wal
                    container engine docker
                    container name /etcd
                    """, "");
            }
        };
        ScriptResult detected = new ScriptResult(
                0, "unit etcd etcd.service loaded active 0\nserver 70 docker\naffected etcd.service\n", "");

        assertThatThrownBy(() -> new EtcdGuard()
                        .affectedMembers(
                                discovered, List.of(new Disruption.Unit("etcd")), new DefaultGuardSettings(), detected))
                .hasMessageContaining("etcd would lose its data");
    }

    @Test
    void a_wrapper_is_found_by_its_command() throws Exception {
        host.runningService("store", "/usr/bin/docker run quay.io/coreos/etcd");
        assertThat(affectedBy("store")).containsExactly("store.service");
        assertThat(affectedBy("docker")).containsExactly("store.service");
    }

    @Test
    void a_wrapper_script_is_found_by_its_docker_client() throws Exception {
        host.runningService("etcd-member", "/opt/bin/start");
        host.process(60, "docker", "/system.slice/etcd-member.service");
        assertThat(affectedBy("etcd-member")).containsExactly("etcd-member.service");
    }

    @Test
    void each_possible_wrapper_is_guarded() throws Exception {
        host.runningService("one", "/usr/bin/docker run etcd");
        host.runningService("two", "/usr/bin/docker start -a etcd");
        assertThat(affectedBy("one")).hasSize(1);
        assertThat(affectedBy("two")).hasSize(1);
    }

    @Test
    void the_wrapper_of_a_second_container_is_guarded_too() throws Exception {
        host.process(71, "etcd", "/system.slice/docker-2c3d.scope");
        host.runningService("etcd", "/usr/bin/docker run etcd");
        host.runningService("etcd-events", "/usr/bin/docker run etcd");
        assertThat(affectedBy("etcd-events")).hasSize(1);
    }

    @Test
    void other_units_are_not_guarded() throws Exception {
        host.runningService("apiserver", "/usr/bin/docker run kube-apiserver --etcd-servers=http://a:2379");
        for (String unit : List.of("web", "etcd-exporter", "apiserver")) {
            assertThat(affectedBy(unit)).as(unit).isEmpty();
        }
    }

    @Test
    void the_runtime_does_not_take_down_a_member_outside_the_container() throws Exception {
        host.runningService("etcd", "/usr/bin/etcd");
        host.process(80, "etcd", "/system.slice/etcd.service");
        assertThat(affectedBy("docker")).isEmpty();
        assertThat(affectedBy("etcd")).containsExactly("etcd.service");
    }
}
