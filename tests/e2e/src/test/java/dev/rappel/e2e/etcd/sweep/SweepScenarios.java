package dev.rappel.e2e.etcd.sweep;

import static dev.rappel.e2e.etcd.sweep.SweepScenario.Trait.DEGRADED;
import static dev.rappel.e2e.etcd.sweep.SweepScenario.Trait.FAILS_TO_START;
import static dev.rappel.e2e.etcd.sweep.SweepScenario.Trait.FOURTH_HOST;
import static dev.rappel.e2e.etcd.sweep.SweepScenario.Trait.NEEDS_LAST_34;
import static dev.rappel.e2e.etcd.sweep.SweepScenario.Trait.OUTAGE;
import static dev.rappel.e2e.etcd.sweep.SweepScenario.Trait.PATRONI;
import static dev.rappel.e2e.etcd.sweep.SweepScenario.Trait.REPEATS;
import static dev.rappel.e2e.etcd.sweep.SweepScenario.Trait.RESTORES_BINARY;
import static dev.rappel.e2e.etcd.sweep.SweepScenario.Trait.ROLLS_BACK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Playbook34;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.e2e.etcd.maintenance.DefragIT;
import dev.rappel.e2e.etcd.maintenance.HostRebootsIT;
import dev.rappel.e2e.etcd.restore.BackupIT;
import dev.rappel.e2e.etcd.restore.RecoveryIT;
import dev.rappel.e2e.etcd.sweep.SweepScenario.Preparation;
import dev.rappel.e2e.etcd.sweep.SweepScenario.Stage;
import dev.rappel.e2e.patroni.TestPatroni;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.CertificateAuthority;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.LabCluster;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.load.ClientPemFiles;
import dev.rappel.lab.load.LoadSpec;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.lab.release.ReleaseStore;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The scenarios of the sweep: at least one for each shipped playbook, the most dangerous first. */
final class SweepScenarios {
    private static final EtcdVersion V3_4_23 = Playbook34.TOO_OLD;
    private static final EtcdVersion V3_4_45 = ReleaseStore.LAST_34;
    private static final EtcdVersion V3_5 = Playbook34.OLD;
    private static final EtcdVersion V3_6 = TestSite.NEW;

    private static final EtcdVersion V3_7 = TestSite.OLD;

    private static final String DOWN_TO_3_6 = "etcd-downgrade-3.7-to-3.6";
    private static final String DOWN_TO_3_5 = "etcd-downgrade-3.6-to-3.5";
    private static final String DOWN_TO_3_4 = "etcd-downgrade-3.5-to-3.4";

    /** etcd ends a downgrade by itself once all members have the target version. */
    private static final String FINISH = "Finish the downgrade";

    static final List<SweepScenario> RECOVERY = List.of(
            SweepScenario.of("etcd-restore/snapshot", SweepScenarios::restore, OUTAGE),
            SweepScenario.of("etcd-restore/survivor", SweepScenarios::restoreSurvivor, OUTAGE),
            SweepScenario.of("etcd-replace-member/lost", SweepScenarios::replaceLost, FOURTH_HOST, DEGRADED),
            SweepScenario.of("etcd-replace-member/grow", SweepScenarios::grow, FOURTH_HOST, ROLLS_BACK),
            SweepScenario.of("etcd-replace-member/leave", SweepScenarios::move, FOURTH_HOST),
            SweepScenario.of("etcd-renew-certificates/same-ca", SweepScenarios::renewCertificates),
            SweepScenario.of("etcd-renew-certificates/trust-new-ca", SweepScenarios::trustNewCa, REPEATS),
            SweepScenario.of("etcd-renew-certificates/drop-old-ca", SweepScenarios::dropOldCa));

