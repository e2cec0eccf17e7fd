package dev.rappel.e2e.fleet;

import static dev.rappel.testkit.ExitCodes.FAILED;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static dev.rappel.testkit.ExitCodes.ROLLED_BACK;
import static dev.rappel.testkit.ExitCodes.UNREACHABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.host.LabHost;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Patches six clusters on six hosts under load. c1, c3 and c5 share three hosts, and the others the other three. */
@LabTest
@Tag("versions")
@Tag("slow")
final class FleetIT {
    private static final String REJECT_NEW_BINARY = """
        mkdir -p /etc/systemd/system/etcd-c4.service.d
        printf '[Service]\\nExecStartPre=/bin/sh -c "/opt/etcd-c4/etcd --version | grep -q 3.6.17"\\n' \\
          > /etc/systemd/system/etcd-c4.service.d/pin.conf
        systemctl daemon-reload; systemctl restart etcd-c4
        """;

    @TempDir
    private Path directory;

    @Test
    void waves_keep_every_write_and_the_failure_budget() throws Exception {
        TestSite site = TestSite.up(LabName.of("fleet"), 6, HostOptions.standard());
        try (TestFleet fleet = new TestFleet(site)) {
            for (int i = 1; i <= 6; i++) {
                fleet.add("c" + i, site.hosts().subList(i % 2 == 1 ? 0 : 3, i % 2 == 1 ? 3 : 6));
            }
            for (LabHost host : site.hosts().subList(3, 6)) {
                host.script(REJECT_NEW_BINARY).expect();
            }
            String inventory = fleet.inventory()
                    .replace(
                            "ansible_user: ops",
                            "ansible_user: ops, ansible_ssh_common_args: -F "
                                    + site.host("etcd1").directory().sshConfig());
            Files.writeString(
                    directory.resolve("fleet.yml"), inventory.replace("cluster: c6", "cluster: c6, ansible_port: 1"));
            fleet.startLoad();
            mixedUpClustersAreBlocked(site, inventory);
            theRacksOfOneClusterAreNotHealthyClusters(inventory);

            String plan = rappel(
                    UNREACHABLE,
                    "plan",
                    "etcd-patch",
                    "-i",
                    "fleet.yml",
                    "--each",
                    "cluster",
                    "--out",
                    "plan.json",
                    "-e",
                    "etcd_archive=" + site.release(TestFleet.TO).archive());
            assertThat(plan).contains("Fleet: 5 clusters to change, 1 unreachable.", "Run it: rappel run plan.json");

            new Command(directory)
                    .killAt(
                            "(?m)^(?=.*act_started)(?=.*Restart the member)(?=.*\"cluster\":\"c2\")",
                            List.of(
                                    "run",
                                    "plan.json",
                                    "-y",
                                    "--waves",
                                    "1,2,1",
                                    "--wave-soak",
                                    "2s",
                                    "--name",
                                    "patch"));
            assertThat(states())
                    .containsEntry("c1", "done 1")
                    .containsEntry("c2", "interrupted 2")
                    .containsEntry("c4", "pending 0");

            assertThat(rappel(ROLLED_BACK, "resume", "-y"))
                    .contains("1 cluster failed, and --max-failed is 0", "rappel resume ");
            assertThat(states().values())
                    .containsExactly("done 1", "done 2", "done 2", "failed 3", "pending 0", "skipped 0");
            assertThat(fleet.versions("c5")).containsOnly(TestFleet.FROM.toString());

            String rollback = Operator.remedy(
                            rappel(ROLLED_BACK, "resume", "-y", "--max-failed", "1"), "roll back: +rappel (run .*)")
                    .group(1);
            assertThat(states().values())
                    .containsExactly("done 1", "done 2", "done 2", "failed 3", "done 4", "skipped 0");
            rappel(
                    0,
                    (rollback.replace(
                                            "OLD_ARCHIVE",
                                            site.release(TestFleet.FROM)
                                                    .archive()
                                                    .toString()) + " -y")
                            .split(" ", -1));
            for (String cluster : List.of("c1", "c2", "c3", "c4", "c5", "c6")) {
                assertThat(fleet.versions(cluster))
                        .as(cluster)
                        .containsOnly((cluster.matches("c[46]") ? TestFleet.FROM : TestFleet.TO).toString());
            }
            fleet.assertNoWriteLost();

            assertThat(rappel(UNREACHABLE, "run", "etcd-health", "-i", "fleet.yml", "--each", "etcd"))
                    .containsPattern("c4 +healthy +3/3 +3.6.17 ")
                    .containsPattern("c5 +healthy +3/3 +3.6.18 ")
                    .containsPattern("c6 +unreachable");
            rappel(0, "report", "--out", "report.html", "patch");
            assertThat(directory.resolve("report.html")).content().contains("etcd-patch on 6 clusters", "rolled back");

            aMemberThatHangsDuringTheSoakStopsTheFleet(site);
        } finally {
            site.down();
        }
    }

