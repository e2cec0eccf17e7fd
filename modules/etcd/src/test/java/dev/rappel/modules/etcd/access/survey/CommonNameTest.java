package dev.rappel.modules.etcd.access.survey;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.format.tls.CommonName;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CommonNameTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        CN=etcd-peer,O=ops   | etcd-peer
        CN=a\\,b              | a,b
        CN=last,CN=first     | last
        CN=etcd+OU=peers     | etcd
        O=CN\\=etcd           | ''
        """)
    void the_common_name_is_compared_as_a_whole(String subject, String expected) {
        assertThat(CommonName.of(new X500Principal(subject))).isEqualTo(expected);
    }
}
