package dev.rappel.modules.etcd.format.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class PodHostPathTest {
    private static final ParsedPodManifest MANIFEST = ParsedPodManifest.of("etcd.yaml", """
        spec:
          containers:
          - command:
            - etcd
            volumeMounts:
            - {name: data, mountPath: /var/lib/etcd/}
            - {name: fast, mountPath: /var/lib/etcd/wal, subPath: etcd}
            - {name: scratch, mountPath: /scratch}
          volumes:
          - {name: data, hostPath: {path: /var/lib/etcd-from-backup}}
          - {name: fast, hostPath: {path: /nvme/}}
          - {name: scratch, emptyDir: {}}
        """);

    @Test
    void a_path_is_mapped_through_the_innermost_volume() {
        assertThat(MANIFEST.hostPath("/var/lib/etcd")).hasValue("/var/lib/etcd-from-backup");
        assertThat(MANIFEST.hostPath("/var/lib/etcd/wal/0")).hasValue("/nvme/etcd/0");
    }

    @Test
    void other_paths_are_not_on_the_host() {
        assertThat(MANIFEST.hostPath("/scratch/etcd")).isEmpty();
        assertThat(MANIFEST.hostPath("/var/lib/etcd2")).isEmpty();
    }
}
