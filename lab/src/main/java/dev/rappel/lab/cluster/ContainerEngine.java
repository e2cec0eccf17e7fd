package dev.rappel.lab.cluster;

import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.host.DebianPackages;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.lab.release.Release;
import dev.rappel.lab.release.ReleaseImage;
import java.time.Duration;
import java.util.List;

/** A container engine inside a lab host. Each uses one of the two repositories in which etcd publishes its image. */
enum ContainerEngine {
    DOCKER("docker", "docker.io", "quay.io/coreos/etcd"),
    PODMAN("podman", "podman", "gcr.io/etcd-development/etcd");

    private static final Duration LOAD_TIMEOUT = Duration.ofMinutes(5);

    private final String command;
    private final String debianPackage;
    private final String repository;

    ContainerEngine(String command, String debianPackage, String repository) {
        this.command = command;
        this.debianPackage = debianPackage;
        this.repository = repository;
    }

    String command() {
        return command;
    }

    String repository() {
        return repository;
    }

    String imageName(EtcdVersion version) {
        return repository + ":v" + version;
    }

    ReleaseImage image(Release release) {
        return new ReleaseImage(release, imageName(release.version()));
    }

    /** Installs the engine on the member's host and loads the release's image. */
    void install(PlacedMember placed, Release release, ProgressListener.Step step)
            throws Failure, InterruptedException {
        String registry = repository.substring(0, repository.indexOf('/'));
        placed.expect(
                "configuring " + command, ShellResource.text(ContainerEngine.class, "engine-settings.sh"), registry);
        new DebianPackages(command, List.of(debianPackage, "runc")).install(placed.host(), step);
        step.now("loading the image");
        placed.check(
                "loading the image",
                placed.host()
                        .script("\"$1\" load", command)
                        .input(image(release).archive())
                        .within(LOAD_TIMEOUT)
                        .run());
    }
}
