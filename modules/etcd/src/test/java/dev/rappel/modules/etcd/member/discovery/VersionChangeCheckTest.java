package dev.rappel.modules.etcd.member.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.change.TestMember;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.List;
import org.junit.jupiter.api.Test;

final class VersionChangeCheckTest {
    private static List<String> spaceHelp(String installed, String staged, int freeMib) {
        return spaceHelp("3.6.14", installed, staged, freeMib);
    }

    private static List<String> spaceHelp(String release, String installed, String staged, int freeMib) {
        Member member = TestMember.of(
                TestMember.unit("[Service]\nExecStart=/usr/bin/etcd\n"),
                "binary etcd 00 " + installed + " - /usr/bin/etcd",
                "staged " + staged + " etcd 11",
                "binary_space " + (freeMib << 10) + " /usr/bin");
        return VersionChangeCheck.of(
                        member,
                        new MinorVersion(3, 7),
                        new MinorVersion(3, 6),
                        VersionNumber.parse(release).orElseThrow(),
                        1)
                .stream()
                .map(HostProblem::help)
                .filter(help -> help.endsWith("MiB"))
                .toList();
    }

    @Test
    void a_staged_release_still_needs_the_space_to_install_it() {
        assertThat(spaceHelp("3.7.1", "3.6.14", 50)).containsExactly("free 100 MiB");
        assertThat(spaceHelp("3.7.1", "3.6.14", 150)).isEmpty();
        assertThat(spaceHelp("3.6.14", "3.6.14", 50)).isEmpty();
    }

    @Test
    void another_patch_release_saves_no_space() {
        assertThat(spaceHelp("3.7.1", "3.6.10", 150)).containsExactly("free 250 MiB");
        assertThat(spaceHelp("3.6.10", "3.6.10", 150)).containsExactly("free 250 MiB");
    }

    @Test
    void any_patch_release_counts_if_only_the_minor_version_is_known() {
        assertThat(spaceHelp("3.6", "3.6.14", "3.6.14", 50)).isEmpty();
        assertThat(spaceHelp("3.6", "3.7.1", "3.7.1", 150)).containsExactly("free 250 MiB");
    }
}
