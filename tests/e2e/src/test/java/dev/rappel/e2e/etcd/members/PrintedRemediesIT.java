package dev.rappel.e2e.etcd.members;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.Playbook34;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.e2e.etcd.advice.AdviceFollower;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The remedies that the playbooks print for a full database and an unfinished downgrade work. */
@LabTest
@Tag("maintenance")
@Tag("slow")
@SharedLab.Size(4)
final class PrintedRemediesIT {
    private static final Path DEFRAG = Command.PLAYBOOKS.resolve("etcd-defrag.yml");
    private static final Path CHANGE_VERSION = Command.PLAYBOOKS.resolve("etcd-change-version.yml");
    private static final int QUOTA = 8_000_000;

    /**
     * Overwrites one key a few times; prints the size of the database, or "full". Small values keep
     * the members' files, whose growth depends on the timing of their commits, close in size.
     */
    private static final String FILL = """
        export PATH=/usr/local/bin:$PATH ETCDCTL_ENDPOINTS=$1
        head -c 100000 /dev/zero | tr '\\0' x > /tmp/value
        for i in 1 2 3 4; do
          etcdctl put filler < /tmp/value >/dev/null || { echo full; exit; }
        done
        etcdctl endpoint status -w fields | sed -n 's/^"DBSize" : //p'
        """;

    private static final Pattern PROMOTE = Pattern.compile("etcdctl\\s+member\\s+promote\\s+([0-9a-f]+)");

    private static TestSite site;

    @BeforeAll
    static void up(TestSite shared) {
        site = shared;
    }

    private static ClusterSpec withQuota(int members) throws Exception {
        return ClusterSpec.of(members, TestSite.NEW).flag("quota-backend-bytes", Integer.toString(QUOTA));
    }

    private static String succeeds(TestRoll roll, Path playbook, String... arguments) throws Exception {
        LocalCommand.Result run = roll.rappel("run", playbook, arguments);
        assertThat(run.status()).as(run.out() + run.err()).isZero();
        return run.out();
    }

    private static void fill(TestRoll roll, int bytes) throws Exception {
        String url = roll.cluster().members().getFirst().clientUrl();
        String size = "0";
        while (!size.equals("full") && Long.parseLong(size) < bytes) {
            size = roll.host("etcd1").exec(FILL, url).out().strip();
        }
    }

    @Test
    void history_is_compacted_before_it_reaches_the_quota() throws Exception {
        TestRoll roll = site.cluster(withQuota(3));
        fill(roll, QUOTA * 72 / 100);
        assertThat(succeeds(roll, DEFRAG, "-y")).contains("etcd_compact=true");
        assertThat(succeeds(roll, DEFRAG, "-y", "-e", "etcd_compact=true")).contains("were old revisions");
        assertThat(succeeds(roll, DEFRAG, "-y")).doesNotContain("% of its quota");
    }

    @Test
    void a_full_learner_fails_the_run_and_is_defragmented_once_promoted() throws Exception {
        TestRoll roll = site.cluster(withQuota(3).withLearner());
        fill(roll, 2 * QUOTA);
        LocalCommand.Result failed = roll.rappel("run", DEFRAG, "-y");
        String output = failed.out() + failed.err();
        assertThat(failed.status()).as(output).isNotZero();
        Matcher promote = PROMOTE.matcher(output);
        assertThat(promote.find()).as(output).isTrue();
        LocalCommand.Result promoted = roll.cluster().etcdctl("member", "promote", promote.group(1));
        assertThat(promoted.ok()).as(promoted.err()).isTrue();

        var _ = succeeds(roll, DEFRAG, "-y");
        assertThat(succeeds(roll, DEFRAG, "-y")).doesNotContain("% of its quota");
        assertThat(roll.cluster().etcdctl("put", "a", "b").ok()).isTrue();
    }

