package dev.rappel.e2e.etcd.versions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Playbook34;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.LabLifecycle;
import dev.rappel.lab.LabSpec;
import dev.rappel.lab.RunningLab;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.LabCluster;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.lab.release.Release;
import dev.rappel.lab.release.ReleaseArch;
import dev.rappel.lab.release.ReleaseStore;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Plans the downgrade of a 3.5 member in each configuration style, and checks that a real 3.4
 * starts with the translated configuration. 3.4.23 is too old for 3.5 data, so it starts with an
 * empty data directory.
 */
@LabTest
@Tag("versions")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class Styles34IT {
    private static final String LAB = LabName.of("styles34");
    private static final ConfigStyle[] STYLES = Arrays.stream(ConfigStyle.values())
            .filter(style -> !style.isContainerized())
            .toArray(ConfigStyle[]::new);

    private final LabLifecycle labs = LabLifecycle.ofThisUser();
    private final List<LabCluster> clusters = new ArrayList<>();
    private RunningLab lab;
    private Path directory;
    private Release old;

    @BeforeAll
    void up() throws Exception {
        directory = Files.createTempDirectory(LAB);
        labs.down(LAB, ProgressListener.NO_OP);
        ReleaseStore store = ReleaseStore.ofThisUser();
        old = store.get(new EtcdVersion(3, 4, 23), ReleaseArch.current(), ProgressListener.NO_OP);
        Release next = store.get(new EtcdVersion(3, 5, 37), ReleaseArch.current(), ProgressListener.NO_OP);
        lab = labs.up(LabSpec.of(LAB, HostOptions.standard(), STYLES.length), ProgressListener.NO_OP);
        for (int i = 0; i < STYLES.length; i++) {
            clusters.add(LabCluster.start(
                    ClusterSpec.of(1, next.version())
                            .style(STYLES[i])
                            .tls(i % 2 == 0 ? TlsMode.off() : TlsMode.mutual(KeyFormat.SEC1))
                            .flag("experimental-compaction-sleep-interval", "20ms")
                            .flag("backend-bbolt-freelist-type", "array")
                            .flag("pre-vote", "false"),
                    List.of(host(i)),
                    next,
                    lab.hosts().directory().path().resolve(STYLES[i].word()),
                    ProgressListener.NO_OP));
        }
    }

    @AfterAll
    void down() throws Failure, InterruptedException {
        labs.down(LAB, ProgressListener.NO_OP);
    }

    private LabHost host(int i) {
        return lab.hosts().targets().get(i);
    }

    @Test
    void every_style_is_translated_and_a_real_3_4_starts_with_the_result() throws Exception {
        Path group = Files.writeString(directory.resolve("etcd.yml"), "etcd: {children: {hosts: }}\n");
        for (int i = 0; i < STYLES.length; i++) {
            LocalCommand.Result plan = rappel(
                    "plan",
                    Playbook34.SHIPPED.toString(),
                    "-i",
                    lab.inventory().toString(),
                    "-i",
                    group.toString(),
                    "-l",
                    host(i).name(),
                    "--no-save",
                    "-e",
                    "etcd_archive=" + old.archive(),
                    "-e",
                    "etcd_target=3.4.23",
                    "-e",
                    "etcd_any_patch=true",
                    "-e",
                    "etcd_waive_checks=version",
                    "-e",
                    "etcd_backups=" + directory);
            assertThat(plan.status()).as(STYLES[i].word()).isZero();
            assertThat(plan.out())
                    .as(STYLES[i].word())
                    .contains("etcd 3.4 does not support it; it pauses 10 ms")
                    .containsIgnoringCase(
                            STYLES[i] == ConfigStyle.FILE
                                    ? "next-cluster-version-compatible: true"
                                    : "ETCD_NEXT_CLUSTER_VERSION_COMPATIBLE=true")
                    .contains("1 restart, 0 blocked");
        }

        Path rewrite = Files.writeString(directory.resolve("rewrite.yml"), """
            - hosts: hosts
              become: true
              tasks:
                - etcd.config:
                    from: "3.5"
                    to: "3.4"
            """);
        LocalCommand.Result written =
                rappel("run", rewrite.toString(), "-y", "-i", lab.inventory().toString());
        assertThat(written.status()).as(written.out() + written.err()).isZero();
        for (int i = 0; i < STYLES.length; i++) {
            startsWith34(i);
        }
        LocalCommand.Result again = rappel(
                "plan", rewrite.toString(), "-i", lab.inventory().toString(), "--no-save", "--detailed-exitcode");
        assertThat(again.status()).as(again.out()).isZero();
    }

    /** Starts 3.4 with the translated configuration and an empty data directory. */
    private void startsWith34(int i) throws Exception {
        LabHost host = host(i);
        String binary = Stream.of("/usr/local/bin/etcd", "/usr/bin/etcd", "/opt/etcd/etcd")
                .filter(p -> isExecutable(host, p))
                .findFirst()
                .orElseThrow();
        host.exec("systemctl stop etcd; find /var/lib/etcd* -depth -name member -exec rm -rf {} +");
        host.put(old.etcd(), binary, "0755", "root:root");
        LocalCommand.Result start = host.exec("systemctl daemon-reload; systemctl start etcd");
        assertThat(start.ok())
                .as(STYLES[i].word()
                        + host.exec("journalctl -o cat -n 30 -u etcd").out())
                .isTrue();
        assertThat(clusters.get(i).settle(Duration.ofSeconds(30)).members().stream()
                        .map(m -> m.answer().orElseThrow().version().toString()))
                .as(STYLES[i].word())
                .containsExactly("3.4.23");
        assertThat(host.exec("cat /proc/$(pidof etcd)/environ /proc/$(pidof etcd)/cmdline")
                        .out())
                .as(STYLES[i].word())
                .doesNotContain("compaction-sleep", "COMPACTION_SLEEP");
    }

    private static boolean isExecutable(LabHost host, String path) {
        try {
            return host.exec("test -x \"$1\"", path).ok();
        } catch (Failure e) {
            throw new AssertionError(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    private LocalCommand.Result rappel(String... arguments) throws Exception {
        return new Command(directory).run(List.of(arguments));
    }
}
