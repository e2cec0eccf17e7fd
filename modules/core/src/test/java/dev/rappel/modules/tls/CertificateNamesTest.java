package dev.rappel.modules.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class CertificateNamesTest {
    private final CertificateNames names =
            new CertificateNames(List.of("*.one.example", "0:0:0:0:0:0:0:1", "two.example"));

    @Test
    void a_name_that_the_certificate_is_for_is_kept() {
        assertThat(names.nearest("a.one.example")).isEqualTo("a.one.example");
        assertThat(names.nearest("::1")).isEqualTo("::1");
        assertThat(names.nearest("TWO.example")).isEqualTo("TWO.example");
    }

    @Test
    void a_name_that_java_does_not_confirm_gives_way_to_another() {
        assertThat(new CertificateNames(List.of("etcd_1", "10.0.0.1")).nearest("etcd_1"))
                .isEqualTo("10.0.0.1");
    }

    @Test
    void for_any_other_the_first_that_is_a_whole_name_is_taken() {
        assertThat(names.nearest("a.b.one.example")).isEqualTo("0:0:0:0:0:0:0:1");
        assertThat(new CertificateNames(List.of()).nearest("one")).isEqualTo("one");
    }
}
