package dev.rappel.modules.etcd.job.restore;

import static dev.rappel.modules.etcd.job.restore.RestoreFixtures.data;
import static dev.rappel.modules.etcd.job.restore.RestoreFixtures.host;
import static dev.rappel.modules.etcd.job.restore.RestoreFixtures.listed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.PortReason;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.StatusBuilder;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.InitialCluster;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.job.restore.ExcludedMemberProbe.Finding;
import dev.rappel.testkit.LocalHost;
import java.nio.channels.ByteChannel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ExcludedMemberTest {
    private final List<MemberToRestore> hosts = List.of(host(
            "a",
            data("c1", Set.of(), 9, "a", "b"),
            Map.of(),
            "--initial-cluster a=http://a:2380,b=http://b:2380,c=http://c:2380 --advertise-client-urls"
                    + " https://a:4001"));
    private final List<ExcludedMember> excluded =
            ExcludedMember.of(hosts, "a=http://a:2380", List.of(), Map.of("host-b", "b", "d", "fd00::4"));

    @Test
    void hosts_without_data_know_the_members_from_a_snapshot_of_their_own_cluster() {
        List<MemberToRestore> empty = List.of(RestoreFixtures.host(
                "a", StoredData.NONE, Map.of(), "--initial-cluster a=http://a:2380,b=http://old:2380"));
        ListedMember b = RestoreFixtures.listed("b");

        assertThat(ExcludedMember.of(empty, "a=http://a:2380", List.of(RestoreFixtures.listed("a"), b), Map.of()))
                .extracting(ExcludedMember::peerUrl)
                .containsExactly("http://b:2380");
        assertThat(ExcludedMember.of(empty, "a=http://a:2380", List.of(b), Map.of()))
                .extracting(ExcludedMember::peerUrl)
                .containsExactly("http://old:2380");
    }

    @Test
    void data_configuration_and_inventory_name_each_member_once() {
        assertThat(excluded)
                .map(member -> member.source() + " " + member + " " + member.clientUrls())
                .containsExactly(
                        "DATA b (http://b:2380) [http://b:2379]",
                        "CONFIGURATION c (http://c:2380) [https://c:4001]",
                        "INVENTORY d (http://[fd00::4]:2380) [https://[fd00::4]:4001]");
    }

    @Test
    void a_member_of_the_same_cluster_that_serves_blocks_whatever_names_it() {
        assertThat(excluded)
                .allMatch(member -> serving(member, 0xc1, "z").problem(hosts).isPresent());
    }

    @Test
    void another_cluster_blocks_only_if_it_has_one_of_our_members() {
        assertThat(excluded)
                .allMatch(member -> serving(member, 0xc2, "z").problem(hosts).isEmpty());
        assertThat(excluded)
                .allMatch(member -> serving(member, 0xc2, "a").problem(hosts).isPresent());
        assertThat(serving(excluded.getFirst(), 0xc2, "b").problem(hosts)).isPresent();
    }

    @Test
    void one_that_runs_but_cannot_be_queried_blocks_and_one_that_is_down_does_not() {
        assertThat(Finding.values())
                .filteredOn(finding -> new ExcludedMemberProbe(
                                excluded.getFirst(), finding, Optional.empty(), List.of(), "")
                        .problem(hosts)
                        .isPresent())
                .containsExactly(Finding.SERVES, Finding.UNKNOWN, Finding.NOT_PROBED);
    }

    @Test
    void a_probe_that_was_never_sent_blocks() throws Exception {
        assertThat(probeFailingWith(PortReason.FORWARDING_FORBIDDEN).problem(hosts))
                .isPresent();
        assertThat(probeFailingWith(Failure.Reason.UNKNOWN).problem(hosts)).isPresent();
        assertThat(probeFailingWith(PortReason.NO_ROUTE).problem(hosts)).isEmpty();
        assertThat(probeFailingWith(PortReason.TIMEOUT).problem(hosts)).isEmpty();
        assertThat(probeFailingWith(PortReason.CONNECTION_REFUSED).problem(hosts))
                .isEmpty();
    }

    private ExcludedMemberProbe probeFailingWith(Failure.Reason reason) throws Exception {
        HostAccess via = new LocalHost() {
            @Override
            public String name() {
                return "a";
            }

            @Override
            public ByteChannel connect(String address, int port, Duration deadline) throws Failure {
                throw Failure.of(Failure.Kind.FAILED, "cannot connect").reason(reason);
            }
        };
        return ExcludedMemberProbe.all(excluded, List.of(via), MemberAccess.DEFAULTS, _ -> false, Duration.ofSeconds(9))
                .getFirst();
    }

    static ExcludedMemberProbe serving(ExcludedMember member, long cluster, String lists) {
        MemberStatus status =
                StatusBuilder.member(1).cluster(cluster).revision(9).build();
        return new ExcludedMemberProbe(member, Finding.SERVES, Optional.of(status), List.of(listed(lists)), "");
    }

    @Test
    void stray_quotes_in_initial_cluster_name_no_further_member() {
        for (String option : List.of(
                "a=\"http://a:2380\",b=\"http://b:2380\"",
                "\"a=http://a:2380,b=http://b:2380\"",
                "'a=http://a:2380', 'b=http://b:2380'",
                "a=\\\"http://a:2380\\\",b=\\\"http://b:2380\\\"")) {
            assertThat(InitialCluster.peerUrls(option))
                    .as(option)
                    .isEqualTo(Map.of("a", List.of("http://a:2380"), "b", List.of("http://b:2380")));
        }
    }

    @Test
    void a_configured_url_that_cannot_be_probed_is_traced_to_its_option() {
        assertThat(ExcludedMemberProbe.withoutStatus(excluded.get(1), Finding.NOT_PROBED, "")
                        .problem(hosts)
                        .orElseThrow()
                        .help())
                .contains("initial-cluster on a");
    }
}
