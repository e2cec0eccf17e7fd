package dev.rappel.lab.kubeadm;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.Release;
import dev.rappel.lab.release.ReleaseImage;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A host on which a kubelet runs an etcd member. */
public record KubeadmEtcdHost(LabHost host) {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** The staging directory on the host for installation files. */
    private static final String STAGING_DIR = "/root/kubernetes";

    /** Returns the release's image under the name that kubeadm gives it. */
    public static ReleaseImage image(Release release) {
        return new ReleaseImage(release, "registry.k8s.io/etcd:" + tag(release));
    }

    private static String tag(Release release) {
        return release.version() + "-0";
    }

    /** Installs kubelet, kubeadm, containerd and the release's etcd image. */
    public void install(Release release, ProgressListener.Step step) throws Failure, InterruptedException {
        NodePackageCache packages = NodePackageCache.get(host, step);
        host.putAll(packages.directory(), List.of("bin", "debs", "pause.tar"), STAGING_DIR);
        host.put(image(release).archive(), STAGING_DIR + "/etcd.tar", "0644", "root:root");
        runChecked("installing a kubelet", host.script(NodePackageCache.text("node.sh"), STAGING_DIR));
        runChecked("installing a kubelet", host.script("rm -rf \"$1\"", STAGING_DIR));
    }

    /**
     * Starts the member.
     *
     * @param files a tar archive containing the cluster's CA at the path that kubeadm expects
     * @param options the etcd options that kubeadm does not set itself
     */
    public void start(Release release, byte[] files, Map<String, String> options) throws Failure, InterruptedException {
        List<String> args = new ArrayList<>(List.of(host.name(), host.address()));
        args.add(tag(release));
        options.forEach((name, value) -> args.add(name + "=" + value));
        runChecked(
                "starting a static pod",
                host.script(NodePackageCache.text("member.sh"), args.toArray(String[]::new))
                        .input(files));
    }

    /** Creates the control plane's CAs and service account key, and returns them for {@link #startControlPlane}. */
    byte[] createControlPlaneKeys() throws Failure, InterruptedException {
        return runChecked("creating the control plane's CAs", host.script(NodePackageCache.text("control-plane-ca.sh")))
                .getBytes(StandardCharsets.US_ASCII);
    }

    /** Starts the API server, controller manager and scheduler, and waits until the node is registered. */
    void startControlPlane(Path images, byte[] keys) throws Failure, InterruptedException {
        host.putAll(images, List.of("."), STAGING_DIR);
        runChecked(
                "starting the control plane",
                host.script(NodePackageCache.text("control-plane.sh"), STAGING_DIR)
                        .input(keys));
    }

    /** Returns an administrator's kubeconfig for this host's API server. */
    String kubeconfig() throws Failure, InterruptedException {
        return runChecked("reading the kubeconfig", host.script("cat /etc/kubernetes/super-admin.conf"));
    }

    private String runChecked(String what, LocalCommand command) throws Failure, InterruptedException {
        return command.within(TIMEOUT)
                .run()
                .orFail(host.name() + ": " + what + " failed", 20)
                .out();
    }
}