    static final List<SweepScenario> VERSIONS = List.of(
            SweepScenario.of(DOWN_TO_3_6, step(V3_7, V3_6), ROLLS_BACK, RESTORES_BINARY)
                    .withRaces(FINISH),
            SweepScenario.of("downgrade-step-by-step", step(V3_7, V3_6), ROLLS_BACK, RESTORES_BINARY),
            SweepScenario.of("etcd-downgrade-cancel", back(DOWN_TO_3_6, V3_7, V3_6)),
            SweepScenario.of("etcd-change-version", SweepScenarios::twoMinorsDown, ROLLS_BACK)
                    .withRaces(FINISH),
            SweepScenario.of(DOWN_TO_3_5, step(V3_6, V3_5), ROLLS_BACK).withRaces(FINISH),
            SweepScenario.of("etcd-back-to-3.6", back(DOWN_TO_3_5, V3_6, V3_5)),
            SweepScenario.of(DOWN_TO_3_4, step(V3_5, V3_4_45), ROLLS_BACK, NEEDS_LAST_34),
            SweepScenario.of("etcd-back-to-3.5", back(DOWN_TO_3_4, V3_5, V3_4_45), NEEDS_LAST_34),
            SweepScenario.of("etcd-upgrade-3.6-to-3.7", step(V3_6, V3_7), ROLLS_BACK),
            SweepScenario.of("etcd-upgrade-3.5-to-3.6", step(V3_5, V3_6), ROLLS_BACK),
            // There is no safe rollback to a 3.4 this old.
            SweepScenario.of("etcd-upgrade-3.4-to-3.5", step(V3_4_23, V3_5, "etcd_any_patch=true")),
            SweepScenario.of("etcd-patch", step(TestSite.EARLY_37, V3_7), ROLLS_BACK));

    static final List<SweepScenario> MAINTENANCE = List.of(
            SweepScenario.of("etcd-reboot-hosts", SweepScenarios::reboot),
            SweepScenario.of("patroni-rolling-restart/raised", site -> changeMaxConnections(site, 150), PATRONI),
            SweepScenario.of("patroni-rolling-restart/lowered", site -> changeMaxConnections(site, 50), PATRONI),
            SweepScenario.of("patroni-health", SweepScenarios::patroniHealth, PATRONI),
            SweepScenario.of("etcd-defrag", SweepScenarios::defrag),
            SweepScenario.of("etcd-tune", SweepScenarios::tune),
            SweepScenario.of("etcd-rolling-restart/changed", SweepScenarios::restartChanged),
            SweepScenario.of("etcd-rolling-restart/all", SweepScenarios::restartAll, REPEATS),
            SweepScenario.of("etcd-clean-up", SweepScenarios::cleanUp),
            SweepScenario.of("etcd-backup", SweepScenarios::backup, REPEATS),
            SweepScenario.of("etcd-health", SweepScenarios::health));

    static final List<SweepScenario> ALL = Stream.of(RECOVERY, VERSIONS, MAINTENANCE, SetupScenarios.ALL)
            .flatMap(List::stream)
            .toList();

    /** The scenarios of {@link PowerCutSweepIT}. */
    static final List<SweepScenario> POWER_CUTS = List.of(
            SweepScenario.of(DOWN_TO_3_6 + "/translated", SweepScenarios::translatedDowngrade, ROLLS_BACK),
            SweepScenario.of("etcd-downgrade-cancel", SweepScenarios::cancelTranslatedDowngrade),
            SweepScenario.of("etcd-renew-certificates/same-ca", SweepScenarios::renewCertificates),
            SweepScenario.of(
                    DOWN_TO_3_6 + "/rollback", SweepScenarios::translatedDowngrade, ROLLS_BACK, FAILS_TO_START));

    private SweepScenarios() {}

