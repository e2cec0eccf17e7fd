package dev.rappel.modules.etcd.cluster;

import dev.rappel.engine.module.ShellResource;
import dev.rappel.modules.ScriptFactory;

/** Shell functions that locate the etcd process on a host. */
public final class EtcdProcessScript {
    private EtcdProcessScript() {}

    /** {@code embedded_data PID} prints the data directory of an etcd that runs inside another program, as in k3s. */
    public static final String EMBEDDED = ScriptFactory.text(EtcdProcessScript.class, "embedded.sh");

    /** The functions of {@code containers.sh}, which find a member in a container. They need {@link #SCRIPT}. */
    public static final String CONTAINERS = ScriptFactory.text(EtcdProcessScript.class, "containers.sh");

    /**
     * {@code find_etcd MAIN_PID CONTROL_GROUP} sets {@code pid} and {@code exe}, both empty if the
     * unit has no etcd process. It also finds an etcd that a wrapper script started.
     *
     * <p>{@code find_pod} does the same for a static pod, and sets {@code uid} to the pod's UID. {@code
     * locate_manifest} finds its manifest.
     *
     * <p>{@code etcd_elsewhere} lists other etcd instances on the host, for {@link
     * OtherEtcdInstances}.
     */
    public static final String SCRIPT = ScriptFactory.text(EtcdProcessScript.class, "pod-manifest.sh")
            + ShellResource.text(EtcdProcessScript.class, "etcd-process.sh");
}
