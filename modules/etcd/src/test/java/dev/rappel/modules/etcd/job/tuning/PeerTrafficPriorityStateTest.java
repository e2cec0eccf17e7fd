package dev.rappel.modules.etcd.job.tuning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ScriptResult;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Whose queues an interface has, and the unit that sets ours. */
final class PeerTrafficPriorityStateTest {
    private static PeerTrafficPriorityState state(String... lines) throws Exception {
        return PeerTrafficPriorityState.parse(
                new ScriptResult(0, String.join("\n", lines), ""),
                new TreeSet<>(List.of(2380)),
                new TreeSet<>(List.of(2379, 2380)));
    }

    private static Optional<String> refusal(String... lines) throws Exception {
        return state(lines).refusal().map(change -> change instanceof Change.Blocked<?> no ? no.why() : "");
    }

    @Test
    void the_kernels_own_queues_give_way_and_others_do_not() throws Exception {
        for (String kernels : List.of(
                "eth0 qdisc noqueue 0: root refcnt 2 ",
                "eth0 qdisc mq 0: root ",
                "eth0 qdisc fq_codel 0: root refcnt 2 limit 10240p ",
                "eth0 ")) {
            assertThat(refusal("tc=/sbin/tc", "queue=" + kernels)).as(kernels).isEmpty();
        }
        assertThat(refusal("tc=/sbin/tc", "queue=eth0 qdisc fq 8001: root refcnt 2 "))
                .contains("another tool manages the queues of eth0: qdisc fq 8001: root refcnt 2");
        assertThat(refusal("tc=/sbin/tc", "queue=vlan7 ", "below=vlan7 eth0"))
                .hasValueSatisfying(
                        why -> assertThat(why).contains("routed through vlan7", "underlying interface eth0"));
        assertThat(refusal("tc=", "queue=eth0 ")).isPresent();
    }

    @Test
    void a_filter_that_is_there_twice_is_a_fault() throws Exception {
        String queue = "queue=eth0 qdisc prio 2380: root refcnt 2 bands 3 ";
        assertThat(state("state=active enabled", queue, "filters=eth0 8").inForce())
                .isTrue();
        assertThat(state("state=active enabled", queue, "filters=eth0 9").inForce())
                .isFalse();
        assertThat(state("state=active disabled", queue, "filters=eth0 8").inForce())
                .isFalse();
    }

    @Test
    void clients_go_to_a_lower_band_and_a_shared_port_counts_as_the_peers() throws Exception {
        String unit = state("tc=/sbin/tc", "queue=eth0 ").wanted();
        assertThat(unit)
                .contains("dev eth0 parent 2380: protocol ip prio 1 u32 match ip sport 2380 0xffff flowid 2380:1")
                .contains("protocol ipv6 prio 4 u32 match ip6 dport 2379 0xffff flowid 2380:2")
                .doesNotContain("2380 0xffff flowid 2380:2");
        assertThat(state("tc=/sbin/tc").wanted()).isEmpty();
    }
}
