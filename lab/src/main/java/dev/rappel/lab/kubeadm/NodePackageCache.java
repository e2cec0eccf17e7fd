package dev.rappel.lab.kubeadm;

import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.lab.process.ProgressListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * Caches the binaries and images of a Kubernetes node. Everything is fetched from package registries, so no image
 * registry is contacted.
 */
public record NodePackageCache(Path directory) {
    /** The last version that supports containerd 1.6 and cgroup v1 without extra configuration. */
    private static final String KUBERNETES_VERSION = "1.34.3";

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /**
     * Downloads everything that a node needs except the etcd images.
     *
     * @param debian a target host, whose apt downloads the packages
     */
    static synchronized NodePackageCache get(LabHost debian, ProgressListener.Step step)
            throws Failure, InterruptedException {
        NodePackageCache packages = ofThisUser();
        packages.downloadOnce(
                "ready-",
                "kubelet, kubeadm, crictl and containerd",
                step,
                "packages.sh",
                KUBERNETES_VERSION,
                debian.container());
        return packages;
    }

    /** Downloads kubectl and builds the control plane's images, and returns their directory. */
    static synchronized Path controlPlane(ProgressListener.Step step) throws Failure, InterruptedException {
        NodePackageCache packages = ofThisUser();
        packages.downloadOnce(
                "control-plane-ready-", "the control plane", step, "control-plane-packages.sh", KUBERNETES_VERSION);
        return packages.controlPlaneDirectory();
    }

    private void downloadOnce(
            String marker, String what, ProgressListener.Step step, String script, String... arguments)
            throws Failure, InterruptedException {
        Path ready = directory.resolve(marker + KUBERNETES_VERSION);
        if (Files.exists(ready)) {
            return;
        }
        step.now("downloading " + what + " (once)");
        run(script, arguments);
        try {
            Files.write(ready, new byte[0]);
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot write " + ready).cause(e);
        }
    }

    /** Returns the current user's cache, which may still be empty. */
    public static NodePackageCache ofThisUser() {
        return new NodePackageCache(CacheDirectory.ofThisUser().root().resolve("kubernetes"));
    }

    /** Returns the directory of kubectl and the control plane's images. */
    public Path controlPlaneDirectory() {
        return directory.resolve("control-plane");
    }

    private void run(String script, String... arguments) throws Failure, InterruptedException {
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot create " + directory).cause(e);
        }
        LocalCommand.Result result = LocalCommand.of(
                        Stream.concat(Stream.of("bash", "-c", text(script), "bash"), Stream.of(arguments))
                                .toList())
                .in(directory)
                .within(TIMEOUT)
                .run();
        if (!result.ok()) {
            throw Failure.of(Failure.Kind.FAILED, "cannot download the Kubernetes node packages")
                    .why(result.lastLine())
                    .help("this requires micromamba, go and docker on this machine, and access to their registries")
                    .evidence(result.lastLines(15));
        }
    }

    /** Reads a script resource of this package. */
    static String text(String name) {
        return ShellResource.text(NodePackageCache.class, name);
    }
}
