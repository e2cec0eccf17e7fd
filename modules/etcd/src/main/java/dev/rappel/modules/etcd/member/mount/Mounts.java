package dev.rappel.modules.etcd.member.mount;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The file systems at or above some directories. Performs no I/O once it is read.
 *
 * @param directories by the paths that were asked for, with the sources of bind mounts
 * @param mounted the visible mount on each point
 * @param required the mount points that the member's unit pulls in, and the paths whose mounts it requires
 */
public record Mounts(
        Map<String, Directory> directories,
        Map<Path, Mounted> mounted,
        Map<Path, Entry> fstab,
        List<MountUnit> units,
        Required required) {
    record Directory(Path resolved, boolean exists) {}

    /** @param byRuntime whether the host is a container that got this mount before it booted */
    record Mounted(String type, boolean byRuntime) {}

    /**
     * An entry of {@code /etc/fstab}.
     *
     * @param mountsOther whether something else than its source is known to be on its mount point
     * @param bindSource the directory that it mounts, if it is a bind mount
     */
    record Entry(Set<String> options, boolean hasMountPoint, boolean mountsOther, Optional<Path> bindSource) {}

    /** A mount or automount unit. */
    record MountUnit(String name, Path point, Origin origin, boolean pulledIn) {
        enum Origin {
            /** systemd makes one up for every mount. That of an entry remains until the reload after its removal. */
            IMPLICIT,
            GENERATOR,
            /** A file in {@code /run}. */
            RUNTIME_FILE,
            FILE
        }

        boolean startsAtBoot() {
            return origin == Origin.GENERATOR || (origin == Origin.FILE && pulledIn);
        }
    }

    record Required(Set<Path> points, Set<Path> paths) {
        boolean includes(Path point) {
            return points.contains(point) || paths.stream().anyMatch(path -> path.startsWith(point));
        }
    }

    private static final String SCRIPT = ScriptFactory.text(Mounts.class, "mounts.sh");

    /**
     * @param unit the member's; empty if it has none
     * @param directories need not exist; empty ones are ignored
     */
    public static SafetyQuery query(String unit, List<String> directories) {
        return SafetyQuery.of(
                "the mounts of the member's data",
                SCRIPT,
                Stream.concat(Stream.of(unit), directories.stream().filter(path -> !path.isEmpty()))
                        .toArray(String[]::new));
    }

    public static Mounts above(HostAccess host, String... directories) throws Failure, InterruptedException {
        return parse(query("", List.of(directories)).output(host));
    }

    public static Mounts parse(String output) {
        return new MountsReader(output).mounts();
    }

    /** Returns the file systems that are configured for a directory, and are not mounted. */
    public List<MissingMount> missing(String... paths) {
        return Stream.of(paths)
                .flatMap(this::unmountedPoints)
                .distinct()
                .flatMap(point -> missing(point).stream())
                .toList();
    }

    private Optional<MissingMount> missing(Path point) {
        Entry entry = fstab.get(point);
        if (entry != null) {
            return Optional.of(new MissingMount(
                    point.toString(),
                    entry.hasMountPoint() ? MissingMount.Kind.FSTAB : MissingMount.Kind.FSTAB_WITHOUT_MOUNT_POINT));
        }
        return unitsOf(point)
                .filter(unit -> unit.origin() != MountUnit.Origin.IMPLICIT)
                .findFirst()
                .map(unit -> new MissingMount(unit.name(), MissingMount.Kind.UNIT));
    }

    /** Returns the file system that the start of the member's unit would mount over a directory, even if it is {@code noauto}. */
    public Optional<MountFault> atStart(String path) {
        return unmountedPoints(path)
                // A new entry of fstab becomes a dependency with the next reload, which may precede the start.
                .filter(point ->
                        required.points().contains(point) || (required.includes(point) && fstab.containsKey(point)))
                .findFirst()
                .map(point -> new MountFault(MountFault.Kind.REQUIRED, point, path));
    }

    /** Returns the directory that takes the place of another once a bind mount of fstab is mounted. */
    public Optional<String> replacement(MountFault fault) {
        return Optional.ofNullable(fstab.get(fault.point()))
                .flatMap(Entry::bindSource)
                .flatMap(source -> resolved(fault.directory())
                        .map(path ->
                                source.resolve(fault.point().relativize(path)).toString()));
    }

    /** Returns the first reason why a directory may not have the same files after a reboot. */
    public Optional<MountFault> afterReboot(String path) {
        Directory directory = directories.get(path);
        return directory == null || !directory.exists()
                ? Optional.empty()
                : afterReboot(directory.resolved(), path, new HashSet<>());
    }

    private Optional<MountFault> afterReboot(Path resolved, String directory, Set<Path> visited) {
        Path point = upwards(resolved).filter(mounted::containsKey).findFirst().orElse(Path.of("/"));
        Mounted mount = mounted.getOrDefault(point, new Mounted("", false));
        if (Set.of("tmpfs", "ramfs").contains(mount.type())) {
            return Optional.of(new MountFault(MountFault.Kind.MEMORY, point, directory));
        }
        for (Path above :
                upwards(resolved).takeWhile(path -> !path.equals(point)).toList()) {
            if (isInFstabAtBoot(above)) {
                return Optional.of(new MountFault(MountFault.Kind.HIDDEN_BY_ENTRY, above, directory));
            } else if (unitsOf(above).anyMatch(MountUnit::startsAtBoot)) {
                return Optional.of(new MountFault(MountFault.Kind.HIDDEN_BY_UNIT, above, directory));
            }
        }
        if (point.getParent() == null || !visited.add(point)) {
            return Optional.empty();
        }
        Entry entry = fstab.get(point);
        if (entry == null || !isInFstabAtBoot(point)) {
            // ZFS mounts its datasets itself.
            boolean returns = mount.type().equals("zfs")
                    || mount.byRuntime()
                    || unitsOf(point).anyMatch(MountUnit::startsAtBoot);
            return returns ? Optional.empty() : Optional.of(new MountFault(MountFault.Kind.MANUAL, point, directory));
        }
        // btrfs may span several devices.
        if (entry.mountsOther()
                && (entry.bindSource().isPresent() || !mount.type().equals("btrfs"))) {
            return Optional.of(new MountFault(MountFault.Kind.OTHER_SOURCE, point, directory));
        }
        Optional<MountFault> ofSource = entry.bindSource().flatMap(source -> afterReboot(source, directory, visited));
        return ofSource.isEmpty() && isNotAwaited(point, entry)
                ? Optional.of(new MountFault(MountFault.Kind.NOT_AWAITED, point, directory))
                : ofSource;
    }

    /** The boot does not wait for a {@code nofail} entry (systemd's fstab-generator.c). */
    private boolean isNotAwaited(Path point, Entry entry) {
        return entry.options().contains("nofail")
                && !required.includes(point)
                && entry.options().stream().noneMatch(option -> option.matches("x-systemd\\.(automount|before=.*)"));
    }

    private boolean isInFstabAtBoot(Path point) {
        Entry entry = fstab.get(point);
        return entry != null
                && (!entry.options().contains("noauto")
                        || entry.options().contains("x-systemd.automount")
                        || unitsOf(point).anyMatch(MountUnit::pulledIn));
    }

    private Stream<MountUnit> unitsOf(Path point) {
        return units.stream().filter(unit -> unit.point().equals(point));
    }

    private Optional<Path> resolved(String path) {
        return Optional.ofNullable(directories.get(path)).map(Directory::resolved);
    }

    private Stream<Path> unmountedPoints(String path) {
        return resolved(path).stream()
                .flatMap(Mounts::upwards)
                .filter(point -> point.getParent() != null && !mounted.containsKey(point));
    }

    private static Stream<Path> upwards(Path path) {
        return Stream.iterate(path, Objects::nonNull, Path::getParent);
    }
}
