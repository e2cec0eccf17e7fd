package dev.rappel.modules.etcd.member.start;

import static java.util.function.Predicate.not;

import dev.rappel.engine.text.QuantityText;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether a host's directories can take a member's new data, for a creation, a join and a restore alike. It is
 * no {@link StartCheck} that could be waived, because etcd would exit, or delete files.
 *
 * @param data empty if it is unknown
 * @param wal empty if the WAL is in the data directory
 * @param dataBytes the space that the data needs, without the WAL
 * @param walBytes the space that the WAL needs
 * @param createsWal whether etcd makes the WAL itself; a restore puts it into the directory that is there
 */
public record Placement(String data, String wal, long dataBytes, long walBytes, boolean createsWal) {

    /** etcd preallocates the current segment and the next (server/storage/wal/file_pipeline.go). */
    private static final long WAL_BYTES = 2 * 64_000_000L;

    public record Obstacle(String directory, HostProblem problem) {}

    public Placement {
        data = withoutLastSlash(data);
        wal = withoutLastSlash(wal);
    }

    private static String withoutLastSlash(String path) {
        return path.replaceFirst("(?<=.)/+$", "");
    }

    public static Placement ofNewMember(String data, String wal, long dataBytes) {
        return new Placement(data, wal, dataBytes, WAL_BYTES, true);
    }

    public static Placement ofRestore(String data, String wal, long dataBytes) {
        return new Placement(data, wal, dataBytes, WAL_BYTES, false);
    }

    /** For data that is on the host already, and only has to be renamed. */
    public Placement withoutSpace() {
        return new Placement(data, wal, 0, 0, createsWal);
    }

    /** Returns the directories that {@link #obstacles} needs the facts of. */
    public List<String> directories() {
        return Stream.of(data, wal).filter(not(String::isEmpty)).toList();
    }

    /** Returns at most one obstacle for each directory. */
    public List<Obstacle> obstacles(PathFacts facts) {
        boolean sharesDisk = wal.isEmpty()
                || (!data.isEmpty()
                        && facts.mount(data)
                                .map(PathFacts.Mount::target)
                                .equals(facts.mount(wal).map(PathFacts.Mount::target)));
        List<Obstacle> obstacles = new ArrayList<>();
        if (!data.isEmpty()) {
            whyUnwritable(facts, data, sharesDisk ? dataBytes + walBytes : dataBytes)
                    .ifPresent(problem -> obstacles.add(new Obstacle(data, problem)));
        }
        if (!wal.isEmpty()) {
            whyUnwritable(facts, wal, sharesDisk ? 0 : walBytes)
                    .or(() -> createsWal ? whyIrreplaceable(facts) : Optional.empty())
                    .ifPresent(problem -> obstacles.add(new Obstacle(wal, problem)));
        }
        return obstacles;
    }

    /** Returns why root could not create a directory, or write that many bytes into it. */
    public static Optional<HostProblem> whyUnwritable(PathFacts facts, String directory, long bytes) {
        String existing = facts.createdIn(directory);
        if (facts.permissions(existing)
                .filter(found -> !found.mode().startsWith("d"))
                .isPresent()) {
            return Optional.of(new HostProblem(existing + " is not a directory", "move " + existing + " aside"));
        }
        if (facts.isReadOnly(existing)) {
            String consequence = existing.equals(directory) ? "" : ", so " + directory + " cannot be created";
            return Optional.of(
                    new HostProblem(existing + " is read-only" + consequence, "make " + existing + " writable"));
        }
        return facts.mount(directory)
                .filter(mount -> mount.freeBytes() < bytes)
                .map(mount -> new HostProblem(
                        "only %s free at %s, and the member needs %s"
                                .formatted(QuantityText.size(mount.freeBytes()), directory, QuantityText.size(bytes)),
                        "free up disk space at " + directory));
    }

    /** A new member builds its WAL in {@code PATH.tmp}, deletes the directory, and renames that one (wal.Create). */
    private Optional<HostProblem> whyIrreplaceable(PathFacts facts) {
        if (facts.isLink(wal) || facts.isMountPoint(wal)) {
            return Optional.of(new HostProblem(
                    "%s is a %s, but etcd replaces its WAL directory"
                            .formatted(wal, facts.isLink(wal) ? "symbolic link" : "mount point"),
                    "mount or link the disk at the parent of " + wal + ", or set wal-dir to a subdirectory"));
        }
        // A member that was killed leaves the segment that it has preallocated.
        List<String> entries = facts.entries(wal).stream()
                .filter(name -> !name.matches("\\d+\\.tmp"))
                .toList();
        // Each job has its own rule for an earlier member's WAL.
        boolean hasWal = entries.stream().anyMatch(name -> name.endsWith(".wal"));
        if (entries.isEmpty() || hasWal) {
            return Optional.empty();
        }
        String file = wal + "/" + entries.getFirst();
        return Optional.of(new HostProblem(
                "etcd would delete " + file + ", with all else in its WAL directory",
                "move " + file + " out of there"));
    }
}
