package dev.rappel.e2e.etcd.restore;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static dev.rappel.testkit.ExitCodes.STALE_PLAN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.host.LabHost;
import dev.rappel.testkit.LabTest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Two sites, each on one host, whose clusters have the same ID because their peer URLs are on localhost. */
@LabTest
@Tag("maintenance")
@Tag("slow")
@ExtendWith(SharedLab.class)
final class SameClusterIdIT {
    /** Starts an empty cluster of the members $1, such as "1 2", and writes the site's name $3 times. */
    private static final String START = """
        set -e
        systemctl stop etcd 'member-*'
        rm -rf /var/lib/member-*
        peers=$(for n in $1; do printf 'm%s=http://localhost:%s2380,' $n $n; done)
        for n in $1; do
          systemd-run --collect --unit member-$n etcd --name m$n --data-dir /var/lib/member-$n --initial-cluster "${peers%,}" \
            --listen-peer-urls http://localhost:${n}2380 --initial-advertise-peer-urls http://localhost:${n}2380 \
            --listen-client-urls http://localhost:${n}2379 --advertise-client-urls http://localhost:${n}2379
        done
        for n in $(seq $3); do etcdctl --endpoints localhost:12379 --dial-timeout 30s --command-timeout 30s put site $2; done
        """;

    private static TestSite site;
    private static TestRoll roll;

    @BeforeAll
    static void up(TestSite shared) throws Exception {
        site = shared;
        roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
    }

    @Test
    void each_site_keeps_its_own_snapshots_and_plans() throws Exception {
        startSites("1");
        assertThat(rappel(REFUSED, "run etcd-backup -y -i sites.yml")).contains("several clusters");

        String backup = "run etcd-backup -y -i sites.yml --each site -e etcd_backup_keep=1 --metrics backup.prom";
        rappel(0, backup);
        assertThat(rappel(0, backup + " --cluster north"))
                .contains("kept 1 snapshot with the same cluster ID", "0 changed")
                .doesNotContain("has lost data", "1 changed");
        rappel(0, backup);
        assertThat(sitesOfSnapshots()).containsExactlyInAnyOrder("north", "south");
        assertThat(roll.directory().resolve("backup.prom"))
                .content()
                .containsPattern("snapshot_revision\\{.*north.*} 3")
                .containsPattern("snapshot_revision\\{.*south.*} 6")
                .doesNotContainPattern("before_data_loss\\{.*} [1-9]");

        for (Path snapshot : BackupIT.files(roll, ".db")) {
            String plan = rappel(
                    0,
                    "plan etcd-restore -i sites.yml -l north1 -e etcd_restore_while_serving=true -e etcd_snapshot="
                            + snapshot);
            assertThat(plan.contains("taken on other machines"))
                    .as(plan)
                    .isEqualTo(siteOf(snapshot).equals("south"));
        }

        rappel(0, "plan etcd-backup -i sites.yml --each site --cluster north --out north.json");
        LabHost north = site.host("etcd1");
        assertThat(north.exec("printf '%032d\\n' 7 >/etc/machine-id").ok()).isTrue();
        assertThat(rappel(STALE_PLAN, "run north.json -y")).contains("the machine ID differs");

        start(north, "1", "empty", 1);
        assertThat(rappel(0, backup + " --cluster north")).contains("has lost data");
        assertThat(sitesOfSnapshots()).containsExactlyInAnyOrder("north", "south", "empty");
    }

    @Test
    void a_fleet_does_not_take_them_for_parts_of_one_cluster() throws Exception {
        startSites("1 2");

        assertThat(rappel(0, "run etcd-health -i sites.yml --each site")).doesNotContain("divides");
    }

    private static void startSites(String members) throws Exception {
        StringBuilder hosts = new StringBuilder("etcd:\n  hosts:\n");
        for (LabHost host : site.hosts().subList(0, 2)) {
            boolean isNorth = host.name().equals("etcd1");
            String name = isNorth ? "north" : "south";
            start(host, members, name, isNorth ? 2 : 5);
            for (String member : members.split(" ", -1)) {
                hosts.append(
                        "    %s%s: {ansible_host: %s, ansible_port: %d, ansible_user: %s, site: %s, etcd_unit: member-%s}\n"
                                .formatted(name, member, host.address(), host.port(), host.user(), name, member));
            }
        }
        String inventory = Files.readString(roll.inventory());
        roll.written("sites.yml", hosts + inventory.substring(inventory.indexOf("  vars:")));
    }

    private static void start(LabHost host, String members, String name, int writes) throws Exception {
        LocalCommand.Result result = host.exec(START, members, "site-" + name, String.valueOf(writes));
        assertThat(result.ok()).as(result.err()).isTrue();
    }

    private static List<String> sitesOfSnapshots() throws Exception {
        List<String> sites = new ArrayList<>();
        for (Path snapshot : BackupIT.files(roll, ".db")) {
            sites.add(siteOf(snapshot));
        }
        return sites;
    }

    private static String siteOf(Path snapshot) throws Exception {
        String content = Files.readString(snapshot, StandardCharsets.ISO_8859_1);
        return Stream.of("north", "south", "empty")
                .filter(name -> content.contains("site-" + name))
                .collect(Collectors.joining(","));
    }

    private static String rappel(int status, String arguments) throws Exception {
        LocalCommand.Result result = new Command(roll.directory()).run(List.of(arguments.split(" ", -1)));
        assertThat(result.status()).as(result.out() + result.err()).isEqualTo(status);
        return result.out() + result.err();
    }
}
