package dev.rappel.modules.etcd.guard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.ScriptResult;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class HostMembersTest {
    private static final String MEMBERS = """
            unit etcd etcd.service loaded inactive 0
            unit etcd-main.service etcd-main.service loaded active 0
            unit etcd-events.service etcd-events.service loaded active 12
            server 70 etcd-main.service
            server 71 etcd-events.service
            server 72 pod
            """;

    /** @param units those that the host reports to go down with the target */
    private static List<String> affectedBy(Disruption.Target target, String... units) {
        String output = Stream.of(units).map(unit -> "affected " + unit + "\n").reduce(MEMBERS, String::concat);
        return HostMembers.parse(output).affectedBy(List.of(target)).stream()
                .map(member -> member.kind() + " " + member.unit())
                .toList();
    }

    @Test
    void a_unit_takes_down_the_members_that_depend_on_it() {
        assertThat(affectedBy(new Disruption.Unit("data.mount"), "data.mount", "etcd-events.service"))
                .containsExactly("UNIT etcd-events.service");
    }

    @Test
    void the_host_takes_down_every_running_member() {
        assertThat(affectedBy(new Disruption.WholeHost()))
                .containsExactly("UNIT etcd-main.service", "UNIT etcd-events.service", "POD etcd.service");
    }

    @ParameterizedTest
    @ValueSource(strings = {"system.slice/etcd.service", "docker/b", "kubepods/pod0123456789abcdef0123456789abcdef/b"})
    @Tag("shell")
    void only_a_reboot_takes_down_the_member_of_a_nested_system(String cgroup, @TempDir Path root) throws Exception {
        FakeProcessHost host = new FakeProcessHost(root);
        host.process(70, "etcd", "/docker/a/" + cgroup);
        host.nest(70);
        List<Disruption.Target> reboot = List.of(new Disruption.WholeHost(), Disruption.NESTED_SYSTEMS);

        assertThat(HostMembers.query(host, "etcd").members()).isEmpty();
        List<HostMembers.Server> affected = HostMembers.read("h", host.run(HostMembers.script("etcd", reboot)))
                .affectedBy(reboot);
        assertThat(affected).extracting(HostMembers.Server::pids).containsExactly(List.of("70"));
        assertThat(HostMembers.query(host, affected.getFirst().unit()).members())
                .isEqualTo(affected);
    }

    @Test
    void a_stopped_member_is_down_only_for_the_targets_that_it_depends_on() throws Exception {
        ScriptResult detected =
                new ScriptResult(0, "unit etcd etcd.service loaded inactive 0\naffected cron.service\n", "");
        EtcdGuard guard = new EtcdGuard();

        assertThat(guard.downUnits("h", List.of(new Disruption.WholeHost()), detected, List.of()))
                .containsExactly("etcd.service");
        assertThat(guard.downUnits("h", List.of(new Disruption.Unit("cron")), detected, List.of()))
                .isEmpty();
    }

    @Test
    void only_its_own_container_takes_down_a_static_pod() {
        assertThat(affectedBy(new Disruption.Container("etcd"))).containsExactly("POD etcd.service");
        assertThat(affectedBy(new Disruption.Container("kube-apiserver"))).isEmpty();
    }

    @Test
    void a_container_takes_down_the_member_that_runs_in_it() {
        assertThat(affectedBy(new Disruption.Container("events"), "etcd-events.service"))
                .containsExactly("UNIT etcd-events.service");
    }

    @ParameterizedTest
    @CsvSource({"NONE, ACTIVE", "SCHEDULED, CHANGING", "DELAYED, CHANGING", "STOPPING, CHANGING"})
    void a_member_is_about_to_stop_with_its_host(String shutdown, HostMembers.State state) {
        assertThat(HostMembers.parse(MEMBERS + "shutdown " + shutdown)
                        .findOrStopped("etcd-main")
                        .state())
                .isEqualTo(state);
    }
}
