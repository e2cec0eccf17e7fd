package dev.rappel.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.kubeadm.ControlPlane;
import dev.rappel.lab.process.ProgressListener;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** A lab whose first three hosts are control plane nodes with stacked etcd. */
public record KubernetesSite(TestSite site, TestRoll roll) {
    private static final int NODES = 3;

    /** Starts the lab; hosts beyond the third stay empty. */
    public static KubernetesSite up(String name, int hosts) throws Exception {
        TestSite site = TestSite.up(name, hosts, HostOptions.standard());
        try {
            TestRoll roll = site.cluster(ClusterSpec.of(NODES, TestSite.OLD).style(ConfigStyle.KUBEADM));
            ControlPlane.install(site.hosts().subList(0, NODES), roll.directory(), ProgressListener.NO_OP);
            return new KubernetesSite(site, roll);
        } catch (Exception e) {
            site.down();
            throw e;
        }
    }

    /** Starts a client of the first three hosts. */
    public KubernetesClient client() throws Exception {
        return client(site.hosts().subList(0, NODES));
    }

    /** Starts a client of these hosts; the first one's API server must be ready. */
    public KubernetesClient client(List<LabHost> hosts) throws Exception {
        return KubernetesClient.start(ControlPlane.kubeconfig(roll.directory()), hosts);
    }

    /** Waits until a shell command succeeds on a host. */
    public void await(String host, String command) throws Exception {
        Instant end = Instant.now().plus(Duration.ofMinutes(8));
        while (!site.host(host).exec(command).ok()) {
            assertThat(Instant.now()).as("%s on %s", command, host).isBefore(end);
            Thread.sleep(Duration.ofSeconds(1));
        }
    }

    /** Waits until the API servers of the first three hosts are ready. */
    public void awaitReady() throws Exception {
        for (String host : roll.hosts()) {
            awaitReady(host);
        }
    }

    public void awaitReady(String host) throws Exception {
        await(host, "kubectl get --raw /readyz --request-timeout=5s");
    }

    public void down() throws Exception {
        site.down();
    }
}
