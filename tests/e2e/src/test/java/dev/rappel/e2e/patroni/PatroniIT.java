package dev.rappel.e2e.patroni;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static dev.rappel.testkit.ExitCodes.ROLLED_BACK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.patroni.RowCounter;
import dev.rappel.lab.patroni.RowReport;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** The guard and the playbooks on a real Patroni, under a client that counts acknowledged rows. */
@LabTest
@Tag("maintenance")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
final class PatroniIT {
    private static final Path HEALTH = Command.PLAYBOOKS.resolve("patroni-health.yml");
    private static final Path ROLLING_RESTART = Command.PLAYBOOKS.resolve("patroni-rolling-restart.yml");
    private static final Path REBOOT_HOSTS = Command.PLAYBOOKS.resolve("etcd-reboot-hosts.yml");
    private static final String REBOOT_ALL = "{etcd_update_packages: false, etcd_reboot_only_if_needed: false}";

    /** Offers a newer version of Debian's package, whose installation restarts Patroni. */
    private static final String NEWER_PATRONI = """
        mkdir -p /srv/repo /srv/patroni/DEBIAN && cd /
        dpkg -L patroni | while read -r file; do [ ! -f "$file" ] || cp -a --parents "$file" /srv/patroni; done
        for script in postinst prerm postrm conffiles; do
          [ ! -f /var/lib/dpkg/info/patroni.$script ] || cp /var/lib/dpkg/info/patroni.$script /srv/patroni/DEBIAN/$script
        done
        dpkg -s patroni | grep -E '^(Package|Architecture|Maintainer|Depends|Version|Description):' |
          sed 's/^Version: .*/&+lab1/' > /srv/patroni/DEBIAN/control
        cd /srv/repo
        dpkg-deb --root-owner-group -Znone -b /srv/patroni patroni.deb
        { dpkg-deb -f patroni.deb
          echo "Filename: ./patroni.deb"
          echo "Size: $(stat -c %s patroni.deb)"
          echo "SHA256: $(sha256sum < patroni.deb | cut -d ' ' -f 1)"
        } > Packages
        rm -f /etc/apt/sources.list /etc/apt/sources.list.d/*
        echo 'deb [trusted=yes] file:/srv/repo ./' > /etc/apt/sources.list.d/lab.list
        """;

    /** Moves the member to a template unit and a configuration directory, with mutual TLS and a password. */
    private static final String SECURE = """
        systemctl disable --now patroni
        mkdir -p /etc/patroni/main.d && cp /etc/patroni/config.yml /etc/patroni/main.d/10-base.yml
        cat > /etc/patroni/main.d/20-api.yaml <<END
        restapi: {certfile: /etc/patroni/pki/server.pem, keyfile: /etc/patroni/pki/server-key.pem,
          cafile: /etc/patroni/pki/ca.pem, verify_client: required}
        END
        cat > /etc/systemd/system/patroni@.service <<END
        [Service]
        User=postgres
        Environment=PATRONI_RESTAPI_USERNAME=admin PATRONI_RESTAPI_PASSWORD=opensesame
        ExecStart=/usr/bin/patroni /etc/patroni/%i.d
        KillMode=process
        END
        systemctl daemon-reload
        """;

    private static TestSite site;
    private static TestPatroni patroni;
    private static Duration gapByHand;

    @BeforeAll
    static void up() throws Exception {
        site = TestSite.up(LabName.of("patroni"), 3, HostOptions.standard());
        patroni = TestPatroni.create(site, ClusterSpec.of(3, TestSite.NEW));
        gapByHand = switchOverByHand();
    }

    /** Returns the gap of a switchover, which depends on the replication mode. */
    private static Duration switchOverByHand() throws Exception {
        LabHost primary = patroni.primary();
        String candidate = TestPatroni.sql(
                primary, "select application_name from pg_stat_replication order by sync_state desc limit 1");
        try (RowCounter counter = RowCounter.start(patroni.hosts())) {
            TestPatroni.request(
                    primary,
                    "POST",
                    "/switchover",
                    "{\"leader\": \"%s\", \"candidate\": \"%s\"}".formatted(primary.name(), candidate));
            patroni.awaitStreaming(2);
            int acknowledged = counter.acknowledged();
            TestPatroni.await("a write", () -> counter.acknowledged() > acknowledged);
            RowReport report = counter.stop();
            System.out.println("patroni: by hand: " + report.text());
            return report.longestGap();
        }
    }

