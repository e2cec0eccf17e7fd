package dev.rappel.e2e.etcd.starts;

import static dev.rappel.e2e.etcd.starts.Play.RESTART;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.OddCluster;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.e2e.etcd.advice.AdviceFollower;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.testkit.LabTest;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Start checks of members in containers and static pods. */
@LabTest
@Tag("maintenance")
@Tag("slow")
final class ContainerStartsIT {
    private static final String MANIFEST = "/etc/kubernetes/manifests/etcd.yaml";

    private static OddCluster singleMember(ConfigStyle style) throws Exception {
        return OddCluster.up("starts", ClusterSpec.of(1, TestSite.NEW).style(style), false);
    }

    @Test
    void a_container_is_not_restarted_without_its_data() throws Exception {
        try (OddCluster cluster = singleMember(ConfigStyle.DOCKER)) {
            StartLab lab = new StartLab(cluster.roll());
            lab.assertPrevented(new HarmfulStart(
                    "data-dir",
                    "another mount, restart of the unit",
                    "mkdir /srv/etcd; sed -i 's,-v /var/lib/etcd:,-v /srv/etcd:,' /usr/local/bin/etcd",
                    Play.of(RESTART),
                    "serves_without kept"));

            var _ = cluster.on("etcd1", "no_unit");
            lab.assertPrevented(new HarmfulStart(
                    "data-dir",
                    "deleted data, docker restart",
                    "put kept; rm -r /srv/etcd/member",
                    Play.of("command: docker restart store"),
                    "serves_without kept"));
        }
    }

    @Test
    void a_pod_is_not_restarted_without_its_data_or_with_a_failing_probe() throws Exception {
        try (OddCluster cluster = singleMember(ConfigStyle.KUBEADM)) {
            StartLab lab = new StartLab(cluster.roll());
            String edit = "lineinfile: {path: " + MANIFEST
                    + ", regexp: --data-dir=, line: '    - --data-dir=/var/lib/etcd/new'}";
            lab.assertPrevented(new HarmfulStart(
                    "data-dir",
                    "an empty directory, an edit of the manifest",
                    "",
                    Play.of(edit),
                    "retry test -d /var/lib/etcd/new/member; serves_without kept"));

            lab.assertPrevented(new HarmfulStart(
                    "pod-probe",
                    "NOSPACE, etcd.start",
                    "use_health_as_startup_probe; raise_pod_nospace",
                    Play.of("etcd.start: {always: true}"),
                    "is_killed_by_kubelet"));

            assertThat(new AdviceFollower(
                                    cluster.roll(),
                                    new Command(cluster.roll().directory()),
                                    new AdviceFollower.Person() {},
                                    true)
                            .repair(List.of()))
                    .isPositive();
            lab.exec("serves kept; put later");
        }
    }
}
