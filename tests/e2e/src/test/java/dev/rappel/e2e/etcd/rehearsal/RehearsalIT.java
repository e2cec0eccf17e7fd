package dev.rappel.e2e.etcd.rehearsal;

import static dev.rappel.e2e.etcd.TestSite.NEW;
import static dev.rappel.e2e.etcd.TestSite.OLD;
import static dev.rappel.testkit.ExitCodes.FAILED;
import static dev.rappel.testkit.ExitCodes.INCOMPLETE;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.Launcher;
import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.LabLifecycle;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Rehearses on twins of a lab that stands for production, and checks that production notices nothing but reads. */
@LabTest
@Tag("versions")
final class RehearsalIT {
    private static final String TWIN = LabName.of("rehearsal-twin");
    private static final String PASSWORD = "correct-horse-7";
    private static final int KEYS = 20;

    /** Counts what arrives from anywhere but the members: SSH from the gateway, and everything else. */
    private static final String COUNT_PACKETS = """
        nft delete table ip watch 2>/dev/null
        nft -f - <<X
        table ip watch {
          counter logins {}
          counter others {}
          chain input {
            type filter hook prerouting priority -300;
            iif lo return
            ip saddr { $1 } return
            tcp dport 22 counter name logins return
            counter name others
          }
        }
        X
        """;

    private static TestSite site;

    @BeforeAll
    static void up() throws Exception {
        site = TestSite.up(LabName.of("rehearsal"), 3, HostOptions.standard());
    }

    @AfterEach
    void removeTwin() throws Exception {
        var _ = LabLifecycle.ofThisUser().down(TWIN, ProgressListener.NO_OP);
    }

    @AfterAll
    static void down() throws Exception {
        if (site != null) {
            site.down();
        }
    }

    @Test
    void a_downgrade_and_its_rollback_are_rehearsed_without_touching_production() throws Exception {
        TestRoll roll = production(ClusterSpec.of(3, OLD).style(ConfigStyle.ENV).withSeparateWal());
        Path backups = Files.createDirectory(roll.directory().resolve("backups"));
        String before = fingerprint(roll);
        countPackets();

        LocalCommand.Result result = rehearse(
                roll,
                "etcd-downgrade-3.7-to-3.6",
                "--rate=" + TestRoll.RATE,
                "-i",
                roll.inventory().toString(),
                "-e",
                archive(NEW),
                "-e",
                "etcd_backups=" + backups,
                "-e",
                "{\"ansible_host\": \"{{ real_address }}\"}");

        assertThat(result.status()).isZero();
        assertThat(result.out())
                .contains("Rehearsal passed", "etcd-back-to-3.7: done", "acknowledged writes was lost")
                .contains("3 leases kept alive", "3 watches saw every write once and in order")
                .contains(KEYS + " keys compared with the snapshot: 0 missing, 0 changed")
                .containsPattern("playbook: etcd1 .*, etcd2 .*, etcd3 ")
                .doesNotContain(PASSWORD);
        assertThat(packets("logins")).isPositive();
        assertThat(packets("others")).isZero();
        assertThat(fingerprint(roll)).isEqualTo(before);
        assertThat(backups).isEmptyDirectory();
        Path report = Path.of(Operator.remedy(result.out(), "report +(\\S+)").group(1));
        assertThat(report).content().contains("Rehearsal passed", "<h1>Rehearsal: etcd-downgrade-3.7-to-3.6");
        assertThat(report.getParent()).isDirectoryNotContaining("glob:**/scratch-*");
        assertThat(LabLifecycle.ofThisUser().names()).doesNotContain(TWIN);
        assertThat(rappel(roll, "report").err()).contains("no runs found");
    }