    /** The configuration has a feature gate that 3.6 rejects, so the downgrade edits it and keeps the original. */
    private static Stage translatedDowngrade(TestSite site) throws Exception {
        TestRoll roll = site.cluster(
                ClusterSpec.of(3, V3_7).style(ConfigStyle.FILE).flag("feature-gates", "FastLeaseKeepAlive=false"));
        exec(roll, roll.hosts(), "sha256sum /etc/etcd/etcd.conf.yml >/root/original.sha256");
        return Stage.of(roll, () -> roll.assertAllOn(V3_6.toString()), archive(site, V3_6))
                .withRollback(
                        () -> {
                            roll.assertAllOn(V3_7.toString());
                            exec(roll, roll.hosts(), "sha256sum --check /root/original.sha256");
                        },
                        Map.of("OLD_ARCHIVE", site.release(V3_7).archive().toString()));
    }

    private static Stage cancelTranslatedDowngrade(TestSite site) throws Exception {
        Stage downgrade = translatedDowngrade(site);
        run(downgrade.roll(), DOWN_TO_3_6, archive(site, V3_6));
        return Stage.of(downgrade.roll(), downgrade.rolledBack());
    }

    private static Preparation step(EtcdVersion from, EtcdVersion to, String... variables) {
        return site -> {
            TestRoll roll = site.cluster(ClusterSpec.of(3, from));
            String[] all = Stream.concat(Stream.of(archive(site, to)), Stream.of(variables))
                    .toArray(String[]::new);
            return Stage.of(roll, () -> roll.assertAllOn(to.toString()), all)
                    .withRollback(
                            () -> roll.assertAllOn(from.toString()),
                            Map.of("OLD_ARCHIVE", site.release(from).archive().toString()));
        };
    }

    private static Preparation back(String downgrade, EtcdVersion original, EtcdVersion lower) {
        return site -> {
            TestRoll roll = site.cluster(ClusterSpec.of(3, original));
            run(roll, downgrade, archive(site, lower));
            return Stage.of(roll, () -> roll.assertAllOn(original.toString()));
        };
    }

