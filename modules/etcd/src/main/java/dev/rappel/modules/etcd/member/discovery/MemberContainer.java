package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.modules.etcd.access.probe.ContainerMount;
import dev.rappel.modules.etcd.access.probe.Deployment;
import dev.rappel.modules.etcd.access.probe.EtcdContainer;
import dev.rappel.modules.etcd.format.config.ConfigSetting;
import dev.rappel.modules.etcd.format.config.ConfigSources;
import dev.rappel.modules.etcd.format.config.ContainerDefinition;
import java.util.List;
import java.util.Optional;

/**
 * A member's Docker or Podman container, and the one that its next start would create.
 *
 * @param next the container that the unit's files define; empty if they define none or cannot be followed
 */
public record MemberContainer(
        Deployment.Container deployment, Lifecycle lifecycle, Optional<ContainerDefinition> next) {
    /** What a restart does with the container. */
    public enum Lifecycle {
        /** A unit creates it at each start, or may do so. */
        RECREATED,
        /** A unit starts and stops it. */
        KEPT,
        /** No unit runs it; the engine restarts it. */
        STANDALONE
    }

    static MemberContainer of(Deployment.Container deployment, ConfigSources files) {
        if (deployment.unit().isEmpty()) {
            return new MemberContainer(deployment, Lifecycle.STANDALONE, Optional.empty());
        }
        return ContainerDefinition.keepsContainer(files)
                ? new MemberContainer(deployment, Lifecycle.KEPT, Optional.empty())
                : new MemberContainer(deployment, Lifecycle.RECREATED, ContainerDefinition.of(files));
    }

    public EtcdContainer current() {
        return deployment.current();
    }

    /** Whether a restart may discard the container's own files. Compose may be attached to it, and then removes it. */
    boolean mayBeDiscarded() {
        return lifecycle == Lifecycle.RECREATED
                || current().autoRemove()
                || current().owner().equals(Optional.of(EtcdContainer.Owner.COMPOSE));
    }

    /** Returns the mounts of the next start. A path in them may have variables that could not be expanded. */
    List<ContainerMount> nextMounts() {
        return next.map(definition ->
                        definition.volumes().stream().map(this::mount).toList())
                .orElse(current().mounts());
    }

    private ContainerMount mount(ContainerDefinition.Volume volume) {
        String source = volume.source();
        if (source.isEmpty()) {
            return new ContainerMount(ContainerMount.Kind.TEMPORARY, volume.destination(), "", "");
        }
        if (source.contains("/") || !ConfigSetting.isLiteral(source)) {
            return new ContainerMount(ContainerMount.Kind.BIND, volume.destination(), source, "");
        }
        String directory = current().mounts().stream()
                .filter(mount -> mount.volume().equals(source))
                .map(ContainerMount::source)
                .findFirst()
                .orElse(deployment.volumes().getOrDefault(source, ""));
        return new ContainerMount(ContainerMount.Kind.VOLUME, volume.destination(), directory, source);
    }

    /** Returns where the next start finds a path on the host; empty if that is not known to be on a mount. */
    Optional<String> nextHostPath(String path) {
        return ContainerMount.containing(nextMounts(), path)
                .flatMap(mount -> mount.hostPath(path))
                .filter(found -> found.startsWith("/") && ConfigSetting.isLiteral(found));
    }

    /** Returns a problem if a restart would have to pull its image, or would start an unknown version. */
    public static Optional<HostProblem> imageProblem(Member member) {
        Optional<MemberContainer> container = member.container().filter(_ -> member.runsOldBinary());
        Optional<String> image = container.flatMap(MemberContainer::next).map(ContainerDefinition::image);
        if (image.isEmpty()) {
            return Optional.empty();
        }
        if (!container.orElseThrow().deployment.images().has(image.get())) {
            return Optional.of(new HostProblem(
                    member.unit() + " would start the image " + image.get() + ", which is not on the host",
                    "pull it first: " + container.orElseThrow().current().engine() + " pull " + image.get()));
        }
        return member.installed().isPresent()
                ? Optional.empty()
                : Optional.of(new HostProblem(
                        image.get() + " is no longer the image that is running, and its etcd version is unknown",
                        "name the image by a tag with the full version"));
    }
}