    private void mixedUpClustersAreBlocked(TestSite site, String inventory) throws Exception {
        Files.writeString(
                directory.resolve("mixed.yml"),
                inventory
                        .replace("c1-etcd1: {", "c1-etcd1: {cluster: c3, ")
                        .replace("c3-etcd1: {", "c3-etcd1: {cluster: c1, "));
        String archive = "etcd_archive=" + site.release(TestFleet.TO).archive();
        assertThat(rappel(
                        REFUSED,
                        "run",
                        "etcd-patch",
                        "-y",
                        "-i",
                        "mixed.yml",
                        "--each",
                        "cluster",
                        "-l",
                        "c1,c3",
                        "-e",
                        archive))
                .contains("2 blocked");
    }

    private void theRacksOfOneClusterAreNotHealthyClusters(String inventory) throws Exception {
        Files.writeString(directory.resolve("racks.yml"), inventory.replaceAll("c1-etcd(\\d): \\{", "$0rack: r$1, "));

        assertThat(rappel(REFUSED, "run", "etcd-health", "-i", "racks.yml", "--each", "rack", "-l", "c1"))
                .contains("--each rack divides one cluster", "3 blocked");
    }

    private void aMemberThatHangsDuringTheSoakStopsTheFleet(TestSite site) throws Exception {
        Files.writeString(directory.resolve("hang.yml"), """
            - hosts: etcd
              become: true
              tasks:
                - shell: setsid -f /opt/hang {{etcd_unit}} >/dev/null 2>&1
                  run_once: true
            """);
        LabHost host = site.host("etcd1");
        host.putText("#!/bin/sh\nsleep 5; kill -STOP $(systemctl show -P MainPID $1)\n", "/opt/hang", "0755", "root");

        assertThat(rappel(
                        FAILED,
                        "run",
                        "hang.yml",
                        "-y",
                        "-i",
                        "fleet.yml",
                        "--each",
                        "cluster",
                        "-l",
                        "c1,c2",
                        "--wave-soak",
                        "8s"))
                .contains("c1-etcd1: etcd-c1 is running, but is not a healthy member", "c1 failed in the first wave");
        assertThat(states().values()).containsExactly("unhealthy 1", "pending 0");

        String archive = "etcd_archive=" + site.release(TestFleet.TO).archive();
        assertThat(rappel(
                        FAILED,
                        "plan",
                        "etcd-patch",
                        "--no-save",
                        "-i",
                        "fleet.yml",
                        "--each",
                        "cluster",
                        "-l",
                        "c1",
                        "-e",
                        archive))
                .contains("already has this change, and is unhealthy");

        host.script("kill -CONT $(systemctl show -P MainPID etcd-c1)").expect();
        rappel(0, "resume", "-y");
        assertThat(states().values()).containsExactly("done 1", "done 2");
    }

    private Map<String, String> states() throws Exception {
        return TestFleet.states(rappel(0, "status", "--json"));
    }

    private String rappel(int status, String... arguments) throws Exception {
        LocalCommand.Result result = new Command(directory).run(List.of(arguments));
        assertThat(result.status()).as(result.out() + result.err()).isEqualTo(status);
        return result.out() + result.err();
    }
}
