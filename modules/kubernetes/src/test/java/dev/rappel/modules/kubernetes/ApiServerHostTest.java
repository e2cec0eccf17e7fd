package dev.rappel.modules.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Disruption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("shell")
final class ApiServerHostTest {
    private static final String LOCAL = "--etcd-servers=https://127.0.0.1:2379";
    private static final Disruption.Target POD = new Disruption.Container("etcd");

    private FakeNode node;

    @BeforeEach
    void create(@TempDir Path root) throws IOException {
        node = new FakeNode(root);
    }

    private boolean isAffectedBy(Disruption.Target target) throws Exception {
        return ApiServerHost.read(node.name(), node.run(ApiServerHost.script(List.of(target))))
                .orElseThrow()
                .isAffectedBy(List.of(target));
    }

    @Test
    void a_stacked_api_server_goes_down_with_its_member() throws Exception {
        node.process(7, FakeNode.STATIC_POD, "kube-apiserver", LOCAL, "--token-auth-file=/secret");
        node.process(8, FakeNode.STATIC_POD, "etcd");
        assertThat(List.of(
                        POD,
                        new Disruption.Unit("etcd"),
                        new Disruption.WholeHost(),
                        new Disruption.Container("kube-apiserver")))
                .allSatisfy(target -> assertThat(isAffectedBy(target)).isTrue());
        assertThat(isAffectedBy(new Disruption.Unit("kubelet"))).isFalse();
        ApiServerHost found = ApiServerHost.query(node).orElseThrow();
        assertThat(found.flags()).containsOnlyKeys("etcd-servers");
        assertThat(found.port()).isEqualTo(6443);
        assertThat(found.etcdPeers()).containsExactly("10.0.0.2", "fd00::3");
        assertThat(found.hasStartedWithin(Duration.ofSeconds(101))).isTrue();
        assertThat(found.hasStartedWithin(Duration.ofSeconds(99))).isFalse();
    }

    @Test
    void units_count_too_and_the_hosts_own_address_is_local() throws Exception {
        node.process(
                7, "/system.slice/kube-apiserver.service", "kube-apiserver", "--etcd-servers", "https://10.0.0.1:2379");
        node.process(8, "/system.slice/etcd-main.service", "etcd");
        assertThat(isAffectedBy(new Disruption.Unit("etcd-main"))).isTrue();
        assertThat(isAffectedBy(new Disruption.Unit("kube-apiserver"))).isTrue();
        assertThat(isAffectedBy(POD)).isFalse();
    }

    @Test
    void an_api_server_with_other_endpoints_survives_its_member() throws Exception {
        node.process(7, FakeNode.STATIC_POD, "kube-apiserver", LOCAL + ",https://10.0.0.2:2379");
        node.process(8, FakeNode.STATIC_POD, "etcd");
        assertThat(isAffectedBy(POD)).isFalse();
        assertThat(isAffectedBy(new Disruption.WholeHost())).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "https://self.test:2379, true",
        "self.test:2379, true",
        "'https://self.test:2379/,http://[::1]:2379', true",
        "https://all.test:2379, false",
        "https://unknown.test:2379, false"
    })
    void a_name_is_local_if_all_its_addresses_are(String servers, boolean local) throws Exception {
        node.process(7, FakeNode.STATIC_POD, "kube-apiserver", "--etcd-servers=" + servers);
        node.process(8, FakeNode.STATIC_POD, "etcd");
        assertThat(isAffectedBy(POD)).isEqualTo(local);
    }

    @Test
    void rke2_restarts_its_api_server(@TempDir Path root) throws Exception {
        node = new FakeNode(root);
        node.process(7, FakeNode.STATIC_POD, "kube-apiserver", LOCAL);
        assertThat(isAffectedBy(new Disruption.Unit("rke2-server"))).isFalse();
        Files.createDirectories(root.resolve("var/lib/rancher/rke2/server"));
        assertThat(isAffectedBy(new Disruption.Unit("rke2-server"))).isTrue();
    }

    @Test
    void a_hosted_control_plane_is_a_workload() throws Exception {
        node.process(7, "/kubepods/burstable/pod0a0a0a0a-1111-2222-3333-444444444444/1", "kube-apiserver", LOCAL);
        assertThat(ApiServerHost.query(node)).isEmpty();
    }

    @Test
    void an_api_server_without_a_process_is_found_by_its_manifest() throws Exception {
        node.manifest("api.yaml", "  - command:\n    - kube-apiserver\n    - --secure-port=7443\n");
        ApiServerHost found = ApiServerHost.query(node).orElseThrow();
        assertThat(found.server().age()).isEmpty();
        assertThat(found.port()).isEqualTo(7443);
    }
}
