package dev.rappel.modules.etcd.job.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class UnreachableHostsCheckTest {
    @Test
    void unreachable_replacements_block_even_if_an_odd_number_of_voters_remains() {
        for (int listed : List.of(5, 3)) {
            assertThatThrownBy(() -> check(
                            new FakeCluster(5, listed, 3), Map.of("h6", "10.0.0.6", "h7", "10.0.0.7"), "m4", "m5"))
                    .hasMessageContaining("fewer voters")
                    .isInstanceOfSatisfying(
                            Failure.class, no -> assertThat(no.help()).endsWith("-l 'all:!h6:!h7'"));
        }
    }

    @Test
    void only_the_host_at_a_lost_members_address_may_be_unreachable() throws Exception {
        FakeCluster cluster = new FakeCluster(3, 3, 2);
        check(cluster, Map.of("h3", "10.0.0.3"), "m3");
        check(cluster, Map.of("h3", "kv3.test"), "3");
        assertThatThrownBy(() -> check(cluster, Map.of("h3", "10.0.0.3", "h4", "kv4.test"), "m3"))
                .hasMessageStartingWith("h4 cannot be reached");
        assertThatThrownBy(() -> check(new FakeCluster(3, 3, 3), Map.of("h4", "10.0.0.4")))
                .hasMessageStartingWith("h4 cannot be reached");
    }

    @Test
    void a_host_with_another_ssh_address_is_identified_by_its_name() throws Exception {
        FakeCluster cluster = new FakeCluster(3, 3, 2);
        check(cluster, Map.of("m3", "192.0.2.3"), "3");
        check(cluster, Map.of("h3", "192.0.2.3"), "m3", "h3");
    }

    @Test
    void a_run_can_be_resumed_after_the_lost_member_was_removed() throws Exception {
        FakeCluster cluster = new FakeCluster(3, 2, 2);
        check(cluster, Map.of("h3", "10.0.0.3"), "m3");
        check(cluster, Map.of("h3", "10.0.0.3"), "79183e013002fcef");
        assertThatThrownBy(() -> check(cluster, Map.of("h3", "10.0.0.3")))
                .hasMessageStartingWith("h3 cannot be reached");
    }

    private static void check(FakeCluster cluster, Map<String, String> unreachable, String... remove) throws Exception {
        MemberLocator locator = cluster.locator();
        UnreachableHostsCheck.check(
                unreachable.keySet().stream().sorted().toList(),
                unreachable,
                locator.resolve(List.of(remove)),
                locator);
    }
}