    @Test
    void a_partial_downgrade_is_cancelled_before_upgrading_to_a_newer_patch() throws Exception {
        EtcdVersion newer = TestSite.OLD;
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.EARLY_37));
        Path releases = Files.createDirectory(roll.directory().resolve("releases"));
        for (EtcdVersion version : List.of(TestSite.NEW, newer)) {
            Path archive = site.release(version).archive();
            Files.createSymbolicLink(releases.resolve(archive.getFileName()), archive);
        }
        String archives = "etcd_archives=" + releases;
        roll.killAt("\"act_ended\".*Restart the member", CHANGE_VERSION, "-e", archives, "-e", "etcd_target=3.6");
        assertThat(roll.versions().values()).contains(TestSite.EARLY_37.toString(), TestSite.NEW.toString());

        assertThat(succeeds(roll, CHANGE_VERSION, "-y", "-e", archives, "-e", "etcd_target=3.7"))
                .contains("Cancel the downgrade");
        roll.assertAllOn(newer.toString());
    }

    @Test
    void v2_keys_block_a_ladder_to_3_6_before_its_first_step() throws Exception {
        TestRoll roll = site.cluster(
                ClusterSpec.of(3, Playbook34.TOO_OLD).flag("enable-v2", "true").flag("snapshot-count", "10"));
        Path releases = Files.createDirectory(roll.directory().resolve("releases"));
        for (EtcdVersion version : List.of(new EtcdVersion(3, 5, 37), TestSite.NEW)) {
            Path archive = site.release(version).archive();
            Files.createSymbolicLink(releases.resolve(archive.getFileName()), archive);
        }
        String writeKeys = "for i in $(seq 20); do ETCDCTL_API=2 etcdctl --endpoints \"$1\" set /k$i v || exit; done";
        assertThat(roll.host("etcd1")
                        .exec(writeKeys, roll.cluster().members().getFirst().clientUrl())
                        .ok())
                .isTrue();

        LocalCommand.Result plan =
                roll.rappel("plan", CHANGE_VERSION, "-e", "etcd_archives=" + releases, "-e", "etcd_target=3.6");

        assertThat(plan.status()).as(plan.out() + plan.err()).isEqualTo(REFUSED);
        assertThat((plan.out() + plan.err()).replaceAll("\\s+", " ")).contains("data contains v2 keys");
    }

    @Test
    void clean_up_keeps_a_binary_that_is_named_like_a_backup_and_in_use() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        String link = "cd /usr/local/bin && cp etcd etcd.3.5.37 && mv etcd etcd.$1 && ln -s etcd.$1 etcd";
        assertThat(roll.host("etcd1").exec(link, TestSite.NEW.toString()).ok()).isTrue();

        succeeds(roll, Command.PLAYBOOKS.resolve("etcd-clean-up.yml"), "-y");

        assertThat(roll.host("etcd1")
                        .exec("cd /usr/local/bin && ls etcd.*")
                        .out()
                        .lines())
                .containsExactly("etcd." + TestSite.NEW);
        assertThat(roll.host("etcd1").exec("systemctl restart etcd").ok()).isTrue();
    }

    @Test
    void an_auto_tls_certificate_is_generated_again_under_the_guard() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(1, TestSite.NEW));
        Operator.exec(roll, "etcd1", """
                mkdir -p /etc/systemd/system/etcd.service.d
                printf '[Service]\\nExecStart=\\nExecStart=/usr/local/bin/etcd --data-dir=/var/lib/etcd --auto-tls --listen-client-urls=%s --advertise-client-urls=%s\\n' \\
                  https://127.0.0.1:2379 https://127.0.0.1:2379 > /etc/systemd/system/etcd.service.d/auto.conf
                systemctl daemon-reload; systemctl restart etcd""");
        String certificate = "cat /var/lib/etcd/fixtures/client/cert.pem";
        String before = Operator.exec(roll, "etcd1", certificate);
        String command = Operator.remedy(
                        Operator.run(
                                roll,
                                0,
                                Command.PLAYBOOKS.resolve("etcd-health.yml"),
                                "-e",
                                "etcd_certificate_warning=400d"),
                        "rappel exec [^']*'[^']*'")
                .group();

        LocalCommand.Result result = new Command(roll.directory())
                .run(AdviceFollower.arguments(command.replace("HOSTS", "etcd1")
                        .replace("INVENTORY", roll.inventory().toString())));

        assertThat(result.status()).as(result.out() + result.err()).isZero();
        assertThat(result.out()).contains("guard for etcd");
        assertThat(Operator.exec(roll, "etcd1", certificate)).isNotEqualTo(before);
    }
}