    @AfterAll
    static void down() throws Exception {
        site.down();
    }

    /** Runs a playbook under the row counter, and asserts that no row is lost. */
    private static String runCounted(int switchovers, Path playbook, String... arguments) throws Exception {
        try (RowCounter counter = RowCounter.start(patroni.hosts())) {
            String output = patroni.run(0, playbook, arguments);
            RowReport report = counter.stop();
            System.out.printf(
                    "patroni: %s: %s; %.2f times the gap of a switchover by hand%n",
                    playbook.getFileName(),
                    report.text(),
                    (double) report.longestGap().toMillis() / gapByHand.toMillis());
            assertThat(report.ok()).as(report.text()).isTrue();
            assertThat(report.primaryChanges()).as(report.text()).isEqualTo(switchovers);
            return output;
        }
    }

    private static Path systemd(String unit, String state) throws Exception {
        return patroni.roll().written("systemd-" + state + ".yml", """
            - hosts: patroni
              become: true
              tasks:
                - systemd: {name: "%s", state: %s}
            """.formatted(unit, state));
    }

    @Test
    @Order(1)
    void a_plain_restart_on_all_hosts_switches_over_once() throws Exception {
        List<String> before = patroni.startTimes();
        String primary = patroni.primary().name();

        assertThat(runCounted(1, systemd("patroni", "restarted"))).contains(primary + " switches over first");

        assertThat(patroni.startTimes()).doesNotContainAnyElementsOf(before).doesNotContain("");
    }

    @Test
    @Order(1)
    void a_primary_that_uses_only_its_own_etcd_switches_over_before_that_restarts() throws Exception {
        patroni.execEverywhere("""
            cp -p /etc/patroni/config.yml /root/patroni.yml
            sed -i "s/^  hosts: .*/  host: 127.0.0.1:2379\\n  use_proxies: true/" /etc/patroni/config.yml
            """);
        try {
            assertThat(runCounted(1, systemd("etcd", "restarted"))).contains("switches over first");
        } finally {
            patroni.execEverywhere("cp -p /root/patroni.yml /etc/patroni/config.yml");
        }
    }

    @Test
    @Order(2)
    void raised_and_lowered_limits_and_a_new_binary_are_applied() throws Exception {
        patroni.changeParameters("\"max_connections\": 150, \"shared_buffers\": \"64MB\"");
        patroni.execEverywhere("cd /usr/lib/postgresql/*/bin; cp -p postgres new; mv new postgres");
        assertThat(runCounted(1, ROLLING_RESTART)).contains("max_connections 100 → 150, new binary");
        assertThat(patroni.sqlEverywhere("show shared_buffers")).containsOnly("64MB");

        patroni.changeParameters("\"max_connections\": 80, \"max_worker_processes\": 12");
        assertThat(runCounted(0, ROLLING_RESTART)).contains("restart in place").doesNotContain("switches over");
        assertThat(patroni.sqlEverywhere("show max_connections")).containsOnly("80");
        assertThat(patroni.sqlEverywhere("show max_worker_processes")).containsOnly("12");

        assertThat(patroni.rappel(0, "plan", ROLLING_RESTART, "--no-save")).contains("No changes.");
    }

