package dev.rappel.e2e.etcd.maintenance;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static dev.rappel.testkit.ExitCodes.UNREACHABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.e2e.etcd.restore.RecoveryIT;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.host.HostFault;
import dev.rappel.lab.host.HostFaults;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.lab.release.Release;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code etcd-health.yml} reports real clusters, and the playbooks that it names fix what it warns about. */
@LabTest
@Tag("maintenance")
@Tag("slow")
final class HealthIT {
    private static final Path HEALTH = Command.PLAYBOOKS.resolve("etcd-health.yml");

    private static TestSite site;

    @BeforeAll
    static void up() throws Exception {
        site = TestSite.up(LabName.of("health"), 4, HostOptions.standard());
    }

    @AfterAll
    static void down() throws Exception {
        site.down();
    }

    private static String run(TestRoll roll, int status, Path playbook, String... arguments) throws Exception {
        LocalCommand.Result run = roll.rappel("run", playbook, arguments);
        assertThat(run.status()).as(run.out() + run.err()).isEqualTo(status);
        return run.out() + run.err();
    }

    private static JsonNode result(TestRoll roll, int status, String... arguments) throws Exception {
        String[] all = Stream.concat(Stream.of("--json"), Stream.of(arguments)).toArray(String[]::new);
        String event = run(roll, status, HEALTH, all)
                .lines()
                .filter(line -> line.contains("\"healthy_members\""))
                .findFirst()
                .orElseThrow();
        return JsonMapper.shared().readTree(event).path("result");
    }

    /** Runs the first playbook that the only warning names, with its options. */
    private static void fix(TestRoll roll, String kind, Path directory) throws Exception {
        runRemedy(roll, kind, directory);
        assertThat(result(roll, 0).path("warnings")).isEmpty();
    }

    private static String runRemedy(TestRoll roll, String kind, Path directory, String... options) throws Exception {
        JsonNode warnings = result(roll, 0, options).path("warnings");
        assertThat(warnings.findValuesAsString("kind")).containsOnly(kind);
        Matcher command = Pattern.compile("(etcd-[\\w.-]+\\.yml)((?: -e [\\w=.]+)*)")
                .matcher(warnings.path(0).path("remedy").asString(""));
        assertThat(command.find()).isTrue();
        String[] arguments = Stream.of(("-y" + command.group(2)).split(" ", -1))
                .map(argument -> argument.replace("DIR", directory.toString()))
                .toArray(String[]::new);
        return run(roll, 0, Command.PLAYBOOKS.resolve(command.group(1)), arguments);
    }

