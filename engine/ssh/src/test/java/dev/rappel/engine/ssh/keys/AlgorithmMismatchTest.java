package dev.rappel.engine.ssh.keys;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class AlgorithmMismatchTest {
    @Test
    void it_names_the_option_of_sshd_and_what_to_add() {
        AlgorithmMismatch no = AlgorithmMismatch.of(AlgorithmMismatch.FORM.formatted(
                        "KeyExchangeAlgorithms", List.of("curve25519-sha256", "b", "c", "d"), List.of("old")))
                .orElseThrow();
        assertThat(no.why()).endsWith("KexAlgorithms: the host's sshd offers only old");
        assertThat(no.help())
                .isEqualTo("add one of these to KexAlgorithms in the host's sshd_config:" + " curve25519-sha256, b, c");
        assertThat(AlgorithmMismatch.of("Stream closed")).isEmpty();
    }
}
