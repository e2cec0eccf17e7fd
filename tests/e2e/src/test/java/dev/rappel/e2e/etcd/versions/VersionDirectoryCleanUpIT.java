package dev.rappel.e2e.etcd.versions;

import static dev.rappel.e2e.etcd.Operator.exec;
import static dev.rappel.e2e.etcd.Operator.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code etcd-clean-up.yml} on hosts whose binaries are behind a symlink to one of several version directories. */
@LabTest
@Tag("maintenance")
@Tag("slow")
final class VersionDirectoryCleanUpIT {
    private static final Path CLEAN_UP = Command.PLAYBOOKS.resolve("etcd-clean-up.yml");

    private static final String LAYOUT = """
        mkdir -p /opt/etcd/v3.7.5/Documentation && cd /opt/etcd && ln -s v3.7.5 current
        echo notes > v3.7.5/Documentation/README
        for binary in etcd etcdctl etcdutl; do
          mv /usr/local/bin/$binary v3.7.5/ && ln -s /opt/etcd/current/$binary /usr/local/bin/$binary
        done
        """;

    /** Installs an {@code rm} that dies in the version directory after it has deleted the hidden files. */
    private static final String INTERRUPTED_RM = """
        cat > /usr/local/sbin/rm <<'X'
        #!/bin/sh
        for path do
          case $path in /opt/etcd/v3.6.18*) [ -d "$path" ] && find "$path" -type f -name '.*' -delete && exit 137 ;; esac
        done
        exec /bin/rm "$@"
        X
        chmod 755 /usr/local/sbin/rm
        """;

    private static TestSite site;

    @BeforeAll
    static void up() throws Exception {
        site = TestSite.up(LabName.of("directories"), 3, HostOptions.standard());
    }

    @AfterAll
    static void down() throws Exception {
        site.down();
    }

    @Test
    void only_an_unused_and_unedited_directory_that_rappel_created_is_removed() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.OLD));
        for (String host : roll.hosts()) {
            exec(roll, host, LAYOUT);
        }
        exec(roll, "etcd1", "etcdctl put kept yes");
        run(roll, 0, Command.PLAYBOOKS.resolve(TestRoll.DOWN));

        // Rappel's directory is in use, and the unused one is the operator's.
        run(roll, 0, CLEAN_UP, "-l", "etcd2");
        assertThat(directories(roll, "etcd2")).containsExactly("current", "v3.6.18", "v3.7.5");

        String archive = "etcd_old_archive=" + site.release(TestSite.OLD).archive();
        run(roll, 0, Command.PLAYBOOKS.resolve(TestRoll.CANCEL), "-e", archive);
        Map<String, String> processes = roll.processes();
        exec(roll, "etcd1", "cd /opt/etcd && cp -a v3.6.18 copy && rm -r copy/Documentation && mkdir v3.5.0");
        exec(roll, "etcd2", "echo edited >> /opt/etcd/v3.6.18/Documentation/README");

        exec(roll, "etcd1", INTERRUPTED_RM);
        assertThat(roll.rappel("run", CLEAN_UP, "-y", "-l", "etcd1").ok()).isFalse();
        exec(roll, "etcd1", "/bin/rm /usr/local/sbin/rm");
        run(roll, 0, CLEAN_UP, "-l", "etcd1");
        assertThat(directories(roll, "etcd1")).containsExactly("copy", "current", "v3.5.0", "v3.7.5");
        assertThat(directories(roll, "etcd3")).containsExactly("current", "v3.6.18", "v3.7.5");
        assertThat(roll.rappel("plan", CLEAN_UP, "-l", "etcd1", "--detailed-exitcode")
                        .status())
                .isZero();

        roll.killAt("\"act_started\".*\"etcd3\".*\"/opt/etcd/v3.6.18\"", CLEAN_UP);
        run(roll, 0, CLEAN_UP);
        run(roll, 0, CLEAN_UP);
        assertThat(directories(roll, "etcd1")).containsExactly("copy", "current", "v3.5.0", "v3.7.5");
        assertThat(directories(roll, "etcd2")).containsExactly("current", "v3.6.18", "v3.7.5");
        assertThat(directories(roll, "etcd3")).containsExactly("current", "v3.7.5");
        assertThat(roll.processes()).isEqualTo(processes);

        for (String host : roll.hosts()) {
            assertThat(exec(roll, host, "ls /opt/etcd/current/").lines())
                    .contains("Documentation", "etcd", "etcdctl", "etcdutl");
            exec(roll, host, "systemctl restart etcd");
        }
        roll.assertAllOn(TestSite.OLD.toString());
        assertThat(roll.keys("kept")).isOne();
    }

    private static List<String> directories(TestRoll roll, String host) throws Exception {
        return exec(roll, host, "ls -A /opt/etcd").lines().toList();
    }
}
