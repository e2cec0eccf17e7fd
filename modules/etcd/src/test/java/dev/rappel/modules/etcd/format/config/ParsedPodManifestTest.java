package dev.rappel.modules.etcd.format.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ParsedPodManifestTest {
    private static Optional<String> failingProbe(String path) {
        return ParsedPodManifest.of("etcd.yaml", """
            spec:
              containers:
              - command:
                - etcd
                startupProbe:
                  httpGet:
                    path: %s
            """.formatted(path)).probeFailingUnderNoSpace();
    }

    @Test
    void only_the_health_endpoint_fails_under_nospace_unless_it_is_excluded() {
        assertThat(failingProbe("/health")).contains("startupProbe");
        assertThat(failingProbe("/health?serializable=false")).contains("startupProbe");
        assertThat(failingProbe("/health?exclude=NOSPACE&serializable=true")).isEmpty();
        assertThat(failingProbe("/readyz")).isEmpty();
    }
}
