package dev.rappel.modules.etcd.host.binary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class ImageReplacementTest {
    @Test
    void a_digest_is_not_part_of_the_repository_or_the_version() {
        assertThat(List.of(
                        "a:5000/etcd", "a:5000/etcd:3.7.1-0", "a:5000/etcd@sha256:0a", "a:5000/etcd:3.7.1-0@sha256:0a"))
                .map(ImageReplacement::repository)
                .containsOnly("a:5000/etcd");
        assertThat(ArchiveVersionReader.ofImage("etcd:3.7.1-0@sha256:0a")
                        .orElseThrow()
                        .written())
                .isEqualTo("3.7.1");
    }
}
