package dev.rappel.modules.etcd.job.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.MachineIdentity;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.modules.etcd.ClusterStates;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.testkit.LocalHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class SnapshotHostTest {
    /** Two hosts that report the same member. */
    private static final ClusterState TWINS = new ClusterState(
            Stream.of("h1", "h2")
                    .<MemberReport>map(host -> new MemberReport.Answered(
                            host, ClusterStates.status(1, 1), "3.7.0", List.of(), List.of(), Optional.empty()))
                    .toList(),
            Map.of());

    private boolean isControlMachine;

    /** @param outputs what each host's script prints; it fails if that is empty */
    private List<SnapshotHost> query(ClusterState cluster, MemberAccess access, String... outputs) throws Exception {
        List<HostAccess> hosts = new ArrayList<>();
        for (String output : outputs) {
            String name = "h" + (hosts.size() + 1);
            hosts.add(new LocalHost() {
                @Override
                public String name() {
                    return name;
                }

                @Override
                public boolean isLocal() {
                    return isControlMachine;
                }

                @Override
                public ScriptResult run(Script script) {
                    return new ScriptResult(output.isEmpty() ? 1 : 0, output, "");
                }

                @Override
                public List<HostAccess> partitionHosts() {
                    return hosts;
                }
            });
        }
        return SnapshotHost.of(new Etcd(hosts.getFirst(), access), cluster, "h1");
    }

    private static MemberAccess at(String endpoint) {
        return new MemberAccess(
                "etcd",
                Optional.of(endpoint),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    @Test
    void addresses_of_container_networks_and_temporary_ones_are_not_recorded() throws Exception {
        String output = """
            abc
            2: eth0    inet 10.0.0.1/24 brd 10.0.0.255 scope global eth0\\       valid_lft forever
            2: eth0    inet6 2001:db8::1/64 scope global dynamic mngtmpaddr \\       valid_lft 86000sec
            2: eth0    inet6 2001:db8::f00/64 scope global temporary dynamic \\       valid_lft 86000sec
            3: docker0    inet 172.17.0.1/16 brd 172.17.255.255 scope global docker0\\       valid_lft forever
            4: br-0123456789ab    inet 172.18.0.1/16 scope global br-0123456789ab\\       valid_lft forever
            5: br-mgmt    inet 10.1.0.1/24 scope global br-mgmt\\       valid_lft forever
            6: tun0    inet 10.8.0.6 peer 10.8.0.5/32 scope global tun0\\       valid_lft forever
            """;

        assertThat(query(ClusterStates.cluster(1, 1), MemberAccess.DEFAULTS, output))
                .map(SnapshotHost::machine)
                .containsExactly(new MachineIdentity("abc", Set.of("10.0.0.1", "2001:db8::1", "10.1.0.1", "10.8.0.6")));
    }

    @Test
    void only_the_source_must_answer() throws Exception {
        ClusterState cluster = ClusterStates.without(ClusterStates.cluster(3, 1), "h3");

        assertThat(query(cluster, MemberAccess.DEFAULTS, "a", "", "c"))
                .map(SnapshotHost::name)
                .containsExactly("h1");
        assertThatThrownBy(() -> query(cluster, MemberAccess.DEFAULTS, "", "b", "c"))
                .hasMessageContaining("machine ID");
    }

    @Test
    void one_member_id_on_two_machines_is_two_clusters_unless_they_reach_one_endpoint() throws Exception {
        for (MemberAccess access : List.of(MemberAccess.DEFAULTS, at("http://127.0.0.1:2379"))) {
            assertThatThrownBy(() -> query(TWINS, access, "a", "b")).hasMessageContaining("several clusters");
            assertThat(query(TWINS, access, "a", "a")).hasSize(2);
        }
        assertThat(query(TWINS, at("https://etcd.example.org:2379"), "a", "b")).hasSize(2);
    }

    @Test
    void a_member_that_the_control_machine_reaches_is_identified_by_its_endpoint() throws Exception {
        isControlMachine = true;
        ClusterState cluster = ClusterStates.cluster(1, 1);
        SnapshotHost north = query(cluster, at("https://north:2379"), "a").getFirst();

        assertThat(north.isSameAs(query(cluster, at("https://north:2379/"), "b").getFirst()))
                .isTrue();
        assertThat(north.mayBe(query(cluster, at("https://south:2379"), "a").getFirst()))
                .isFalse();
    }
}
