package dev.rappel.e2e.etcd.setup;

import static dev.rappel.e2e.etcd.Operator.exec;
import static dev.rappel.e2e.etcd.Operator.run;
import static dev.rappel.e2e.etcd.setup.ClusterUrls.CREATE;
import static dev.rappel.e2e.etcd.setup.ClusterUrls.ISSUE;
import static dev.rappel.e2e.etcd.setup.ClusterUrls.RENEW;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.e2e.etcd.restore.RecoveryIT;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.host.HostFault;
import dev.rappel.lab.host.HostFaults;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Creates clusters on empty hosts, and never over or beside one. */
@LabTest
@Tag("maintenance")
@Tag("slow")
final class CreateIT {

    private static TestSite site;

    @BeforeAll
    static void up() throws Exception {
        site = TestSite.up(LabName.of("create"), 5, HostOptions.standard());
    }

    @AfterAll
    static void down() throws Exception {
        site.down();
    }

    private static TestRoll withCertificates(int members) throws Exception {
        TestRoll roll = site.emptyHosts(members);
        run(roll, 0, ISSUE);
        return roll;
    }

    private static Path shipped(String name) {
        return Command.PLAYBOOKS.resolve(name + ".yml");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void two_commands_give_a_cluster_with_mutual_tls(int members) throws Exception {
        TestRoll roll = withCertificates(members);
        ClusterUrls urls = new ClusterUrls(roll);
        assertThat(roll.rappel("plan", CREATE, "--out", "saved.json").status()).isZero();
        var created = roll.runSaved("saved.json");
        assertThat(created.status()).isZero();
        assertPrintedEtcdctlWorks(roll, created.out(), members);
        urls.assertIssuedFor(0);
        urls.assertPeersAt("https", 0);
        urls.assertClientsNeedCertificates();
        for (Path playbook : List.of(ISSUE, CREATE, shipped("etcd-rolling-restart"))) {
            assertThat(run(roll, 0, playbook)).as("%s afterwards", playbook).contains("No changes");
        }

        Path caKey = roll.directory().resolve("certificates-ca/ca-key.pem");
        for (Path key : List.of(caKey, urls.certificates().resolve("etcd1/peer-key.pem"))) {
            assertThat(Files.getPosixFilePermissions(key)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
            String secret = Files.readAllLines(key).get(2);
            try (Stream<Path> files = Files.walk(roll.directory().resolve("state"))) {
                assertThat(files.filter(Files::isRegularFile))
                        .isNotEmpty()
                        .allSatisfy(file -> assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
                                .doesNotContain("PRIVATE KEY", secret));
            }
        }
    }

    @Test
    void a_cluster_without_tls_is_planned_briefly_and_can_be_tried() throws Exception {
        TestRoll roll = site.emptyHosts(3);
        String output = run(roll, 0, CREATE, "-e", "etcd_tls=false");
        assertThat(output).containsOnlyOnce("[Service]");
        assertPrintedEtcdctlWorks(roll, output, 3);

        Path replace = shipped("etcd-replace-member");
        assertThat(roll.rappel("plan", replace).out()).contains("No membership change needed");
        assertThat(roll.withInventoryOf("etcd1", "etcd2", "etcd3", "etcd4")
                        .rappel("plan", replace)
                        .out())
                .contains("Add each new host")
                .doesNotContain("No membership change needed");
        assertThat(roll.rappel("plan", replace, "-e", "etcd_remove=etcd3").out())
                .contains("Remove the departing member")
                .doesNotContain("No membership change needed");
    }

    private static void assertPrintedEtcdctlWorks(TestRoll roll, String output, int members) throws Exception {
        String command = Operator.remedy(output, "(sudo )?/usr/local/bin/etcdctl( --\\S+)+ endpoint health")
                .group();
        assertThat(exec(roll, "etcd1", "env -i PATH=/usr/bin:/bin " + command + " 2>&1")
                        .lines())
                .filteredOn(line -> line.contains("is healthy"))
                .hasSize(members);
    }

    @Test
    void a_created_cluster_is_downgraded_tuned_renewed_repaired_restored_and_moved_without_variables()
            throws Exception {
        TestRoll roll = withCertificates(3);
        ClusterUrls urls = new ClusterUrls(roll);
        run(roll, 0, CREATE, "-e", "etcd_archive=" + site.release(TestSite.OLD).archive());
        urls.etcdctl("etcd1", "put k kept");
        run(roll, 0, Command.PLAYBOOKS.resolve(TestRoll.DOWN));
        roll.assertAllOn(TestSite.NEW.toString());
        run(roll, 0, shipped("etcd-tune"), "-e", "{etcd_options: {snapshot-count: 5000}}");
        renewWhileOneMemberIsDown(roll, urls);
        run(roll, 0, shipped("etcd-backup"), "-e", "etcd_backups=hourly");
        replaceWipedMember(roll, urls);
        restoreWipedCluster(roll, urls);
        moveMemberToNewHost(roll, urls);
    }

    private static void renewWhileOneMemberIsDown(TestRoll roll, ClusterUrls urls) throws Exception {
        String renewAll = "{etcd_certificate_warning: 800d, etcd_certificate_validity: 900d}";
        assertThat(run(roll, 0, ISSUE, "-e", renewAll)).contains("expires");
        exec(roll, "etcd3", "systemctl stop etcd");
        assertThat(run(roll, 0, RENEW, "-l", "etcd:!etcd3")).contains("not renewed: etcd3");
        exec(roll, "etcd3", "systemctl start etcd");
        run(roll, 0, RENEW);
        assertThat(exec(roll, "etcd2", "cat /etc/etcd/pki/peer.pem"))
                .isEqualTo(Files.readString(urls.certificates().resolve("etcd2/peer.pem"))
                        .strip());
    }

    private static void replaceWipedMember(TestRoll roll, ClusterUrls urls) throws Exception {
        exec(roll, "etcd3", RecoveryIT.DESTROY);
        assertThat(run(roll, REFUSED, CREATE)).contains("etcd-replace-member.yml");
        run(roll, 0, shipped("etcd-replace-member"), "-e", "etcd_remove=etcd3");
        run(roll, 0, shipped("etcd-replace-member"));
        urls.assertPeersAt("https", 0);
    }

    private static void restoreWipedCluster(TestRoll roll, ClusterUrls urls) throws Exception {
        for (String host : roll.hosts()) {
            exec(roll, host, "systemctl kill -s KILL etcd; systemctl stop etcd; rm -rf /var/lib/etcd/member");
        }
        for (String host : roll.hosts()) {
            exec(roll, host, "systemctl start --no-block etcd; sleep 2; systemctl stop etcd");
            assertThat(exec(roll, host, "find /var/lib/etcd -path '*/member/wal/*.wal'"))
                    .as("what a wiped member has bootstrapped")
                    .isEmpty();
        }
        assertThat(run(roll, REFUSED, CREATE)).contains("etcd-restore.yml");
        try (Stream<Path> files = Files.list(roll.directory().resolve("hourly"))) {
            Path snapshot = files.filter(file -> file.toString().endsWith(".db"))
                    .findFirst()
                    .orElseThrow();
            run(roll, 0, shipped("etcd-restore"), "-e", "etcd_snapshot=" + snapshot);
        }
        assertThat(urls.etcdctl("etcd3", "get k --print-value-only")).isEqualTo("kept");
    }

    private static void moveMemberToNewHost(TestRoll roll, ClusterUrls urls) throws Exception {
        TestRoll moved = roll.withInventoryOf("etcd1", "etcd2", "etcd3", "etcd4");
        run(moved, 0, ISSUE);
        assertThat(run(moved, REFUSED, CREATE)).contains("etcd-replace-member.yml");
        run(
                moved,
                0,
                shipped("etcd-replace-member"),
                "-e",
                "etcd_remove=etcd1",
                "-e",
                "etcd_certificates=certificates");
        assertThat(urls.listed("etcd4")).containsOnlyKeys("etcd2", "etcd3", "etcd4");
    }

    @Test
    void certificates_are_renewed_without_a_login() throws Exception {
        TestRoll roll = withCertificates(1);
        ClusterUrls urls = new ClusterUrls(roll);
        run(roll, 0, CREATE);
        for (String step : List.of("user add root:r", "user grant-role root root", "auth enable")) {
            urls.etcdctl("etcd1", step);
        }
        assertThat(run(roll, 0, ISSUE, "-e", "etcd_certificate_validity=9000d", "-e", "etcd_certificate_warning=800d"))
                .contains("expires with its CA");
        assertThat(run(roll, 0, RENEW)).contains("1 changed");
    }

    @Test
    void a_new_ca_is_created_only_on_request_and_no_key_is_overwritten() throws Exception {
        TestRoll roll = site.emptyHosts(3);
        String rotate = "etcd_rotate_ca=true";
        assertThat(run(roll, REFUSED, ISSUE, "-l", "etcd1")).contains("may be a second", "without -l");
        run(roll, 0, ISSUE);
        Path ca = roll.directory().resolve("certificates-ca/ca.pem");
        String first = Files.readString(ca);
        assertThat(run(roll, REFUSED, ISSUE, "-e", rotate)).contains("for a new CA, rename");

        Files.delete(ca.resolveSibling("ca-key.pem"));
        assertThat(run(roll, REFUSED, ISSUE)).contains("ca-key.pem does not exist", rotate);
        String retired = Operator.remedy(run(roll, 0, ISSUE, "-e", rotate), "certificates-ca\\.old-\\w+")
                .group();

        assertThat(roll.directory().resolve(retired).resolve("ca.pem")).hasContent(first);
        assertThat(Files.readString(ca)).isNotEqualTo(first);
    }

    @Test
    void only_peers_are_accepted_on_the_peer_port_also_after_a_move() throws Exception {
        TestRoll roll = withCertificates(3);
        ClusterUrls urls = new ClusterUrls(roll);
        assertThat(run(roll, 0, CREATE, "-e", "etcd_client_port=443")).contains("auto-compaction-retention");
        urls.assign(1, roll.hosts());
        run(roll, 0, ISSUE);
        run(roll, 0, RENEW);
        run(roll, 0, shipped("etcd-change-address"));

        for (String file : List.of("client.pem", "client-key.pem")) {
            site.host("etcd1").put(urls.certificates().resolve(file), "/srv/" + file, "600", "root");
        }
        String request =
                "curl -fsS --http1.1 --cacert /etc/etcd/pki/ca.pem --cert %1$s.pem --key %1$s-key.pem https://%2$s/version";
        String moved = urls.address("etcd2", 1);
        exec(roll, "etcd1", request.formatted("/srv/client", moved + ":443"));
        exec(roll, "etcd1", request.formatted("/etc/etcd/pki/peer", moved + ":2380"));
        exec(roll, "etcd1", "! " + request.formatted("/srv/client", moved + ":2380"));
    }

    @Test
    void two_runs_at_once_create_one_cluster_whose_data_no_undo_deletes() throws Exception {
        TestRoll roll = site.emptyHosts(3);
        ClusterUrls urls = new ClusterUrls(roll);
        FutureTask<LocalCommand.Result> first = roll.begin(CREATE, "-e", "etcd_tls=false");
        FutureTask<LocalCommand.Result> second = roll.begin(CREATE, "-e", "etcd_tls=false");
        if (first.get().status() * second.get().status() != 0) {
            // Each may have taken the lock of another host.
            run(roll, 0, CREATE, "-e", "etcd_tls=false");
        }
        urls.assertPeersAt("http", 0);
        String token = exec(roll, "etcd1", "cat /etc/etcd/bootstrap.env");
        assertThat(exec(roll, "etcd3", "cat /etc/etcd/bootstrap.env")).isEqualTo(token);

        Map<String, String> before = roll.processes();
        LocalCommand.Result undo = new Command(roll.directory()).run(List.of("undo", "-y"));
        assertThat(undo.status()).as(undo.out() + undo.err()).isEqualTo(10);
        assertThat(undo.out() + undo.err()).contains("Nothing to undo", "cannot be undone");
        assertThat(roll.processes()).isEqualTo(before);
        assertThat(urls.etcdctl("etcd1", "get probe --print-value-only")).isEqualTo("etcd3");
    }

    @Test
    void a_failed_creation_is_corrected_until_the_first_write() throws Exception {
        TestRoll roll = withCertificates(3);
        ClusterUrls urls = new ClusterUrls(roll);
        var failed = roll.rappel(
                "run",
                CREATE,
                "-y",
                "-e",
                "{etcd_options: {auth-token: 'jwt,priv-key=/etc/passwd,sign-method=RS256'}}");
        assertThat(failed.status()).isNotZero();
        assertThat(failed.out() + failed.err()).contains("PEM", "run etcd-create.yml again");
        run(roll, 0, CREATE);
        exec(roll, "etcd2", "test -d /var/lib/etcd/member.failed-*/wal && grep -q ALLOWED_CN /etc/etcd/etcd.env");
        exec(roll, "etcd2", "grep -q AUTO_COMPACTION_RETENTION=8h /etc/etcd/etcd.env");
        urls.etcdctl("etcd1", "put k kept");
        assertThat(run(
                        roll,
                        REFUSED,
                        CREATE,
                        "-e",
                        "etcd_archive=" + site.release(TestSite.OLD).archive()))
                .contains("etcd-change-version.yml");
        assertThat(urls.etcdctl("etcd3", "get k --print-value-only")).isEqualTo("kept");
    }

    @Test
    void a_plan_that_could_not_form_a_cluster_is_blocked() throws Exception {
        TestRoll roll = withCertificates(3);
        ClusterUrls urls = new ClusterUrls(roll);
        assertThat(run(roll, REFUSED, CREATE, "-l", "etcd1")).contains("without -l");
        assertThat(run(roll, REFUSED, CREATE, "-e", "{etcd_options: {no-such-option: 1}}"))
                .contains("no-such-option");
        HostFault closed = new HostFault.CutPorts(List.of(2380));
        HostFaults.inject(site.host("etcd3"), closed);
        try {
            assertThat(run(roll, REFUSED, CREATE)).contains("cannot reach etcd3");
        } finally {
            HostFaults.undo(site.host("etcd3"), closed);
        }

        exec(roll, "etcd1", "mkdir -p /srv/disk; echo '/srv/disk /var/lib/etcd none bind,noauto' >>/etc/fstab");
        try {
            String notMounted = "entry for /var/lib/etcd is not mounted";
            assertThat(Operator.plan(roll, CREATE, "-e", "etcd_waive_checks=data-mount"))
                    .contains("accepted with etcd_waive_checks", "the /etc/fstab " + notMounted);
            exec(
                    roll,
                    "etcd1",
                    Operator.remedy(run(roll, REFUSED, CREATE), "mount the entry with `([^`]+)`")
                            .group(1));
            assertThat(Operator.plan(roll, CREATE)).doesNotContain(notMounted);
        } finally {
            exec(roll, "etcd1", "sed -i /srv.disk/d /etc/fstab; umount /var/lib/etcd || :");
        }

        urls.assign(1, List.of("etcd2"));
        assertThat(run(roll, REFUSED, CREATE)).contains("etcd-issue-certificates.yml", urls.address("etcd2", 1));
        for (String host : roll.hosts()) {
            exec(roll, host, "test ! -e /etc/etcd && test ! -e /usr/local/bin/etcd");
        }

        exec(roll, "etcd3", "mkdir -p /var/lib/etcd/member/snap");
        assertThat(run(roll, REFUSED, CREATE)).contains("etcd data in /var/lib/etcd");
    }
}