    @Tag("slow")
    @Test
    void a_bundle_is_rehearsed_elsewhere_and_nothing_leaves_the_twin() throws Exception {
        TestRoll roll = production(ClusterSpec.of(3, OLD).style(ConfigStyle.FILE));
        Path bundle = roll.directory().resolve("prod.bundle");
        LocalCommand.Result capture = rehearse(
                roll, "--capture", bundle.toString(), "-i", roll.inventory().toString());
        assertThat(capture.status()).isZero();
        assertThat(capture.out()).contains("holds the cluster's data", "etcd_auth_password");
        assertThat(Files.getPosixFilePermissions(bundle)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        String key = Operator.exec(roll, "etcd1", "sed -n 2p /etc/etcd/pki/peer-key.pem");
        assertThat(Files.readString(bundle, StandardCharsets.ISO_8859_1).contains(key))
                .isFalse();
        assertThat(Files.readString(bundle, StandardCharsets.ISO_8859_1).contains(PASSWORD))
                .isFalse();

        Path local = Files.createDirectory(roll.directory().resolve("local"));
        Path playbook = roll.written("site.yml", """
            - hosts: etcd
              become: true
              gather_facts: false
              vars: {ansible_host: "{{ real_address }}"}
              tasks:
                - {name: Mark, copy: {content: x, dest: /etc/etcd/marked}}
                - {name: Notify, command: touch LOCAL/delegated, delegate_to: localhost, become: false}
                - {name: Call, command: touch LOCAL/connection, connection: local, become: false}
                - {name: Drain, command: touch /etc/etcd/drained, delegate_to: balancer}
                - {name: Save, fetch: {src: /etc/hostname, dest: LOCAL/}}
            - hosts: balancer,localhost
              gather_facts: false
              tasks:
                - {name: Announce, command: touch LOCAL/play}
            """.replace("LOCAL", local.toString()));
        String before = fingerprint(roll);
        countPackets();
        List<String> from = List.of(playbook.toString(), "--ansible", "--from", bundle.toString());
        assertThat(rehearse(roll, from).err()).contains("pass etcd_auth_password");

        LocalCommand.Result kept = rehearse(roll, from, "-e", "etcd_auth_password=" + PASSWORD, "--keep", "--json");

        assertThat(kept.status()).isZero();
        JsonNode result =
                JsonMapper.shared().readTree(kept.out().lines().toList().getLast());
        assertThat(result.path("skipped").findValuesAsString("task"))
                .contains("Notify", "Call", "Drain", "Save", "Announce")
                .doesNotContain("Mark");
        assertThat(local).isEmptyDirectory();
        assertThat(rappel(roll, "lab", "ssh", "--name", TWIN, "etcd2", "test -f /etc/etcd/marked")
                        .status())
                .isZero();
        JsonNode twin = result.path("twin");
        assertThat(LocalCommand.of(
                                "curl",
                                "--silent",
                                "--noproxy",
                                "*",
                                "--cacert",
                                twin.path("cacert").asString(""),
                                "--cert",
                                twin.path("cert").asString(""),
                                "--key",
                                twin.path("key").asString(""),
                                twin.path("endpoints").path(0).asString("") + "/version")
                        .expect()
                        .out())
                .contains(OLD.toString());
        assertThat(packets("logins") + packets("others")).isZero();
        assertThat(fingerprint(roll)).isEqualTo(before);
        List<String> remove = List.of(twin.path("remove").asString("").split(" "));
        assertThat(new Command(roll.directory())
                        .run(remove.subList(1, remove.size()))
                        .status())
                .isZero();
        assertThat(LabLifecycle.ofThisUser().names()).doesNotContain(TWIN);
    }

    @Tag("slow")
    @Test
    void an_upgrade_is_rolled_back_with_the_captured_binaries_and_a_kept_twin_is_upgraded_again() throws Exception {
        TestRoll roll = production(ClusterSpec.of(3, NEW).style(ConfigStyle.WRAPPER));

        LocalCommand.Result result = rehearse(
                roll,
                "etcd-upgrade-3.6-to-3.7",
                "-i",
                roll.inventory().toString(),
                "-e",
                archive(OLD),
                "-e",
                "etcd_any_patch=true",
                "--watches=0",
                "--keep");

        assertThat(result.status()).isZero();
        assertThat(result.out()).contains("etcd-downgrade-3.7-to-3.6: done", "rappel lab down --name " + TWIN);
        assertThat(rappel(roll, "lab", "status", "--name", TWIN).out()).contains(OLD.toString());
        assertThat(Operator.exec(roll, "etcd1", "etcd --version")).contains(NEW.toString());
    }

    @Tag("slow")
    @Test
    void what_needs_ansible_is_skipped_and_no_ansible_process_starts() throws Exception {
        TestRoll roll = production(ClusterSpec.of(1, OLD));
        Path bin = Files.createDirectory(roll.directory().resolve("bin"));
        Path started = bin.resolve("started");
        Files.setPosixFilePermissions(
                Files.writeString(bin.resolve("ansible-playbook"), "#!/bin/sh\ntouch " + started + "\n"),
                PosixFilePermissions.fromString("rwx------"));
        Path playbook = roll.written("site.yml", """
            - hosts: etcd
              become: true
              gather_facts: false
              tasks:
                - {name: Module, cron: {name: backup, job: /bin/true}}
                - {name: Lookup, copy: {content: "{{ lookup('pipe', 'date') }}", dest: /etc/etcd/stamp}}
                - {name: Mark, copy: {content: x, dest: /etc/etcd/marked}}
            """);
        List<String> inputs =
                List.of(playbook.toString(), "--ansible", "-i", roll.inventory().toString());

        LocalCommand.Result result = withCommands(bin, roll, inputs, "rehearse", "--name", TWIN, "--json");

        assertThat(result.status()).as(result.out() + result.err()).isEqualTo(INCOMPLETE);
        JsonNode ended =
                JsonMapper.shared().readTree(result.out().lines().toList().getLast());
        assertThat(ended.path("skipped").findValuesAsString("task")).containsOnly("Module", "Lookup");
        assertThat(started).doesNotExist();
        assertThat(withCommands(bin, roll, inputs, "check").err()).contains("cannot start ansible-core");
        assertThat(started).exists();
    }

    @Tag("slow")
    @Test
    void a_cluster_with_a_learner_and_authentication_is_copied() throws Exception {
        TestRoll roll = production(ClusterSpec.of(1, OLD).withLearner());

        LocalCommand.Result result = rehearse(
                roll,
                "etcd-health",
                "--members",
                "etcd1,etcd2",
                "-i",
                roll.inventory().toString());

        assertThat(result.status()).isZero();
        assertThat(result.out()).contains("Rehearsal passed").containsPattern("etcd2 .* learner");
    }

    @Tag("slow")
    @Test
    void a_memory_limit_that_the_old_version_exceeds_fails_the_rehearsal() throws Exception {
        TestRoll roll = production(ClusterSpec.of(3, OLD).style(ConfigStyle.DROPIN));
        for (LabHost host : site.hosts()) {
            // No release reliably needs more memory than its successor, so the unit's start does on 3.6.
            host.putText("""
                #!/bin/sh
                /usr/local/bin/etcd --version | grep -q 'Version: 3.6' || exit 0
                exec dd if=/dev/zero of=/dev/null bs=400M count=1
                """, "/usr/local/bin/warm-up", "0755", "root");
            Operator.exec(roll, host.name(), """
                mkdir -p /etc/systemd/system/etcd.service.d
                printf '[Service]\\nMemoryMax=200M\\nExecStartPre=/usr/local/bin/warm-up\\n' \\
                  > /etc/systemd/system/etcd.service.d/zz-test.conf
                systemctl daemon-reload
                systemctl restart etcd
                """);
        }
        Path backups = Files.createDirectory(roll.directory().resolve("backups"));
        String before = fingerprint(roll);
        countPackets();

        LocalCommand.Result result = rehearse(
                roll,
                "etcd-downgrade-3.7-to-3.6",
                "--watches=0",
                "-i",
                roll.inventory().toString(),
                "-e",
                archive(NEW));

        assertThat(result.status()).isEqualTo(FAILED);
        assertThat(result.out().substring(result.out().indexOf("Rehearsal failed")))
                .contains("KILL", "MemoryMax=200M", "etcd-back-to-3.7: done");
        assertThat(result.out() + result.err()).doesNotContain("rappel resume");
        assertThat(rappel(roll, "resume", "-y").status()).isEqualTo(REFUSED);
        assertThat(packets("logins")).isPositive();
        assertThat(packets("others")).isZero();
        assertThat(fingerprint(roll)).isEqualTo(before);
        assertThat(backups).isEmptyDirectory();

        Operator.exec(roll, "etcd2", "rm /usr/local/bin/warm-up");
        Operator.exec(roll, "etcd3", "echo '# -----BEGIN EC PRIVATE KEY-----' >> /usr/local/bin/warm-up");
        LocalCommand.Result refused =
                rehearse(roll, "--capture", "bundle", "-i", roll.inventory().toString());
        assertThat(refused.status()).isEqualTo(REFUSED);
        assertThat(refused.err())
                .contains(
                        "etcd2: /usr/local/bin/warm-up does not exist",
                        "etcd3: /usr/local/bin/warm-up contains a private key");
        assertThat(roll.directory()).isDirectoryNotContaining("glob:**bundle*");
    }

    @Tag("slow")
    @Test
    void an_outage_fails_the_rehearsal() throws Exception {
        TestRoll roll = production(ClusterSpec.of(3, OLD));
        Path playbook = roll.written("site.yml", """
            - hosts: etcd
              become: true
              tasks:
                # The false declaration lets all hosts run it at once. In turns, the cluster would keep its quorum.
                - shell:
                    cmd: pid=$(systemctl show --value -p MainPID etcd); kill -STOP $pid; sleep 20; kill -CONT $pid
                    disrupts: none
            """);

        LocalCommand.Result result =
                rehearse(roll, playbook.toString(), "-i", roll.inventory().toString());

        assertThat(result.status()).isEqualTo(FAILED);
        assertThat(result.out()).contains("Rehearsal failed", "lost its quorum");
    }

    @Tag("slow")
    @Test
    void a_pending_restart_makes_only_a_playbook_that_would_perform_it_incomplete() throws Exception {
        TestRoll roll = production(ClusterSpec.of(1, OLD).style(ConfigStyle.ENV));
        Operator.exec(roll, "etcd1", "echo ETCD_QUOTA_BACKEND_BYTES=4294967296 >> /etc/etcd.env");
        List<String> live = List.of("--members", "etcd1", "-i", roll.inventory().toString());
        String bundle = roll.directory().resolve("prod.bundle").toString();
        assertThat(rehearse(roll, live, "--capture", bundle).status()).isZero();
        List<String> from = List.of("--from", bundle, "-e", "etcd_auth_password=" + PASSWORD);

        LocalCommand.Result compared = rehearse(roll, live, "etcd-rolling-restart");
        LocalCommand.Result recorded = rehearse(roll, from, "etcd-rolling-restart");

        assertThat(compared.status()).isEqualTo(INCOMPLETE);
        assertThat(compared.out()).contains("Rehearsal incomplete", "\"Restart the member\" on etcd1");
        assertThat(recorded.status()).isEqualTo(INCOMPLETE);
        assertThat(recorded.out()).contains("the pending restart of etcd1 was not rehearsed");
        assertThat(rehearse(roll, from, "etcd-rolling-restart", "-e", "etcd_restart_all=true")
                        .status())
                .isZero();
        assertThat(rehearse(roll, from, "etcd-health").status()).isZero();
        String started = "- hosts: etcd1\n  become: true\n  tasks:\n    - systemd: {name: etcd, state: started}\n";
        String restarted = started + "    - systemd: {name: etcd, state: restarted}\n";
        assertThat(rehearse(roll, from, roll.written("started.yml", started).toString())
                        .status())
                .isEqualTo(INCOMPLETE);
        assertThat(rehearse(roll, from, roll.written("restarted.yml", restarted).toString())
                        .status())
                .isZero();
    }

    /** Starts a cluster with TLS, authentication and data. Its inventory has a host that is not a member. */
    private static TestRoll production(ClusterSpec spec) throws Exception {
        TestRoll roll = site.cluster(spec.tls(TlsMode.mutual(KeyFormat.SEC1)));
        for (int i = 0; i < KEYS; i++) {
            assertThat(roll.cluster().etcdctl("put", "key" + i, "value" + i).ok())
                    .isTrue();
        }
        for (String command :
                List.of("user add root --new-user-password=" + PASSWORD, "user grant-role root root", "auth enable")) {
            assertThat(roll.cluster().etcdctl(command.split(" ")).ok()).isTrue();
        }
        String inventory =
                Files.readString(roll.inventory()).replaceAll("( +)ansible_host: (.*)", "$0\n$1real_address: $2");
        Files.writeString(
                roll.inventory(),
                inventory + """
                etcd_auth_user: root
                etcd_auth_password: %s
            balancers:
              hosts:
                balancer: {ansible_host: %2$s, real_address: %2$s}
            """.formatted(PASSWORD, site.host("etcd1").address()));
        return roll;
    }

    /** Returns the hosts' processes and files, and the cluster's revision. */
    private static String fingerprint(TestRoll roll) throws Exception {
        String header = roll.cluster()
                .etcdctl("--user=root:" + PASSWORD, "get", "key0", "-w", "json")
                .out();
        return roll.untouched() + Operator.remedy(header, "\"revision\":\\d+").group();
    }

    private static void countPackets() throws Exception {
        String members = site.hosts().stream().map(LabHost::address).collect(Collectors.joining(", "));
        for (LabHost host : site.hosts()) {
            host.script(COUNT_PACKETS, members).expect();
        }
    }

    private static long packets(String counter) throws Exception {
        long packets = 0;
        for (LabHost host : site.hosts()) {
            String listing =
                    host.exec("nft list counter ip watch \"$1\"", counter).out();
            packets += Long.parseLong(Operator.remedy(listing, "packets (\\d+)").group(1));
        }
        return packets;
    }

    private static String archive(EtcdVersion version) throws Exception {
        return "etcd_archive=" + site.release(version).archive();
    }

    private static LocalCommand.Result rehearse(TestRoll roll, String... arguments) throws Exception {
        return rehearse(roll, List.of(arguments), new String[0]);
    }

    private static LocalCommand.Result rehearse(TestRoll roll, List<String> arguments, String... more)
            throws Exception {
        return new Command(roll.directory())
                .run(Stream.of(List.of("rehearse", "--name", TWIN), arguments, List.of(more))
                        .flatMap(List::stream)
                        .toList());
    }

    /** Runs {@code rappel} with the directory {@code bin} first on the PATH. */
    private static LocalCommand.Result withCommands(Path bin, TestRoll roll, List<String> inputs, String... command)
            throws Exception {
        return LocalCommand.of(Launcher.commandLine(
                        Stream.concat(Stream.of(command), inputs.stream()).toArray(String[]::new)))
                .in(roll.directory())
                .with("RAPPEL_ANSIBLE_PATH", "")
                .with("PATH", bin + ":" + System.getenv("PATH"))
                .with("RAPPEL_STATE", roll.directory().resolve("state").toString())
                .within(Duration.ofMinutes(20))
                .run();
    }

    private static LocalCommand.Result rappel(TestRoll roll, String... arguments) throws Exception {
        return new Command(roll.directory()).run(List.of(arguments));
    }
}
