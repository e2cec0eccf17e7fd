package dev.rappel.lab;

import dev.rappel.engine.text.Failure;
import dev.rappel.lab.kubeadm.ControlPlane;
import dev.rappel.lab.patroni.PatroniCluster;
import dev.rappel.lab.process.ProgressListener;

/** A service that runs on the hosts of a lab's cluster and stores its state in etcd. */
@FunctionalInterface
public interface LabService {
    /** The Kubernetes control plane. It requires a cluster in kubeadm's style. */
    LabService CONTROL_PLANE = (lab, progress) ->
            ControlPlane.install(lab.voterHosts(), lab.hosts().directory().path(), progress);

    /** Patroni and PostgreSQL, with a member on each voter's host. */
    LabService PATRONI = (lab, progress) ->
            PatroniCluster.install(lab.voterHosts(), lab.requireCluster().clientUrls(), progress);

    /** Installs the service and waits until it is healthy. */
    void install(RunningLab lab, ProgressListener progress) throws Failure, InterruptedException;
}
