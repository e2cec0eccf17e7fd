package dev.rappel.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class TwinBlockersTest {
    private static final CapturedMember A = TestManifests.member("a", "198.51.100.1");
    private static final CapturedMember B = TestManifests.member("b", "198.51.100.2");
    private static final Manifest MANIFEST = TestManifests.manifest(A, B);

    @Test
    void an_ordinary_cluster_has_none() {
        assertThat(TwinBlockers.of(MANIFEST)).isEmpty();
        assertThat(TwinBlockers.of(MANIFEST, machine(Map.of()))).isEmpty();
    }

    @Test
    void a_cause_on_several_hosts_is_named_once() {
        assertThat(TwinBlockers.of(MANIFEST, machine(Map.of("architecture", "aarch64"))))
                .containsExactly("a, b: the architecture is x86_64, but this machine's is aarch64");
    }

    @Test
    void all_shortcomings_of_the_machine_are_named() {
        String binary = "error:" + MachineProbe.id(A, A.files().getFirst());
        assertThat(TwinBlockers.of(
                        MANIFEST, machine(Map.of("disk", "5", "memory", "5", binary, "GLIBC_2.99 not found"))))
                .satisfiesExactly(
                        line -> assertThat(line).contains("/usr/bin/etcd", "GLIBC_2.99"),
                        line -> assertThat(line).startsWith("too little disk"),
                        line -> assertThat(line).startsWith("too little memory"));
    }

    @Test
    void a_machine_that_reports_nothing_is_refused() {
        assertThat(TwinBlockers.of(MANIFEST, new MachineProbe(Map.of())))
                .anyMatch(line -> line.contains("nftables"))
                .anyMatch(line -> line.contains("vxlan"));
    }

    @Test
    void a_static_pod_is_refused() {
        CapturedMember pod = TestManifests.with(A, TestManifests.service(Optional.empty()), A.files());
        assertThat(TwinBlockers.of(TestManifests.manifest(pod, B)))
                .singleElement()
                .asString()
                .contains("static pod");
    }

    @Test
    void the_binary_is_found_through_links_to_files_and_directories() {
        CapturedMember linked = TestManifests.with(
                A,
                A.service(),
                List.of(
                        CapturedFile.symlink(TestManifests.BINARY, "../../opt/current/etcd"),
                        CapturedFile.symlink("/opt/current", "v1"),
                        TestManifests.executable("/opt/v1/etcd", TestManifests.ANY_BLOB)));
        assertThat(TwinBlockers.of(TestManifests.manifest(linked))).isEmpty();
    }

    @Test
    void a_link_loop_and_a_reserved_path_are_refused() {
        CapturedMember odd = TestManifests.with(
                A,
                A.service(),
                List.of(
                        CapturedFile.symlink(TestManifests.BINARY, "etcd"),
                        TestManifests.executable("/proc/x", TestManifests.ANY_BLOB)));
        assertThat(TwinBlockers.of(TestManifests.manifest(odd)))
                .containsExactly(
                        "a: the binary /usr/bin/etcd is not in the bundle",
                        "a: /proc/x cannot be created on a lab host");
    }

    private static MachineProbe machine(Map<String, String> changes) {
        Map<String, String> facts = new HashMap<>(Map.of(
                "architecture",
                "x86_64",
                "disk",
                "100000000000",
                "memory",
                "8000000000",
                "vxlan",
                "yes",
                "nftables",
                "yes"));
        facts.putAll(changes);
        return new MachineProbe(facts);
    }
}
