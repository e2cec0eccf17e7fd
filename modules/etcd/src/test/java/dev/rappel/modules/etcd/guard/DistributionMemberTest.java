package dev.rappel.modules.etcd.guard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.ServiceMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The members that Kubernetes distributions run. */
@Tag("shell")
final class DistributionMemberTest {
    private static final String STATIC_POD = "/kubepods/burstable/pod" + "0a".repeat(16) + "/1";

    private final Path root;
    private final FakeProcessHost host;

    DistributionMemberTest(@TempDir Path root) throws IOException {
        this.root = root;
        host = new FakeProcessHost(root);
    }

    private List<ServiceMember> affectedBy(String unit) throws Exception {
        List<Disruption.Target> targets = List.of(new Disruption.Unit(unit));
        EtcdGuard guard = new EtcdGuard();
        GuardSettings settings = new DefaultGuardSettings();
        return guard.affectedMembers(
                host, targets, settings, host.run(guard.detection(host.name(), targets, settings)));
    }

    /** None of these members can be queried. */
    private void assertWarns(String unit) throws Exception {
        List<ServiceMember> members = affectedBy(unit);
        assertThat(members).hasSize(1);
        assertThat(members.getFirst().isStartedBy(new Disruption.Unit(unit))).isTrue();
        var parallel = new ServiceMember.Situation(ServiceMember.Purpose.PLAN, false, List.of(), List.of());
        assertThat(members.getFirst().canSpare(host, parallel))
                .isInstanceOfSatisfying(
                        GuardVerdict.Allowed.class,
                        allowed -> assertThat(allowed.warnings())
                                .singleElement()
                                .asString()
                                .contains(unit, "not guarded"));
    }

    @Test
    void k3s_is_a_member_only_if_it_has_an_etcd_database() throws Exception {
        host.runningService("k3s", "/usr/local/bin/k3s server");
        host.process(70, "k3s-server", "/system.slice/k3s.service");
        Files.createSymbolicLink(root.resolve("proc/70/fd/3"), Path.of("/data/server/db/state.db"));
        assertThat(affectedBy("k3s")).isEmpty();
        Files.createSymbolicLink(root.resolve("proc/70/fd/4"), Path.of("/data/server/db/etcd/member/snap/db"));
        assertWarns("k3s");
        assertThat(affectedBy("containerd")).isEmpty();
    }

    @Test
    void rke2_restarts_its_static_pod() throws Exception {
        host.runningService("rke2-server", "/usr/local/bin/rke2 server");
        host.process(70, "etcd", STATIC_POD);
        assertThat(affectedBy("rke2-server")).isEmpty();
        Files.createDirectories(root.resolve("var/lib/rancher/rke2/server"));
        assertWarns("rke2-server");
    }

    @Test
    void k0s_runs_the_member_as_its_child() throws Exception {
        host.runningService("k0scontroller", "/usr/local/bin/k0s controller");
        host.process(70, "etcd", "/system.slice/k0scontroller.service");
        assertWarns("k0scontroller");
    }

    @Test
    void a_pod_whose_manifest_has_just_changed_is_about_to_stop() throws Exception {
        host.process(70, "etcd", STATIC_POD);
        Files.writeString(root.resolve("proc/uptime"), "1000.00 0\n");
        Files.writeString(root.resolve("proc/70/stat"), "70 (etcd) " + "0 ".repeat(19) + "90000 0\n");
        host.define("date() { echo 5000; }; stat() { cat " + root + "/ctime; }");
        Files.writeString(root.resolve("ctime"), "4999");
        assertThat(HostMembers.query(host, "etcd").members().getFirst().state()).isEqualTo(HostMembers.State.CHANGING);
        Files.writeString(root.resolve("ctime"), "4950");
        assertThat(HostMembers.query(host, "etcd").members().getFirst().state()).isEqualTo(HostMembers.State.ACTIVE);
    }
}
