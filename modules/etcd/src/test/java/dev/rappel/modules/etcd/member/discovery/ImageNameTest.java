package dev.rappel.modules.etcd.member.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ImageNameTest {
    @Test
    void a_digest_is_not_part_of_the_repository_or_the_version() {
        assertThat(List.of(
                        "a:5000/etcd", "a:5000/etcd:3.7.1-0", "a:5000/etcd@sha256:0a", "a:5000/etcd:3.7.1-0@sha256:0a"))
                .map(ImageName::repository)
                .containsOnly("a:5000/etcd");
        assertThat(ImageName.version("etcd:3.7.1-0@sha256:0a").orElseThrow().written())
                .isEqualTo("3.7.1");
        assertThat(ImageName.version("etcd:v3.7")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "etcd:v3.7.1, etcd:v3.6.14",
        "etcd:3.7.1, etcd:3.6.14",
        "etcd:3.7.1-0, etcd:3.6.14-0",
        "etcd:3.7.1-2@sha256:0a, etcd:3.6.14-0",
        "etcd:v3.7.1-arm64, etcd:v3.6.14-arm64",
        "etcd:v3.7, etcd:v3.6.14",
        "a:5000/etcd:latest, a:5000/etcd:3.6.14-default",
        "a:5000/etcd@sha256:0a, a:5000/etcd:3.6.14-default"
    })
    void another_version_keeps_the_form_of_the_tag(String current, String expected) {
        assertThat(ImageName.withVersion(current, "3.6.14", "%s-default")).isEqualTo(expected);
    }
}
