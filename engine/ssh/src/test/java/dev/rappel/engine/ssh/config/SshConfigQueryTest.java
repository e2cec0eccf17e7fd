package dev.rappel.engine.ssh.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

final class SshConfigQueryTest {
    @Test
    void the_fatal_error_is_reported_instead_of_a_warning() {
        assertThat(SshConfigQuery.reason(List.of(
                        "/c line 1: Deprecated option \"useroaming\"",
                        "/c: line 3: Bad configuration option: hostnme",
                        "/c: terminating, 1 bad configuration options")))
                .contains("/c: line 3: Bad configuration option: hostnme");
        assertThat(SshConfigQuery.reason(List.of("/c: terminating, 1 bad"))).isPresent();
        assertThat(SshConfigQuery.reason(List.of())).isEmpty();
    }

    @Test
    void inventory_options_apply_without_ssh() {
        List<String> words = List.of("-C", "-J", "eva@gate", "-o", "ControlMaster=auto", "-oPort=2222", "-i/k=1");
        assertThat(SshConfigQuery.own(new SshConfigQuery.Query(
                        "web1", OptionalInt.empty(), Optional.of("ops"), Optional.empty(), words)))
                .isEqualTo("user ops\nproxyjump eva@gate\nControlMaster auto\nPort 2222\nidentityfile /k=1\n");
    }
}
