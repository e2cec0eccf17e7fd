package dev.rappel.e2e.etcd.maintenance;

import static dev.rappel.e2e.etcd.TestSite.OLD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Outage;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An update that needs a reboot, on all hosts of a cluster with clients. */
@LabTest
@Tag("maintenance")
@Tag("slow")
public final class HostRebootsIT {
    private static final Path PLAYBOOK = Command.PLAYBOOKS.resolve("etcd-reboot-hosts.yml");

    /** Offers an update that requires a reboot, like a kernel, and installs the older version. */
    public static final String KERNEL = """
        mkdir -p /srv/repo /tmp/kernel/DEBIAN && cd /srv/repo
        printf '#!/bin/sh\\ntouch /run/reboot-required\\n' > /tmp/kernel/DEBIAN/postinst
        chmod 755 /tmp/kernel/DEBIAN/postinst
        for v in 1.0 2.0; do
          printf 'Package: lab-kernel\\nVersion: %s\\nArchitecture: all\\nMaintainer: lab <lab@example.com>\\nDescription: test\\n' \
            $v > /tmp/kernel/DEBIAN/control
          dpkg-deb --root-owner-group -b /tmp/kernel lab-kernel.deb
          [ $v != 1.0 ] || dpkg -i lab-kernel.deb
        done
        rm -f /run/reboot-required /etc/apt/sources.list
        { dpkg-deb -f lab-kernel.deb
          echo "Filename: ./lab-kernel.deb"
          echo "Size: $(stat -c %s lab-kernel.deb)"
          echo "SHA256: $(sha256sum < lab-kernel.deb | cut -d ' ' -f 1)"
        } > Packages
        echo 'deb [trusted=yes] file:/srv/repo ./' > /etc/apt/sources.list.d/lab.list
        """;

    @Test
    void hosts_are_updated_and_rebooted_one_at_a_time_without_data_loss() throws Exception {
        TestSite site = TestSite.up(LabName.of("reboots"), 3, HostOptions.standard());
        try {
            TestRoll roll = site.cluster(ClusterSpec.of(3, OLD).tls(TlsMode.mutual(KeyFormat.PKCS8)));
            for (String host : roll.hosts()) {
                LocalCommand.Result installed = roll.host(host).exec(KERNEL);
                assertThat(installed.ok()).as(installed.err()).isTrue();
            }
            roll.lead("etcd2");
            Map<String, String> before = boots(roll);
            LocalCommand.Result run;
            LoadReport report;
            try (LoadClient clients = LoadClient.start(roll.load("roll/").perSecond(200))) {
                run = roll.rappel("run", PLAYBOOK, "-y");
                report = clients.stop();
            }
            System.out.println(report.text());

            assertThat(run.status()).as(run.out() + run.err()).isZero();
            assertThat(run.out()).contains("lab-kernel 1.0 → 2.0", "3 restarts");
            assertThat(report.verdict()).as(report.text()).isEqualTo(LoadReport.Verdict.KEPT);
            assertThat(report.leadership().changes()).isEqualTo(1);
            assertThat(roll.rolled(1)).containsExactly("etcd1", "etcd3", "etcd2");
            assertThat(boots(roll)).allSatisfy((host, boot) -> assertThat(boot).isNotEqualTo(before.get(host)));
            assertThat(Outage.of(roll)).extracting(Outage::host).containsExactly("etcd1", "etcd3", "etcd2");

            LocalCommand.Result again = roll.rappel("plan", PLAYBOOK, "--detailed-exitcode");
            assertThat(again.status()).as(again.out() + again.err()).isZero();
        } finally {
            site.down();
        }
    }

    /** The start time of PID 1 on each host, which a reboot changes even in a container. */
    private static Map<String, String> boots(TestRoll roll) throws Exception {
        Map<String, String> boots = new TreeMap<>();
        for (String host : roll.hosts()) {
            boots.put(
                    host, roll.host(host).exec("cut -d ' ' -f 22 /proc/1/stat").out());
        }
        return boots;
    }
}