    private static Stage twoMinorsDown(TestSite site) throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, V3_7));
        Path releases = Files.createDirectory(roll.directory().resolve("releases"));
        for (EtcdVersion version : List.of(V3_5, V3_6, V3_7)) {
            Path archive = site.release(version).archive();
            Files.createSymbolicLink(releases.resolve(archive.getFileName()), archive);
        }
        return Stage.of(
                        roll,
                        () -> roll.assertAllOn(V3_5.toString()),
                        "etcd_target=" + V3_5,
                        "etcd_archives=" + releases)
                .withRollback(
                        () -> {
                            // The rollback returns to the version that the last run started from; a continued run may
                            // start from 3.6.
                            String version = roll.versions().get("etcd1");
                            assertThat(version).isIn(V3_7.toString(), V3_6.toString());
                            roll.assertAllOn(version);
                        },
                        Map.of());
    }

    private static Stage restore(TestSite site) throws Exception {
        TestRoll roll = plain(site);
        etcdctl(roll, "put", "k", "in the snapshot");
        succeeds(roll.rappel("run", roll.written("take.yml", RecoveryIT.TAKE), "-y"));
        // etcd1 keeps running, with no newer data than the snapshot.
        exec(roll, List.of("etcd2", "etcd3"), RecoveryIT.DESTROY);
        return Stage.of(
                roll,
                () -> {
                    assertVoters(roll, "etcd1", "etcd2", "etcd3");
                    assertThat(etcdctl(roll, "get", "k", "--print-value-only")).isEqualTo("in the snapshot");
                },
                "etcd_snapshot=" + RecoveryIT.snapshot(roll.directory()));
    }

    private static Stage restoreSurvivor(TestSite site) throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, V3_7).style(ConfigStyle.ENV));
        exec(roll, List.of("etcd1"), RecoveryIT.DELAY_COMMITS);
        exec(roll, List.of("etcd1"), "etcdctl put k 'only in the WAL'");
        exec(roll, List.of("etcd2", "etcd3"), RecoveryIT.DESTROY);
        return Stage.of(
                roll,
                () -> {
                    assertVoters(roll, "etcd1", "etcd2", "etcd3");
                    assertThat(etcdctl(roll, "get", "k", "--print-value-only")).isEqualTo("only in the WAL");
                },
                "etcd_snapshot_from=etcd1");
    }

    private static Stage replaceLost(TestSite site) throws Exception {
        TestRoll roll = plain(site).withInventoryOf("etcd2", "etcd3", "etcd4");
        LabCluster.wipe(List.of(site.host("etcd1")));
        return Stage.of(roll, () -> assertVoters(roll, "etcd2", "etcd3", "etcd4"), "etcd_remove=etcd1")
                .withLoad(loadOnStayingMembers(roll));
    }

    private static Stage grow(TestSite site) throws Exception {
        TestRoll roll = plain(site).withInventoryOf("etcd1", "etcd2", "etcd3", "etcd4");
        return Stage.of(roll, () -> assertVoters(roll, "etcd1", "etcd2", "etcd3", "etcd4"))
                .withRollback(() -> assertVoters(roll, "etcd1", "etcd2", "etcd3"), Map.of());
    }

    /** The leader moves to a new host. */
    private static Stage move(TestSite site) throws Exception {
        TestRoll roll = plain(site).withInventoryOf("etcd1", "etcd2", "etcd3", "etcd4");
        roll.lead("etcd1");
        return Stage.of(roll, () -> assertVoters(roll, "etcd2", "etcd3", "etcd4"), "etcd_remove=etcd1")
                .withLoad(loadOnStayingMembers(roll));
    }

    private static LoadSpec loadOnStayingMembers(TestRoll roll) {
        return roll.load(
                "sweep/",
                roll.cluster().members().stream()
                        .skip(1)
                        .map(member -> URI.create(member.clientUrl()))
                        .toArray(URI[]::new));
    }

    private static Stage renewCertificates(TestSite site) throws Exception {
        TestRoll roll = withTls(site);
        Path files = roll.directory().resolve("certificates");
        RecoveryIT.issue(roll.cluster().pki().orElseThrow(), roll.cluster().members(), files);
        return Stage.of(roll, () -> assertCertificates(roll, files), "etcd_certificates=" + files);
    }

    private static Stage trustNewCa(TestSite site) throws Exception {
        TestRoll roll = withTls(site);
        Path files = roll.directory().resolve("certificates");
        CertificateAuthority old = roll.cluster().pki().orElseThrow();
        String oldCa = Files.readString(old.ca()).strip();
        String newCa = Files.readString(newCa(roll, files).ca()).strip();
        // A new run after the last restart goes on to the certificates of the new CA.
        Path both = roll.written("both.pem", oldCa + "\n" + newCa + "\n");
        return Stage.of(
                        roll,
                        () -> {
                            for (String host : roll.hosts()) {
                                assertThat(pem(roll, host, "ca.pem"))
                                        .as("CAs on " + host)
                                        .contains(oldCa, newCa);
                            }
                        },
                        "etcd_certificates=" + files)
                .withLoad(roll.load("sweep/").tls(ClientPemFiles.mutual(both, old.client(), old.clientKey())));
    }

    private static Stage dropOldCa(TestSite site) throws Exception {
        TestRoll roll = withTls(site);
        Path files = roll.directory().resolve("certificates");
        CertificateAuthority ca = newCa(roll, files);
        String directory = "etcd_certificates=" + files;
        run(roll, "etcd-renew-certificates", directory); // trusts both CAs
        run(roll, "etcd-renew-certificates", directory); // installs the certificates
        return Stage.of(roll, () -> assertCertificates(roll, files), directory, "etcd_drop_old_authority=true")
                .withLoad(roll.load("sweep/").tls(ClientPemFiles.mutual(ca.ca(), ca.client(), ca.clientKey())));
    }

    private static CertificateAuthority newCa(TestRoll roll, Path files) throws Exception {
        CertificateAuthority ca =
                CertificateAuthority.create(roll.directory().resolve("new-ca"), KeyFormat.PKCS8, Clock.systemUTC());
        RecoveryIT.issue(ca, roll.cluster().members(), files);
        return ca;
    }

    private static void assertCertificates(TestRoll roll, Path files) throws Exception {
        for (String host : roll.hosts()) {
            assertThat(pem(roll, host, "ca.pem")
                            .equals(Files.readString(files.resolve("ca.pem")).strip()))
                    .as("%s trusts only the given CA", host)
                    .isTrue();
            for (String name : List.of("server.pem", "server-key.pem", "peer.pem", "peer-key.pem")) {
                assertThat(pem(roll, host, name)
                                .equals(Files.readString(files.resolve(host).resolve(name))
                                        .strip()))
                        .as("%s has the new %s", host, name)
                        .isTrue();
            }
        }
    }

    private static String pem(TestRoll roll, String host, String name) throws Exception {
        return roll.host(host).exec("cat \"/etc/etcd/pki/$1\"", name).out().strip();
    }

    private static Stage reboot(TestSite site) throws Exception {
        TestRoll roll = plain(site);
        exec(roll, roll.hosts(), HostRebootsIT.KERNEL);
        return Stage.of(
                roll,
                () -> exec(
                        roll,
                        roll.hosts(),
                        "dpkg-query -W lab-kernel | grep -F 2.0 && test ! -e /run/reboot-required"));
    }

    private static Stage defrag(TestSite site) throws Exception {
        TestRoll roll =
                site.cluster(ClusterSpec.of(3, V3_6).flag("quota-backend-bytes", Integer.toString(DefragIT.QUOTA)));
        succeeds(roll.host("etcd1")
                .exec(DefragIT.FILL, roll.cluster().members().getFirst().clientUrl()));
        return Stage.of(roll, () -> {
            assertThat(etcdctl(roll, "alarm", "list")).isEmpty();
            assertThat(roll.cluster().status().members())
                    .allSatisfy(
                            member -> assertThat(member.answer().orElseThrow().dbSize())
                                    .as("database of " + member.member().name())
                                    .isLessThan(DefragIT.QUOTA / 2));
        });
    }

    private static Stage tune(TestSite site) throws Exception {
        TestRoll roll = plain(site);
        return Stage.of(
                roll,
                () -> exec(roll, roll.hosts(), """
                    journalctl -u etcd -o cat _PID="$(systemctl show -p MainPID --value etcd)" | grep '"starting an etcd server"' |
                      grep '"snapshot-count":5000' | grep '"heartbeat-interval":"150ms"'
                    """),
                "{etcd_options: {snapshot-count: 5000}}",
                "etcd_heartbeat=150",
                "etcd_election=1500");
    }

    private static Stage restartChanged(TestSite site) throws Exception {
        TestRoll roll = plain(site);
        exec(roll, roll.hosts(), """
            mkdir -p /etc/systemd/system/etcd.service.d
            printf '[Service]\\nEnvironment=SWEEP=1\\n' > /etc/systemd/system/etcd.service.d/zz-test.conf
            systemctl daemon-reload
            """);
        return restarted(roll);
    }

    private static Stage restartAll(TestSite site) throws Exception {
        return restarted(plain(site), "etcd_restart_all=true");
    }

    private static Stage restarted(TestRoll roll, String... variables) throws Exception {
        Map<String, String> before = roll.processes();
        return Stage.of(
                roll,
                () -> assertThat(roll.processes())
                        .allSatisfy((host, process) ->
                                assertThat(process).as("process on " + host).isNotEqualTo(before.get(host))),
                variables);
    }

    private static Stage cleanUp(TestSite site) throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, V3_7));
        run(roll, DOWN_TO_3_6, archive(site, V3_6));
        return Stage.of(roll, () -> exec(roll, roll.hosts(), "test ! -e /usr/local/bin/etcd." + V3_7));
    }

    /** The job ends with its two newest snapshots, both intact, and without a partial file. */
    private static Stage backup(TestSite site) throws Exception {
        TestRoll roll = plain(site);
        String keepTwo = "etcd_backup_keep=2";
        run(roll, "etcd-backup", keepTwo);
        Path oldest = RecoveryIT.snapshot(roll.directory());
        run(roll, "etcd-backup", keepTwo);
        return Stage.of(
                roll,
                () -> {
                    List<Path> files = BackupIT.files(roll, "");
                    assertThat(files).hasSize(4).doesNotContain(oldest);
                    assertThat(BackupIT.files(roll, ".db"))
                            .hasSize(2)
                            .allSatisfy(SweepScenarios::assertEndsWithItsHash);
                },
                keepTwo,
                "etcd_backup_test_restore=true");
    }

    private static void assertEndsWithItsHash(Path snapshot) throws Exception {
        byte[] bytes = Files.readAllBytes(snapshot);
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        digest.update(bytes, 0, bytes.length - digest.getDigestLength());
        assertThat(bytes).endsWith(digest.digest());
    }

    private static Stage health(TestSite site) throws Exception {
        TestRoll roll = plain(site);
        Map<String, String> before = roll.processes();
        // The sweep itself may stop one of the other members.
        return Stage.of(roll, () -> assertThat(roll.processes()).containsEntry("etcd1", before.get("etcd1")));
    }

    private static Stage changeMaxConnections(TestSite site, int value) throws Exception {
        TestPatroni patroni = TestPatroni.create(site, ClusterSpec.of(3, V3_6));
        patroni.changeParameters("\"max_connections\": " + value);
        return Stage.of(patroni.roll(), () -> {
            assertThat(patroni.sqlEverywhere("show max_connections")).containsOnly(Integer.toString(value));
            patroni.awaitStreaming(2);
        });
    }

    private static Stage patroniHealth(TestSite site) throws Exception {
        TestPatroni patroni = TestPatroni.create(site, ClusterSpec.of(3, V3_6));
        List<String> before = patroni.startTimes();
        return Stage.of(patroni.roll(), () -> assertThat(patroni.startTimes()).isEqualTo(before));
    }

    private static TestRoll plain(TestSite site) throws Exception {
        return site.cluster(ClusterSpec.of(3, V3_6));
    }

    private static TestRoll withTls(TestSite site) throws Exception {
        return site.cluster(ClusterSpec.of(3, V3_6).tls(TlsMode.mutual(KeyFormat.PKCS8)));
    }

    private static String archive(TestSite site, EtcdVersion version) throws Exception {
        return "etcd_archive=" + site.release(version).archive();
    }

    private static void run(TestRoll roll, String playbook, String variable) throws Exception {
        succeeds(roll.rappel("run", Command.PLAYBOOKS.resolve(playbook + ".yml"), "-y", "-e", variable));
    }

    private static void assertVoters(TestRoll roll, String... names) throws Exception {
        // The columns: id, status, name, peer URLs, client URLs, whether it is a learner.
        assertThat(etcdctl(roll, "member", "list")
                        .lines()
                        .map(line -> line.split(", ", -1))
                        .map(columns -> columns[2] + (columns[5].equals("true") ? " (learner)" : "")))
                .containsExactlyInAnyOrder(names);
    }

    private static String etcdctl(TestRoll roll, String... arguments) throws Exception {
        return succeeds(roll.cluster().etcdctl(arguments));
    }

    private static void exec(TestRoll roll, List<String> hosts, String script) throws Exception {
        for (String host : hosts) {
            LocalCommand.Result result = roll.host(host).exec(script);
            assertThat(result.ok())
                    .as("on %s: %s%n%s", host, script, result.err())
                    .isTrue();
        }
    }

    private static String succeeds(LocalCommand.Result result) {
        assertThat(result.ok()).as(result.out() + result.err()).isTrue();
        return result.out().strip();
    }
}