    @Test
    void members_outside_the_play_are_reported_with_tls_and_authentication() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, new EtcdVersion(3, 5, 37))
                .tls(TlsMode.mutual(KeyFormat.PKCS8))
                .withLearner());
        for (String command :
                List.of("user add root --new-user-password=s3cret-pw", "user grant-role root root", "auth enable")) {
            assertThat(roll.cluster().etcdctl(command.split(" ", -1)).ok()).isTrue();
        }
        String user = "etcd_auth_user=root";
        String password = "etcd_auth_password=s3cret-pw";

        JsonNode members =
                result(roll, 0, "-l", "etcd2", "-e", user, "-e", password).path("members");
        assertThat(members.findValuesAsString("role"))
                .containsExactlyInAnyOrder("leader", "follower", "follower", "learner");
        assertThat(members.findValues("fsync_p99_ms")).hasSize(4).allMatch(JsonNode::isNumber);
        assertThat(members.findValues("certificate_expiry"))
                .filteredOn(JsonNode::isString)
                .hasSize(1);

        roll.host("etcd1").exec("systemctl stop etcd");
        JsonNode degraded = result(roll, REFUSED, "-e", user, "-e", password);
        assertThat(degraded.path("state").asString("")).isEqualTo("degraded");
        assertThat(result(roll, REFUSED, "-e", user, "-e", "etcd_auth_password=wrong-pw")
                        .path("state")
                        .asString(""))
                .isEqualTo("unknown");
        assertThat(degraded.path("members").findValuesAsString("state"))
                .containsExactly("stopped", "healthy", "healthy", "healthy");

        for (String host : roll.hosts()) {
            roll.host(host).exec("systemctl stop etcd");
        }
        assertThat(run(roll, REFUSED, HEALTH)).containsOnlyOnce("MEMBER").containsOnlyOnce("has no process");
        assertThat(result(roll, REFUSED).path("state").asString("")).isEqualTo("no_quorum");
    }

    @Test
    void the_named_playbooks_fix_the_warnings() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.OLD));
        roll.host("etcd2").exec("touch /etc/systemd/system/etcd.service && systemctl daemon-reload");
        fix(roll, "restart_pending", roll.directory());

        assertThat(roll.cluster().etcdctl("downgrade", "enable", "3.6.0").ok()).isTrue();
        fix(roll, "downgrade", roll.directory());
    }

    @Test
    void a_nearly_full_database_is_fixed_by_the_named_playbook() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW).flag("quota-backend-bytes", "24000000"));
        Operator.exec(
                roll, "etcd1", """
            export ETCDCTL_ENDPOINTS=%s
            head -c 200000 /dev/zero | tr '\\0' x > /tmp/value
            until [ "$(etcdctl endpoint status -w fields | sed -n 's/^"DBSize" : //p')" -gt 17500000 ]; do
              etcdctl put filler < /tmp/value
              sleep 0.1
            done
            """.formatted(roll.cluster().members().getFirst().clientUrl()));

        fix(roll, "quota", roll.directory());
    }

    @Test
    void a_member_whose_disk_is_nearly_full_is_reported_and_does_not_become_the_leader() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        roll.host("etcd1").exec("""
            systemctl stop etcd && cp -a /var/lib/etcd /var/lib/etcd.disk &&
            mount -t tmpfs -o size=160m,mode=700 disk /var/lib/etcd &&
            cp -a /var/lib/etcd.disk/. /var/lib/etcd && rm -r /var/lib/etcd.disk && systemctl start etcd
            """);
        try {
            Path metrics = roll.directory().resolve("etcd.prom");
            JsonNode warnings = result(roll, 0, "--metrics", metrics.toString()).path("warnings");
            assertThat(warnings.findValuesAsString("kind")).containsExactly("disk_full");
            assertThat(warnings.path(0).path("members").toString()).isEqualTo("[\"etcd1\"]");
            assertThat(metrics).content().contains("rappel_etcd_warnings{kind=\"disk_full\",textfile=\"etcd\"} 1");

            Path stepDown = roll.directory().resolve("step-down.yml");
            for (int transfer = 0; transfer < 2; transfer++) {
                String leader = result(roll, 0).path("leader").asString("");
                Files.writeString(
                        stepDown,
                        "- {hosts: etcd, become: true, tasks: [{etcd.leader: {}, when: 'inventory_hostname == \"%s\"'}]}"
                                .formatted(leader));
                assertThat(run(roll, 0, stepDown, "-y")).containsPattern("leadership " + leader + " \\S+ etcd[23]");
            }
        } finally {
            roll.host("etcd1").exec("systemctl stop etcd; umount /var/lib/etcd");
        }
    }

    @Test
    void expiring_certificates_are_replaced_by_the_named_playbook() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW).tls(TlsMode.mutual(KeyFormat.PKCS8)));
        Path files = roll.directory().resolve("certificates");
        RecoveryIT.issue(roll.cluster().pki().orElseThrow(), roll.cluster().members(), files);

        runRemedy(roll, "certificate", files, "-e", "etcd_certificate_warning=4000d");

        assertThat(Operator.exec(roll, "etcd2", "cat /etc/etcd/pki/peer.pem"))
                .isEqualTo(Files.readString(files.resolve("etcd2/peer.pem")).strip());
    }

    @Test
    void a_slow_disk_gets_a_higher_priority_from_the_named_playbook() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(1, TestSite.NEW));
        HostFault disk = new HostFault.SlowDisk(150_000);
        HostFaults.inject(roll.host("etcd1"), disk);
        try (LoadClient clients = LoadClient.start(roll.load("slow/").threads(1, 0))) {
            while (clients.snapshot().writes() < 1100) {
                TimeUnit.SECONDS.sleep(1);
            }
        } finally {
            HostFaults.undo(roll.host("etcd1"), disk);
        }

        runRemedy(roll, "slow_disk", roll.directory());

        assertThat(Operator.exec(roll, "etcd1", "systemctl show -P IOWeight etcd"))
                .isEqualTo("1000");
    }

    @Test
    void the_member_of_an_unreachable_host_is_still_reported() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        HostFault noSsh = new HostFault.BreakSshd(HostFault.Sshd.STOPPED);
        HostFaults.inject(roll.host("etcd2"), noSsh);
        try {
            assertThat(run(roll, UNREACHABLE, HEALTH)).containsPattern("etcd2 +3.6.18 +(leader|follower)");
        } finally {
            HostFaults.undo(roll.host("etcd2"), noSsh);
        }
    }

    @Test
    void the_member_list_is_reported_without_a_quorum_and_with_duplicate_names() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        editUnit(roll, "etcd2", "s/(--name[= ])etcd2/\\1etcd1/");
        Operator.exec(roll, "etcd2", "systemctl restart etcd");
        JsonNode warning = result(roll, 0).path("warnings").path(0);
        assertThat(warning.path("kind").asString("")).isEqualTo("duplicate_name");
        assertThat(warning.path("members"))
                .extracting(each -> each.asString(""))
                .containsExactly("etcd1", "etcd2");

        for (String host : roll.hosts()) {
            Operator.exec(roll, host, "systemctl kill -s KILL etcd; systemctl stop etcd");
        }
        assertThat(run(roll, REFUSED, HEALTH, "-l", "etcd3")).contains(": 3 members");

        for (String host : roll.hosts()) {
            editUnit(roll, host, "s#(--listen-peer-urls[= ])[^ ]*#\\1http://0.0.0.0:2390#");
            Operator.exec(roll, host, "systemctl start --no-block etcd");
        }
        String moved = Operator.run(roll, REFUSED, HEALTH);
        for (String host : roll.hosts()) {
            assertThat(moved)
                    .containsPattern(host + ": it runs, but its peers cannot connect to its URL in the member list,"
                            + " \\S+:2380: connection refused \\(it listens at http://0.0.0.0:2390\\)");
        }

        for (String host : roll.hosts()) {
            editUnit(roll, host, "s/:2390/:2380/");
            Operator.exec(roll, host, "systemctl kill -s KILL etcd; systemctl restart --no-block etcd");
        }
        String _ = roll.leader();
        editUnit(roll, "etcd2", "s/(--name[= ])etcd1/\\1etcd2/");
        Operator.run(roll, 0, Command.PLAYBOOKS.resolve("etcd-rolling-restart.yml"));
        assertThat(result(roll, 0).path("warnings")).isEmpty();
    }

    private static void editUnit(TestRoll roll, String host, String sed) throws Exception {
        Operator.exec(roll, host, "sed -i -E '" + sed + "' /etc/systemd/system/etcd.service; systemctl daemon-reload");
    }

    @Test
    void mixed_versions_are_fixed_by_the_named_playbook() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, new EtcdVersion(3, 6, 17)));
        Release newer = site.release(TestSite.NEW);
        roll.host("etcd1").put(newer.etcd(), "/usr/local/bin/etcd", "0755", "root:root");
        roll.host("etcd1").exec("systemctl restart etcd");
        Path releases = Files.createDirectory(roll.directory().resolve("releases"));
        Files.createSymbolicLink(releases.resolve(newer.archive().getFileName()), newer.archive());
        fix(roll, "mixed_versions", releases);
        roll.assertAllOn("3.6.18");
    }
}
