package dev.rappel.modules.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The peers of a stacked member, 10.0.0.2 and fd00::3, of which only the first is in the play. */
@Tag("shell")
final class OtherApiServersTest {
    private final FakeNode own;
    private final FakeNode peer;

    OtherApiServersTest(@TempDir Path root) throws IOException {
        peer = new FakeNode(root.resolve("peer"), "10.0.0.2", List.of());
        own = new FakeNode(root.resolve("own"), "10.0.0.1", List.of(peer));
        own.process(7, FakeNode.STATIC_POD, "kube-apiserver", "--etcd-servers=https://127.0.0.1:2379");
        own.process(8, FakeNode.STATIC_POD, "etcd");
        peer.process(8, FakeNode.STATIC_POD, "etcd");
    }

    private List<String> expectedServers() throws Exception {
        return OtherApiServers.find(own, ApiServerHost.query(own).orElseThrow()).servers().stream()
                .map(server -> server.probe().name())
                .toList();
    }

    @Test
    void a_peer_that_runs_only_etcd_has_no_api_server() throws Exception {
        assertThat(expectedServers()).containsExactly("fd00::3");
    }

    @Test
    void a_control_plane_node_without_its_api_server_still_counts() throws Exception {
        peer.process(9, FakeNode.STATIC_POD, "kube-scheduler");
        assertThat(expectedServers()).containsExactly("10.0.0.2", "fd00::3");
    }
}
