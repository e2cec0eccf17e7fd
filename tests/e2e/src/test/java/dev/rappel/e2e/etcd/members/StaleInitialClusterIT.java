package dev.rappel.e2e.etcd.members;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A guard that cannot query its member finds the peers in the database, not in {@code initial-cluster}. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
@Tag("slow")
final class StaleInitialClusterIT {
    @Test
    void closed_ports_at_former_addresses_do_not_prove_that_the_quorum_is_lost(TestSite site) throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        Operator.exec(roll, "etcd1", """
            sed -i -E 's#(etcd[23]=http://[0-9.]+):2380#\\1:2399#g' /etc/systemd/system/etcd.service
            grep -q :2399 /etc/systemd/system/etcd.service
            systemctl daemon-reload; systemctl restart etcd
            """);
        Operator.exec(roll, "etcd2", "systemctl stop etcd");
        Path restart = roll.written(
                "restart.yml", "[{hosts: etcd1, become: true, tasks: [{systemd: {name: etcd, state: restarted}}]}]");
        Operator.exec(roll, "etcd1", """
            nft add table inet no_local
            nft add chain inet no_local output '{ type filter hook output priority -10; }'
            nft add rule inet no_local output oif lo tcp dport 2379-2380 reject with tcp reset
            """);
        try {
            assertThat(Operator.run(roll, REFUSED, restart))
                    .contains("the quorum may depend on this member; not running: etcd2");
        } finally {
            Operator.exec(roll, "etcd1", "nft delete table inet no_local");
        }
    }
}
