package dev.rappel.modules.etcd.host.member;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.cluster.ContainerMount;
import dev.rappel.modules.etcd.cluster.EtcdContainer;
import dev.rappel.modules.etcd.config.ConfigSetting;
import dev.rappel.modules.etcd.config.ConfigSources;
import dev.rappel.modules.etcd.config.ContainerDefinition;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A member's Docker or Podman container, and the one that its next start would create.
 *
 * @param current the container; of a member that is down, only the engine and the last known mounts may be known
 * @param next the container that the unit's files define; empty if they define none or cannot be followed
 * @param volumes the directory of each volume of the engine, by name; known only if the container does not exist
 */
public record MemberContainer(
        EtcdContainer current, Lifecycle lifecycle, Optional<ContainerDefinition> next, Map<String, String> volumes) {
    /** What a restart does with the container. */
    public enum Lifecycle {
        /** A unit creates it at each start, or may do so. */
        RECREATED,
        /** A unit starts and stops it. */
        KEPT,
        /** No unit runs it; the engine restarts it. */
        STANDALONE
    }

    static MemberContainer of(
            EtcdContainer current, boolean standalone, ConfigSources files, Map<String, String> volumes) {
        if (standalone || ContainerDefinition.keepsContainer(files)) {
            return new MemberContainer(
                    current, standalone ? Lifecycle.STANDALONE : Lifecycle.KEPT, Optional.empty(), volumes);
        }
        return new MemberContainer(current, Lifecycle.RECREATED, ContainerDefinition.of(files), volumes);
    }

    /** Whether a restart may discard the container's own files. Compose may be attached to it, and then removes it. */
    boolean mayBeDiscarded() {
        return lifecycle == Lifecycle.RECREATED
                || current.autoRemove()
                || current.owner().equals(Optional.of(EtcdContainer.Owner.COMPOSE));
    }

    /** Returns the mounts of the next start. A path in them may have variables that could not be expanded. */
    List<ContainerMount> nextMounts() {
        return next.map(definition ->
                        definition.volumes().stream().map(this::mount).toList())
                .orElse(current.mounts());
    }

    private ContainerMount mount(ContainerDefinition.Volume volume) {
        String source = volume.source();
        if (source.isEmpty()) {
            return new ContainerMount(ContainerMount.Kind.TEMPORARY, volume.destination(), "", "");
        }
        if (source.contains("/") || !ConfigSetting.isLiteral(source)) {
            return new ContainerMount(ContainerMount.Kind.BIND, volume.destination(), source, "");
        }
        String directory = current.mounts().stream()
                .filter(mount -> mount.volume().equals(source))
                .map(ContainerMount::source)
                .findFirst()
                .orElse(volumes.getOrDefault(source, ""));
        return new ContainerMount(ContainerMount.Kind.VOLUME, volume.destination(), directory, source);
    }

    /** Returns where the next start finds a path on the host; empty if that is not known to be on a mount. */
    Optional<String> nextHostPath(String path) {
        return ContainerMount.containing(nextMounts(), path)
                .flatMap(mount -> mount.hostPath(path))
                .filter(found -> found.startsWith("/") && ConfigSetting.isLiteral(found));
    }

    /** Refuses an operation that would take the paths and binaries of a container for those of its host. */
    public static void requireNone(DiscoveredMember member, String operation) throws Failure {
        Optional<MemberContainer> container = member.container();
        if (container.isPresent()) {
            throw Failure.of(Failure.Kind.REFUSED, operation + " is not supported for etcd in a container")
                    .why(container.get().current.engine() + " runs the member on " + member.node())
                    .help("use the tool that deployed the container");
        }
    }
}
