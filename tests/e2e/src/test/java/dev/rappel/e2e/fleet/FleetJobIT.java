package dev.rappel.e2e.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.e2e.kubernetes.KubernetesSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.kubeadm.ControlPlane;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the shipped Job and image on a control plane of one node, against three clusters on six other hosts. */
@LabTest
@Tag("versions")
@Tag("slow")
final class FleetJobIT {
    private static final Path MANIFEST = Path.of("../../dist/src/main/kubernetes/fleet-job.yml");
    private static final Path PACKAGES = Path.of("../../dist/target/packages");

    /** For importing the image, and for deleting a pod, which first finishes its host. */
    private static final Duration TIMEOUT = Duration.ofMinutes(8);

    private static final String SET_UP = """
        set -e
        cd /srv
        ctr -n k8s.io images import --snapshotter native image.tar
        chown 65532 work
        kubectl create configmap rappel-inventory --from-file=fleet.yml
        kubectl create secret generic rappel-ssh --from-file=id_ed25519 --from-file=known_hosts
        kubectl create -f - <<X
        {apiVersion: v1, kind: PersistentVolume, metadata: {name: work},
          spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteMany], hostPath: {path: /srv/work}}}
        ---
        {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: rappel-work},
          spec: {volumeName: work, accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}
        X
        kubectl create -f job.yml
        """;

    @Test
    void the_retry_of_a_deleted_pod_resumes_its_shard(@TempDir Path directory) throws Exception {
        TestSite site = TestSite.up(LabName.of("fleet-job"), 7, HostOptions.standard());
        try (TestFleet fleet = new TestFleet(site)) {
            TestRoll roll = site.cluster(ClusterSpec.of(1, TestSite.OLD).style(ConfigStyle.KUBEADM));
            LabHost node = site.hosts().getFirst();
            ControlPlane.install(List.of(node), roll.directory(), ProgressListener.NO_OP);
            KubernetesSite kubernetes = new KubernetesSite(site, roll);
            fleet.add("c1", site.hosts().subList(1, 4));
            fleet.add("c2", site.hosts().subList(4, 7));
            fleet.add("c6", site.hosts().subList(4, 7));
            upload(site, node, fleet);
            fleet.startLoad();

            node.script(SET_UP).within(TIMEOUT).expect();
            kubernetes.await(
                    node.name(),
                    "grep -q 'act_started.*Restart the member' /srv/work/state/fleets/*/runs/*/journal.jsonl");
            String deleted = node.script("""
                set -e
                shard=$(sed -n 's/.*"state":"running","wave":1,"shard":\\([0-9]\\).*/\\1/p' /srv/work/state/fleets/*/fleet.jsonl)
                pod=$(kubectl get pods -o name -l batch.kubernetes.io/job-completion-index=$shard)
                kubectl logs -f $pod > /srv/deleted.log & sleep 0.5
                kubectl delete $pod; wait; cat /srv/deleted.log
                """).within(TIMEOUT).expect().out();
            assertThat(deleted).contains("interrupted", "Stopped.");
            kubernetes.await(
                    node.name(),
                    "kubectl get job -o jsonpath='{.items[*].status.conditions[*].type}' | grep -Eq 'Complete|Failed'");

            String logs = Operator.exec(
                    roll, node.name(), "kubectl get job,pods; kubectl logs -l job-name --prefix --tail=-1");
            System.out.println(deleted + "\n" + logs);
            assertThat(logs).containsPattern("Complete +3/3").contains("for the first wave, in another shard");
            LocalCommand.of("docker", "cp", node.container() + ":/srv/work/state", directory.toString())
                    .expect();
            Map<String, String> states = TestFleet.states(new Command(directory)
                    .run(List.of("status", "--json", "etcd-patch-1"))
                    .out());
            assertThat(states.values())
                    .hasSize(3)
                    .allMatch(state -> state.startsWith("done"))
                    .containsOnlyOnce("done 1");
            for (String cluster : states.keySet()) {
                assertThat(fleet.versions(cluster)).as(cluster).containsOnly(TestFleet.TO.toString());
            }
            fleet.assertNoWriteLost();
        } finally {
            site.down();
        }
    }

    private static void upload(TestSite site, LabHost node, TestFleet fleet) throws Exception {
        node.script("mkdir -p /srv/work").expect();
        try (Stream<Path> packages = Files.list(PACKAGES)) {
            node.put(
                    packages.filter(file -> file.toString().endsWith(".oci.tar"))
                            .findFirst()
                            .orElseThrow(),
                    "/srv/image.tar",
                    "0644",
                    "root");
        }
        node.put(site.release(TestFleet.TO).archive(), "/srv/work/etcd.tar.gz", "0644", "root");
        node.put(node.directory().key(), "/srv/id_ed25519", "0600", "root");
        node.put(node.directory().knownHosts(), "/srv/known_hosts", "0644", "root");
        node.putText(fleet.inventory(), "/srv/fleet.yml", "0644", "root");
        node.putText(
                Files.readString(MANIFEST).replace("--wave-soak=10m", "--wave-soak=3s"),
                "/srv/job.yml",
                "0644",
                "root");
    }
}
