package dev.rappel.modules.etcd.job.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.change.TestMember;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RestoreToolTest {
    @Test
    void etcdctl_restores_up_to_3_5_only() {
        assertThat(find("3.5.36", "binary etcdctl 00 3.5.36 - /bin/etcdctl")).contains("/bin/etcdctl");
        assertThat(find("3.6.14", "binary etcdctl 00 3.6.14 - /bin/etcdctl")).isEmpty();
    }

    @Test
    void a_kept_or_staged_tool_of_the_same_minor_version_is_used() {
        assertThat(find("3.6.14", "binary etcdutl 00 3.7.1 3.5.36,3.6.14 /bin/etcdutl"))
                .contains("/bin/etcdutl.3.6.14");
        assertThat(find("3.6.14", "staged 3.6.14 etcdutl 00")).contains("/var/lib/rappel/etcd/3.6.14/etcdutl");
        assertThat(find("3.6.14", "staged 3.7.1 etcdutl 00")).isEmpty();
    }

    private static Optional<String> find(String etcd, String tool) {
        return RestoreTool.find(TestMember.of("binary etcd 00 " + etcd + " - /bin/etcd", tool));
    }
}