    @Test
    @Order(3)
    void in_synchronous_mode_reboots_move_the_primary_and_the_etcd_leader_once_each() throws Exception {
        patroni.configure("{\"synchronous_mode\": true, \"synchronous_mode_strict\": true}");
        Duration asynchronousGap = gapByHand;
        try {
            TestPatroni.await(
                    "a synchronous standby",
                    () -> TestPatroni.request(patroni.primary(), "GET", "/cluster", "")
                            .contains("sync_standby"));
            gapByHand = switchOverByHand();
            patroni.roll().lead(patroni.replicas().getFirst().name());

            String output = runCounted(1, REBOOT_HOSTS, "-e", REBOOT_ALL);

            assertThat(output).containsOnlyOnce("is the leader");
        } finally {
            gapByHand = asynchronousGap;
            patroni.configure("{\"synchronous_mode\": null, \"synchronous_mode_strict\": null}");
        }
    }

    @Test
    @Order(4)
    void a_package_update_that_restarts_patroni_is_guarded() throws Exception {
        patroni.execEverywhere(NEWER_PATRONI);

        assertThat(runCounted(1, REBOOT_HOSTS, "-e", "etcd_reboot_only_if_needed=false"))
                .contains("may restart patroni.service");

        patroni.execEverywhere("dpkg-query -W patroni | grep -F +lab1");
    }

    @Test
    @Order(5)
    void with_replication_cut_the_primary_is_not_touched() throws Exception {
        LabHost primary = patroni.primary();
        List<String> before = patroni.startTimes();
        TestPatroni.sql(primary, "alter role replicator nologin");
        TestPatroni.sql(primary, "select pg_terminate_backend(pid) from pg_stat_replication");
        try {
            patroni.awaitStreaming(0);
            String quick = "patroni_settle_timeout=1s";

            assertThat(patroni.run(REFUSED, REBOOT_HOSTS, "-e", REBOOT_ALL, "-e", quick))
                    .contains("Patroni cannot spare " + primary.name());
            assertThat(patroni.run(REFUSED, systemd("patroni", "restarted"), "-e", quick))
                    .contains("is not streaming");
            assertThat(patroni.run(REFUSED, HEALTH, "-e", quick)).contains("is not streaming");

            assertThat(patroni.startTimes()).isEqualTo(before);
        } finally {
            TestPatroni.sql(primary, "alter role replicator login");
            patroni.awaitStreaming(2);
        }
    }

    @Test
    @Order(6)
    void a_pause_and_a_stop_of_all_members_are_refused() throws Exception {
        assertThat(patroni.run(REFUSED, systemd("patroni", "stopped"))).contains("left stopped by this playbook");
        patroni.configure("{\"pause\": true}");
        try {
            assertThat(patroni.run(REFUSED, systemd("patroni", "restarted"))).contains("the cluster is paused");
        } finally {
            patroni.configure("{\"pause\": null}");
        }
    }

    @Test
    @Order(7)
    void repair_a_failed_host_is_rolled_back_and_the_primary_stays() throws Exception {
        LabHost primary = patroni.primary();

        patroni.run(ROLLED_BACK, patroni.roll().written("broken.yml", """
            - hosts: patroni
              become: true
              serial: 1
              tasks:
                - systemd: {name: patroni, state: stopped}
                - lineinfile: {path: /etc/patroni/config.yml, line: "broken: ["}
                - systemd: {name: patroni, state: started}
            """));

        patroni.awaitStreaming(2);
        assertThat(patroni.primary()).isEqualTo(primary);
    }

    @Test
    @Order(8)
    void repair_a_stopped_replica_is_started_before_the_others_restart() throws Exception {
        TestPatroni.exec(patroni.replicas().getLast(), "systemctl stop patroni");

        runCounted(1, systemd("patroni", "restarted"));
    }

    @Test
    @Order(8)
    void repair_a_run_that_is_killed_while_a_replica_is_down_waits_for_it_when_resumed() throws Exception {
        List<String> before = patroni.startTimes();
        Path playbook = patroni.roll().written("stop-start.yml", """
            - hosts: patroni
              become: true
              serial: 1
              tasks:
                - systemd: {name: patroni, state: stopped}
                - command: {cmd: sleep 2, repeatable: true}
                - systemd: {name: patroni, state: started}
            """);
        patroni.roll().killAt("act_started.*sleep 2", playbook);
        patroni.awaitStreaming(1);

        LocalCommand.Result resumed = patroni.roll().resume();

        assertThat(resumed.status()).as(resumed.out() + resumed.err()).isZero();
        assertThat(patroni.startTimes()).doesNotContainAnyElementsOf(before).doesNotContain("");
    }

