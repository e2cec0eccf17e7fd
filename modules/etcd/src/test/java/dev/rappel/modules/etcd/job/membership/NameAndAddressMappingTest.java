package dev.rappel.modules.etcd.job.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class NameAndAddressMappingTest {
    private static final NameAndAddressMapping OWN = new NameAndAddressMapping(
            NameAndAddressMapping.longestFirst(Map.of("node1", "node4", "node1.example.com", "node4.example.com")),
            Map.of("10.0.0.1", "10.0.0.4", "kv1.test", "fd00::4", "fd00::1", "kv4.test"),
            Map.of("10.0.0.1", "10.0.0.4", "fd00::1", "fd00::4"));

    @Test
    void urls_get_the_new_address_and_keep_the_rest() {
        assertThat(OWN.of("listen-client-urls", "https://10.0.0.1:2379,https://127.0.0.1:2379"))
                .isEqualTo("https://10.0.0.4:2379,https://127.0.0.1:2379");
        assertThat(OWN.of("listen-peer-urls", "https://[fd00::1]:2380")).isEqualTo("https://[fd00::4]:2380");
        assertThat(OWN.urls("http://10.0.0.10:2380")).isEqualTo("http://10.0.0.10:2380");
    }

    @Test
    void a_file_is_called_like_the_new_member_where_it_was_called_like_the_other_one() {
        assertThat(OWN.of("cert-file", "/etc/ssl/node1/member-node1.pem")).isEqualTo("/etc/ssl/node1/member-node4.pem");
        assertThat(OWN.of("key-file", "/etc/ssl/node1.example.com-key.pem"))
                .isEqualTo("/etc/ssl/node4.example.com-key.pem");
        assertThat(OWN.of("data-dir", "/var/lib/node10.etcd")).isEqualTo("/var/lib/node10.etcd");
    }

    @Test
    void two_addresses_of_the_template_may_become_one() {
        assertThat(OWN.peerUrls(List.of("http://10.0.0.1:2390", "http://10.0.0.4:2390", "http://10.0.0.4:2380")))
                .containsExactly("http://10.0.0.4:2380", "http://10.0.0.4:2390");
        assertThat(OWN.of("listen-peer-urls", "http://10.0.0.1:2380,http://10.0.0.4:2380"))
                .isEqualTo("http://10.0.0.4:2380");
    }

    @Test
    void a_directory_that_the_unit_names_is_not_renamed() {
        assertThat(OWN.withFixedPaths(List.of("/var/lib/node1")).of("data-dir", "/var/lib/node1"))
                .isEqualTo("/var/lib/node1");
    }

    @Test
    void only_what_is_a_members_own_changes() {
        assertThat(OWN.of("name", "etcd-node1")).isEqualTo("etcd-node4");
        assertThat(OWN.of("initial-cluster-token", "node1")).isEqualTo("node1");
    }

    @Test
    void names_are_advertised_and_addresses_are_listened_on() {
        assertThat(OWN.of("advertise-client-urls", "http://[fd00::1]:2379")).isEqualTo("http://kv4.test:2379");
        assertThat(OWN.of("listen-client-urls", "http://[fd00::1]:2379")).isEqualTo("http://[fd00::4]:2379");
        assertThat(OWN.urls("http://kv1.test:2380")).isEqualTo("http://[fd00::4]:2380");
    }
}
