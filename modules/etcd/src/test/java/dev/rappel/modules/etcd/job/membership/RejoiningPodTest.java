package dev.rappel.modules.etcd.job.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.modules.etcd.change.TestMember;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.Member;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pod's host has the address 10.0.0.1. */
final class RejoiningPodTest {
    @ParameterizedTest
    @CsvSource({
        "https://10.0.0.1:2380, https://10.0.0.1:2380, https://10.0.0.1:2380",
        "https://kv1.test:2380, https://0.0.0.0:2380, https://kv1.test:2380",
        "https://10.0.0.1:2380, https://10.0.0.1:2390, https://10.0.0.1:2390",
        "https://10.0.0.9:2380, https://10.0.0.1:2380, https://10.0.0.1:2380",
        "https://10.0.0.9:2380, https://0.0.0.0:2380, https://10.0.0.1:2380",
        "https://gone.test:2380, https://[::]:2380, https://10.0.0.1:2380"
    })
    void it_joins_where_it_listens(String initial, String listen, String expected) throws Exception {
        assertThat(peerUrls(initial, listen)).containsExactly(expected);
    }

    @Test
    void it_cannot_join_on_loopback() {
        assertThatThrownBy(() -> peerUrls("https://10.0.0.1:2380", "https://127.0.0.1:2380"))
                .hasMessageContaining("listens for peers only at https://127.0.0.1:2380");
    }

    private static List<String> peerUrls(String initial, String listen) throws Exception {
        Member pod = TestMember.of(TestMember.pod("/etcd.yaml", "3.6.14", """
            kind: Pod
            spec:
              containers:
              - name: etcd
                image: etcd:3.6.14
                command:
                - etcd
                - --initial-advertise-peer-urls=%s
                - --listen-peer-urls=%s
            """.formatted(initial, listen)));
        HostAccess host = new FakeCluster(1, 1, 1).locator().host();
        return new RejoiningPod(pod, new MinorVersion(3, 6))
                .peerUrls(new NewMemberAddresses(host, host, Optional.empty()), FakeCluster.url(2));
    }
}