    @Test
    @Order(9)
    void repair_two_members_need_consent_and_a_single_one_gets_a_warning() throws Exception {
        LabHost removed = patroni.replicas().getLast();
        remove(removed);
        String others = "patroni:!" + removed.name();
        String all = "patroni_restart_all=true";

        assertThat(patroni.run(REFUSED, ROLLING_RESTART, "-l", others, "-e", all))
                .contains("set patroni_min_replicas=0");
        assertThat(runCounted(1, ROLLING_RESTART, "-l", others, "-e", all, "-e", "patroni_min_replicas=0"))
                .contains("no replica can take over")
                .doesNotContain("unused variable");

        for (LabHost replica : patroni.replicas()) {
            remove(replica);
        }
        assertThat(runCounted(
                        0,
                        systemd("patroni", "restarted"),
                        "-l",
                        patroni.primary().name()))
                .contains("is the only member");
    }

    /** Stops a replica, and deletes its key instead of waiting for it to expire. */
    private static void remove(LabHost replica) throws Exception {
        TestPatroni.exec(replica, "systemctl stop patroni");
        assertThat(patroni.roll()
                        .cluster()
                        .etcdctl("del", "/service/pg/members/" + replica.name())
                        .ok())
                .isTrue();
    }

    @Test
    @Order(10)
    void repair_a_cluster_that_is_down_with_its_etcd_gets_a_warning() throws Exception {
        LabHost primary = patroni.primary();
        patroni.roll().cluster().stop();
        TestPatroni.await(
                "the demotion",
                () -> TestPatroni.sql(primary, "select pg_is_in_recovery()").equals("t"));

        assertThat(patroni.rappel(
                        0, "plan", systemd("patroni", "restarted"), "--no-save", "-e", "patroni_settle_timeout=1s"))
                .contains("is not part of a running cluster");
    }

    @Test
    @Order(11)
    void a_template_unit_with_tls_and_a_password_is_guarded() throws Exception {
        patroni = TestPatroni.create(site, ClusterSpec.of(3, TestSite.NEW).tls(TlsMode.mutual(KeyFormat.PKCS8)));
        patroni.execEverywhere(SECURE);
        try {
            patroni.execEverywhere("systemctl start patroni@main");
            patroni.awaitStreaming(2);

            assertThat(runCounted(1, systemd("patroni@main", "restarted"))).doesNotContain("opensesame");
        } finally {
            patroni.execEverywhere("systemctl stop patroni@main");
        }
    }

    @Test
    @Order(12)
    void an_upgrade_of_etcd_that_would_cut_patroni_off_is_blocked() throws Exception {
        EtcdVersion old = new EtcdVersion(3, 5, 37);
        patroni = TestPatroni.create(site, ClusterSpec.of(3, old));
        Path upgrade = Command.PLAYBOOKS.resolve("etcd-upgrade-3.5-to-3.6.yml");
        String archive = "etcd_archive=" + site.release(TestSite.NEW).archive();
        LabHost host = patroni.hosts().getLast();
        patroni.rappel(0, "plan", upgrade, "--no-save", "-e", archive);

        TestPatroni.exec(host, "sed -i 's/^etcd3:/etcd:/' /etc/patroni/config.yml");
        assertThat(patroni.run(REFUSED, upgrade, "-e", archive)).contains("uses etcd's v2 API");

        TestPatroni.exec(host, "sed -i 's/^etcd:/etcd3:\\n  username: patroni/' /etc/patroni/config.yml");
        assertThat(patroni.run(REFUSED, patroni.roll().written("patch.yml", """
            - hosts: etcd
              become: true
              tasks:
                - patroni.supports_etcd: {from: 3.5.27, to: 3.5.37, authentication: true}
            """)))
                .contains("Patroni 3.0.2 cannot authenticate with etcd 3.5.37");
    }
}
