package dev.rappel.modules.etcd.change.binary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.change.TestMember;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import org.junit.jupiter.api.Test;

/** What a way back to 3.7 starts. */
final class RollbackVersionTest {
    private static final MinorVersion V37 = new MinorVersion(3, 7);

    private static String next(String installed, String kept, String release, String... more) {
        String[] lines = new String[more.length + 1];
        lines[0] = "binary etcd 00 " + installed + " " + kept + " /bin/etcd";
        System.arraycopy(more, 0, lines, 1, more.length);
        return RollbackVersion.of(TestMember.of(lines), V37, VersionNumber.parse(release))
                .map(VersionNumber::written)
                .orElse("");
    }

    @Test
    void it_is_the_newest_that_was_kept_whatever_release_is_given() {
        assertThat(next("3.6.17", "3.7.4,3.7.5,3.6.14", "3.7.6")).isEqualTo("3.7.5");
        assertThat(next("3.6.17", "-", "3.7.6")).isEqualTo("3.7.6");
        assertThat(next("3.6.17", "-", "")).isEmpty();
    }

    @Test
    void one_that_may_end_on_the_log_gives_way_to_a_release_that_does_not() {
        assertThat(next("3.6.17", "3.7.1", "3.7.4")).isEqualTo("3.7.4");
        assertThat(next("3.6.17", "3.7.1", "3.7.3")).isEqualTo("3.7.1");
        assertThat(next("3.6.17", "3.7.1", "3.6.17")).isEqualTo("3.7.1");
        assertThat(next("3.7.1", "-", "3.7.4")).as("it was put there and ended").isEqualTo("3.7.4");
        assertThat(next("3.7.1", "-", "3.7.4", "pid 7", "exe_version 3.7.1")).isEqualTo("3.7.1");
    }
}
