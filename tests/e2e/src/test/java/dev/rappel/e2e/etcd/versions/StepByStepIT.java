package dev.rappel.e2e.etcd.versions;

import static dev.rappel.e2e.etcd.TestSite.NEW;
import static dev.rappel.e2e.etcd.TestSite.OLD;
import static dev.rappel.testkit.ExitCodes.NEEDS_ATTENTION;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static dev.rappel.testkit.ExitCodes.ROLLED_BACK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.Outage;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Playbooks written by hand from basic tasks, on a cluster under load. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("versions")
@Tag("slow")
final class StepByStepIT {
    private static final Path TUTORIAL = Command.PLAYBOOKS.resolve("downgrade-step-by-step.yml");

    /**
     * Installs a package that ships etcd's unit and restarts it on upgrade, and offers a newer one.
     */
    private static final String PACKAGE = """
        set -e
        mkdir -p /srv/repo /tmp/deb/DEBIAN /tmp/deb/usr/lib/systemd/system && cd /srv/repo
        cp "$(systemctl show --value -p FragmentPath etcd)" /tmp/deb/usr/lib/systemd/system/
        printf '#!/bin/sh\\nsystemctl daemon-reload\\n[ -z "$2" ] || systemctl restart etcd\\n' > /tmp/deb/DEBIAN/postinst
        chmod 755 /tmp/deb/DEBIAN/postinst
        for v in 1.0 2.0; do
          printf 'Package: lab-etcd\\nVersion: %s\\nArchitecture: all\\nMaintainer: lab\\nDescription: test\\n' \
            $v > /tmp/deb/DEBIAN/control
          dpkg-deb --root-owner-group -b /tmp/deb lab-etcd.deb
          [ $v != 1.0 ] || dpkg -i lab-etcd.deb
        done
        {
          dpkg-deb -f lab-etcd.deb
          echo "Filename: ./lab-etcd.deb"
          echo "Size: $(stat -c %s lab-etcd.deb)"
          echo "SHA256: $(sha256sum < lab-etcd.deb | cut -d ' ' -f 1)"
        } > Packages
        rm -f /etc/apt/sources.list /etc/apt/sources.list.d/*
        echo 'deb [trusted=yes] file:/srv/repo ./' > /etc/apt/sources.list.d/lab.list
        """;

    private static TestSite site;

    private TestRoll roll;
    private LoadClient clients;

    @BeforeAll
    static void up(TestSite shared) {
        site = shared;
    }

    @BeforeEach
    void clusterUnderLoad() throws Exception {
        roll = site.cluster(ClusterSpec.of(3, OLD).tls(TlsMode.mutual(KeyFormat.PKCS8)));
        roll.lead("etcd2");
        clients = LoadClient.start(roll.load("roll/").perSecond(100));
    }

    @AfterEach
    void noWriteIsLost() throws Exception {
        try (LoadClient stopping = clients) {
            LoadReport report = stopping.stop();
            System.out.println(report.text());
            assertThat(report.verdict()).as(report.text()).isEqualTo(LoadReport.Verdict.KEPT);
        }
    }

    private LocalCommand.Result expect(int status, String verb, Path playbook, String... options) throws Exception {
        LocalCommand.Result result = roll.rappel(verb, playbook, options);
        assertThat(result.status()).as(result.out() + result.err()).isEqualTo(status);
        return result;
    }

    private void assertRolledWithLeaderLast() throws Exception {
        List<Outage> outages = Outage.of(roll);
        assertThat(outages).extracting(Outage::host).containsExactly("etcd1", "etcd3", "etcd2");
        for (int i = 1; i < outages.size(); i++) {
            assertThat(outages.get(i).from()).isGreaterThan(outages.get(i - 1).to());
        }
    }

    @Test
    void the_tutorial_downgrades_one_member_at_a_time_with_the_leader_last() throws Exception {
        expect(0, "run", TUTORIAL, "-y");

        roll.assertAllOn(NEW.toString());
        assertRolledWithLeaderLast();
        assertThat(expect(0, "plan", TUTORIAL, "--detailed-exitcode").out()).contains("No changes");
    }

