package dev.rappel.lab.kubeadm;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.platform.AtomicFile;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.process.ProgressListener;
import java.nio.file.Path;
import java.util.List;

/** A Kubernetes control plane on hosts whose kubelets already run etcd. */
public final class ControlPlane {
    private ControlPlane() {}

    /** Returns the administrator's kubeconfig, which exists only in a lab with a control plane. */
    public static Path kubeconfig(Path labDirectory) {
        return labDirectory.resolve("kubeconfig");
    }

    /** Starts an API server, a controller manager and a scheduler on each host, and writes the kubeconfig. */
    public static void install(List<LabHost> hosts, Path labDirectory, ProgressListener progress)
            throws Failure, InterruptedException {
        try (ProgressListener.Step step = progress.start("Kubernetes: " + hosts.size() + " control plane nodes")) {
            Path images = NodePackageCache.controlPlane(step);
            step.now("waiting for the API servers");
            KubeadmEtcdHost first = new KubeadmEtcdHost(hosts.getFirst());
            byte[] keys = first.createControlPlaneKeys();
            Parallel.untilFailure(hosts, host -> {
                new KubeadmEtcdHost(host).startControlPlane(images, keys);
                return host;
            });
            AtomicFile.writeSecret(kubeconfig(labDirectory), first.kubeconfig());
            step.done("all ready");
        }
    }
}
