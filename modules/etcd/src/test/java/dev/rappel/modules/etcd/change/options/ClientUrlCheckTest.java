package dev.rappel.modules.etcd.change.options;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.change.TestMember;
import dev.rappel.modules.etcd.format.config.MemberConfig;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClientUrlCheckTest {
    private static final String ADVERTISED = "http://10.0.0.1:2379";

    @ParameterizedTest
    @CsvSource(textBlock = """
    # listened, listens, advertises, refused
    http://10.0.0.1:2379,  http://127.0.0.1:2379, http://10.0.0.1:2379, true
    http://10.0.0.1:2379,  http://10.0.0.1:2479,  http://10.0.0.1:2379, true
    http://10.0.0.1:2379,  https://10.0.0.1:2379, http://10.0.0.1:2379, true
    http://10.0.0.1:2379,  http://0.0.0.0:2379,   http://10.0.0.1:2379, false
    http://10.0.0.1:2379,  http://10.0.0.1:2479,  http://10.0.0.9:2379, false
    http://127.0.0.1:2379, http://127.0.0.1:2479, http://10.0.0.1:2379, false
    """)
    void a_member_keeps_listening_at_the_url_that_it_has_advertised(
            String listened, String listens, String advertises, boolean refused) throws Exception {
        assertThat(ClientUrlCheck.problem(config(listened, ADVERTISED), config(listens, advertises))
                        .isPresent())
                .isEqualTo(refused);
    }

    private static MemberConfig config(String listen, String advertise) throws Exception {
        String unit = "[Service]\nExecStart=/bin/etcd --listen-client-urls=%s --advertise-client-urls=%s\n"
                .formatted(listen, advertise);
        return TestMember.of(TestMember.unit(unit)).config(new MinorVersion(3, 6));
    }
}