    @Test
    void a_member_that_does_not_start_is_rolled_back_and_one_left_stopped_is_started_by_the_next_run()
            throws Exception {
        String dropIn = "/etc/systemd/system/etcd.service.d/zz-test.conf";
        roll.host("etcd1").putText("""
            [Service]
            ExecStartPre=/bin/sh -c '/usr/local/bin/etcd --version | grep -q "Version: 3.7"'
            """, dropIn, "0644", "root:root");
        assertThat(roll.host("etcd1").exec("systemctl daemon-reload").ok()).isTrue();

        expect(ROLLED_BACK, "run", TUTORIAL, "-y");
        assertThat(roll.versions().values()).containsOnly(OLD.toString());

        String repairAndStop = "rm \"$1\" && systemctl daemon-reload && systemctl stop etcd";
        assertThat(roll.host("etcd1").exec(repairAndStop, dropIn).ok()).isTrue();
        expect(0, "run", TUTORIAL, "-y");
        roll.assertAllOn(NEW.toString());
    }

    @Test
    void a_command_that_reboots_the_host_is_waited_for() throws Exception {
        Path playbook = roll.written("reboot.yml", """
            - hosts: etcd
              become: true
              tasks:
                - shell:
                    cmd: systemctl reboot; [ {{inventory_hostname}} != etcd3 ] || sleep 600
                    disrupts: host
            """);

        expect(0, "run", playbook, "-y");

        roll.assertAllOn(OLD.toString());
        assertRolledWithLeaderLast();
    }

    @Test
    void a_package_that_restarts_the_member_is_upgraded_on_one_host_at_a_time() throws Exception {
        for (String host : roll.hosts()) {
            assertThat(roll.host(host).exec(PACKAGE).ok()).isTrue();
        }
        Path playbook = roll.written("upgrade.yml", """
            - hosts: etcd
              become: true
              tasks:
                - systemd: {daemon_reload: true}
                - package: {name: "*", state: latest, update_cache: true}
            """);

        assertThat(expect(0, "run", playbook, "-y").out()).contains("may restart etcd.service");

        assertRolledWithLeaderLast();
        expect(0, "plan", playbook, "--detailed-exitcode");
    }

    @Test
    void a_rollback_neither_starts_a_binary_that_is_too_old_nor_hides_a_stopped_member() throws Exception {
        Path coldBackup = roll.written("backup.yml", """
            - {hosts: etcd, become: true, tasks: [systemd: {name: etcd, state: stopped}, command: sync]}
            - {hosts: etcd, become: true, tasks: [systemd: {name: etcd, state: started}]}
            """);
        assertThat(expect(REFUSED, "plan", coldBackup).out()).contains("remains stopped until this task");

        String dropIn = "/etc/systemd/system/etcd.service.d/zz-test.conf";
        String neverStarts = "[Unit]\\nConditionPathExists=/missing\\n";
        Path reboot = roll.written("reboot.yml", """
            - hosts: etcd1
              become: true
              tasks:
                - file: {path: /etc/systemd/system/etcd.service.d, state: directory}
                - copy: {dest: %s, content: "%s"}
                - reboot:
            """.formatted(dropIn, neverStarts));
        LocalCommand.Result back = expect(ROLLED_BACK, "run", reboot, "-y");
        assertThat(back.out() + back.err()).contains("the rollback left etcd serving");
        assertThat(roll.cluster().status().isHealthy()).isTrue();

        // If the run has not written the drop-in, its rollback has no reason to start the unit.
        Operator.exec(roll, "etcd1", "printf '%s' | install -D -m 644 /dev/stdin %s".formatted(neverStarts, dropIn));
        LocalCommand.Result down = expect(NEEDS_ATTENTION, "run", reboot, "-y");
        assertThat(down.out() + down.err()).contains("start etcd.service on etcd1");
        Operator.exec(roll, "etcd1", "rm " + dropIn + "; systemctl daemon-reload; systemctl start etcd.service");

        expect(0, "run", TUTORIAL, "-y");
        Path upgrade = roll.written("upgrade.yml", """
            - hosts: etcd
              become: true
              serial: 1
              tasks:
                - etcd.stop:
                - etcd.binary: {version: "3.7", back: true}
                - etcd.start:
                - wait_for: {path: /run/never, timeout: 15}
                  when: inventory_hostname == 'etcd3'
            """);
        expect(0, "run", upgrade, "-y", "-l", "etcd1,etcd2");
        LocalCommand.Result tooNew = expect(NEEDS_ATTENTION, "run", upgrade, "-y", "-l", "etcd3");
        assertThat(tooNew.out() + tooNew.err()).contains("the data is already at version 3.7");
        roll.assertAllOn(OLD.toString());
    }
}
