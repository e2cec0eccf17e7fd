package dev.rappel.modules.kubelet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verdicts are those that {@link KubeletOracleIT} has from a kubelet. */
final class ManifestDirectoryTest {

    private static final String POD =
            GeneratedManifests.CONTENTS.firstEntry().getValue().replace("NAME", "etcd");

    @Test
    void the_kubelet_accepts_only_these_forms() {
        assertThat(GeneratedManifests.CONTENTS.entrySet().stream()
                        .filter(form -> PodDefinition.of(form.getValue().replace("NAME", "etcd"))
                                instanceof PodDefinition.Valid)
                        .map(Map.Entry::getKey))
                .containsExactly(
                        "plain",
                        "json",
                        "crlf",
                        "bom",
                        "document marker",
                        "second document",
                        "duplicate key",
                        "unknown field",
                        "misspelled optional field",
                        "other namespace",
                        "quoted number",
                        "base 60",
                        "continued flag",
                        "alias",
                        "quantities");
    }

    @ParameterizedTest
    @CsvSource({
        "etcd.yaml.bak, etcd.yaml.bak",
        "etcd.yml, etcd.yml",
        "backup.yaml, etcd.yaml",
        "Z.yaml, etcd.yaml",
        ".etcd.yaml.bak, etcd.yaml"
    })
    void the_last_name_wins(String copy, String winner) {
        assertThat(GeneratedManifests.read(Map.of("etcd.yaml", POD, copy, POD)).running())
                .containsOnlyKeys(winner);
    }

    @Test
    void a_broken_copy_overrides_nothing_and_a_broken_manifest_leaves_the_pod_to_its_copy() {
        assertThat(GeneratedManifests.read(Map.of("etcd.yaml", POD, "etcd.yaml~", "a: ["))
                        .running())
                .containsOnlyKeys("etcd.yaml");

        ManifestDirectory directory =
                GeneratedManifests.read(Map.of("etcd.yaml", POD + "- secret", "backup.yaml", POD));
        assertThat(directory.running()).containsOnlyKeys("backup.yaml");
        assertThat(directory.outcome("etcd.yaml"))
                .isEqualTo(new ManifestDirectory.Skipped("it is not valid YAML (line 22)"));
    }

    @Test
    void a_static_pod_cannot_use_a_secret() {
        assertThat(PodDefinition.of(POD.replace("value: b", "valueFrom: {secretKeyRef: {name: s, key: k}}")))
                .isInstanceOf(PodDefinition.Invalid.class);
    }
}
