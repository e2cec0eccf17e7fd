package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.modules.etcd.access.probe.ContainerMount;
import dev.rappel.modules.etcd.format.config.ConfigSetting;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Checks that a member in a container finds its database and its WAL again after a restart. Both the container that
 * runs and the one that the unit would create must have them on the same bind mount or named volume. Performs no I/O.
 */
public final class ContainerDataCheck {
    private static final String SNAP = "/member/snap";

    /** A member's directories, inside its container. */
    private record Directories(String database, String wal) {
        Stream<String> both() {
            return Stream.of(database, wal);
        }
    }

    private final Member member;
    private final MemberContainer container;
    private final Optional<Directories> open;
    private final Optional<Directories> next;

    private ContainerDataCheck(Member member, MemberContainer container) {
        this.member = member;
        this.container = container;
        open = member.process()
                .filter(_ -> container.current().isInspected())
                .flatMap(process -> process.openData()
                        .flatMap(data -> process.openWal().map(wal -> new Directories(data + SNAP, wal))));
        next = nextDirectories(member, container);
    }

    /** Returns the problem if a restart is known to lose the data. */
    public static Optional<HostProblem> loss(Member member) {
        return member.container().flatMap(container -> new ContainerDataCheck(member, container).loss());
    }

    /** Returns the problem if a stop alone loses the data, whatever starts next. */
    public static Optional<HostProblem> lossAtStop(Member member) {
        return member.container().flatMap(container -> new ContainerDataCheck(member, container).discarded());
    }

    /** Like {@link #loss}, but also if the files of a running member have changed in a way that cannot be followed. */
    public static Optional<HostProblem> ofRestart(Member member) {
        return member.container()
                .flatMap(container -> new ContainerDataCheck(member, container).risk(member.runsOldConfig()));
    }

    /** Like {@link #ofRestart}, for a member whose files are about to be changed. */
    static Optional<HostProblem> ofEdit(Member member) {
        return member.container().flatMap(container -> new ContainerDataCheck(member, container).risk(true));
    }

    /** Returns the directories that the unit's files select; empty if they, or their mounts, are not known. */
    private static Optional<Directories> nextDirectories(Member member, MemberContainer container) {
        UnaryOperator<String> absolute =
                path -> member.process().map(process -> process.absolute(path)).orElse(path);
        List<ContainerMount> mounts = container.nextMounts();
        return member.supportedMinor()
                .filter(_ -> container.next().isPresent())
                .map(member.stopped()::config)
                .filter(config -> config.parseError().isEmpty())
                .flatMap(config -> config.value("data-dir")
                        .filter(path -> !path.isEmpty())
                        .map(absolute)
                        .map(data -> new Directories(
                                data + SNAP,
                                config.value("wal-dir")
                                        .filter(path -> !path.isEmpty())
                                        .map(absolute)
                                        .orElse(data + "/member/wal"))))
                .filter(_ -> mounts.stream().map(ContainerMount::destination).allMatch(ContainerDataCheck::isKnown))
                .filter(directories -> directories
                        .both()
                        .allMatch(path -> isKnown(path)
                                && ContainerMount.containing(mounts, path)
                                        .filter(mount ->
                                                mount.kind() == ContainerMount.Kind.BIND && !isKnown(mount.source()))
                                        .isEmpty()));
    }

    private static boolean isKnown(String path) {
        return path.startsWith("/") && ConfigSetting.isLiteral(path);
    }

    private Optional<HostProblem> risk(boolean changed) {
        boolean recreated =
                member.process().isPresent() && container.lifecycle() == MemberContainer.Lifecycle.RECREATED;
        // A process that root sees without an open database is still starting, or crashing.
        boolean proven = next.isPresent() ? member.host().isRoot() : open.isPresent() && !changed;
        return loss().or(() -> recreated && !proven ? Optional.of(unproven()) : Optional.empty());
    }

    private HostProblem unproven() {
        return open.isEmpty() || !member.host().isRoot()
                ? new HostProblem(
                        "cannot determine where the container of " + member.unit() + " keeps its data and its WAL",
                        "run with `become: true`, once the member has started")
                : new HostProblem(
                        "cannot determine from the files of " + member.unit()
                                + " whether its next container would mount the member's data",
                        "write the data-dir and its mount in the unit's `"
                                + container.current().engine()
                                + " run` without conditions or command output; or check them, and restart the unit with the systemd module");
    }

    private Optional<HostProblem> discarded() {
        return open.flatMap(now -> discarded("data", now.database).or(() -> discarded("WAL", now.wal)));
    }

    private Optional<HostProblem> loss() {
        return discarded()
                .or(() -> next.flatMap(then -> moved("data", open.map(Directories::database), then.database)
                        .or(() -> moved("WAL", open.map(Directories::wal), then.wal))));
    }

    private Optional<HostProblem> discarded(String what, String path) {
        Optional<ContainerMount> mount =
                ContainerMount.containing(container.current().mounts(), path);
        boolean temporary = mount.filter(found -> found.kind() == ContainerMount.Kind.TEMPORARY)
                .isPresent();
        if (mount.filter(ContainerMount::outlivesContainer).isPresent() || !(temporary || container.mayBeDiscarded())) {
            return Optional.empty();
        }
        String place = temporary ? "on a tmpfs" : mount.isPresent() ? "on an anonymous volume" : "on no mount";
        return Optional.of(new HostProblem(
                "a restart would lose the member's %s: %s in the container %s is %s"
                        .formatted(what, display(path), container.current().name(), place),
                "do not stop it: take a snapshot, then remove the member and add it again with its data and WAL on a bind"
                        + " mount or a named volume"));
    }

    private Optional<HostProblem> moved(String what, Optional<String> now, String path) {
        Optional<String> before =
                now.flatMap(directory -> storage(container.current().mounts(), directory));
        Optional<String> after = storage(container.nextMounts(), path);
        if (after.isPresent() && (before.isEmpty() || before.equals(after))) {
            return Optional.empty();
        }
        String state = after.map(storage -> "would use " + display(storage))
                .orElse("would have " + display(path) + " on no bind mount or named volume");
        return Optional.of(new HostProblem(
                before.map(storage -> "the member's " + what + " is in " + display(storage) + ", but ")
                                .orElse("") + "the next container of " + member.unit() + " " + state,
                "correct the mount or the directory in the unit's files; to move the " + what
                        + ", stop the member first"));
    }

    private static Optional<String> storage(List<ContainerMount> mounts, String path) {
        return ContainerMount.containing(mounts, path)
                .filter(ContainerMount::outlivesContainer)
                .map(mount -> mount.storage(path));
    }

    private static String display(String directory) {
        return directory.replaceFirst(SNAP + "$", "");
    }
}
