package dev.rappel.modules.etcd.member.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.access.rpc.ListedMember;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PeerUrlCheckTest {
    @ParameterizedTest
    @CsvSource({
        "http://10.0.0.1:2380, http://10.0.0.1:2380, https://10.0.0.1:2380, true",
        "http://10.0.0.1:2380, http://10.0.0.1:2380, http://10.0.0.1:2381, true",
        "http://10.0.0.1:2380, http://0.0.0.0:2380, http://10.0.0.2:2380, true",
        "http://etcd1:2380, http://10.0.0.1:2380, http://127.0.0.1:2380, true",
        "http://etcd1:2380, http://0.0.0.0:2380, http://10.0.0.1:2380, false",
        "http://10.0.0.1:2380, http://10.0.0.1:2380, http://[::]:2380, false",
        "http://10.0.0.1:2380, http://10.0.0.1:2380, 'https://10.0.0.1:2381,http://10.0.0.1:2380', false",
        // After `etcdctl member update`, and behind a proxy.
        "http://10.0.0.1:2381, http://10.0.0.1:2380, http://10.0.0.1:2381, false",
        "http://10.9.9.9:443, http://10.0.0.1:2380, http://0.0.0.0:2380, false"
    })
    void a_member_must_not_leave_its_listed_url(String listed, String before, String after, boolean blocked) {
        ListedMember member = new ListedMember(1, "etcd1", List.of(listed), List.of(), false);
        assertThat(PeerUrlCheck.problem(member, before, after).isPresent()).isEqualTo(blocked);
    }
}
