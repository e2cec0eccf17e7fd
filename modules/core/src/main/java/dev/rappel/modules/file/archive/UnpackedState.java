package dev.rappel.modules.file.archive;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.FileMode;
import dev.rappel.modules.file.archive.ArchiveListing.Entry;
import dev.rappel.modules.file.path.FileEffect;
import dev.rappel.modules.file.path.FileOwnership;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.NearestParent;
import dev.rappel.modules.file.path.PathEntry;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of an archive's destination directory.
 *
 * @param archive the expected entries; none if there is nothing to extract
 * @param directory the canonical path of the directory; empty if it does not exist
 * @param writable whether the task's user may create entries in it
 * @param there the existing entries among the archive's names and their ancestors
 * @param same whether the files' contents match the archive
 * @param later whether the contents depend on earlier tasks in the plan
 * @param ownership the ownership that extracted files would have
 */
public record UnpackedState(
        ArchiveListing archive,
        Optional<HostPath> directory,
        boolean writable,
        Map<String, Present> there,
        boolean same,
        boolean later,
        UnpackedOwnership ownership) {
    /** The state when there is nothing to extract. */
    static final UnpackedState NOT_NEEDED = new UnpackedState(
            ArchiveListing.EMPTY, Optional.empty(), false, Map.of(), true, false, UnpackedOwnership.UNKNOWN);

    /** The state when the archive does not exist on the host. */
    static final UnpackedState NO_ARCHIVE = new UnpackedState(
            ArchiveListing.EMPTY, Optional.empty(), false, Map.of(), false, false, UnpackedOwnership.UNKNOWN);

    private static final int TYPE = 0170000;
    private static final int FILE = 0100000;
    private static final int DIRECTORY = 0040000;

    public UnpackedState {
        there = Map.copyOf(there);
    }

    /**
     * An existing entry.
     *
     * @param mode including the file type bits, as reported by stat
     * @param changed the modification time
     * @param owned whether it has the requested owner and group
     * @param target the target, if it is a link
     * @param isDirectory whether it is a directory or a link to one
     */
    public record Present(
            int mode,
            String uid,
            String gid,
            String changed,
            boolean owned,
            long size,
            Optional<String> target,
            boolean isDirectory) {
        /** Whether this has the entry's type, and its size or link target. */
        public boolean hasShapeOf(Entry entry) {
            return switch (entry.type()) {
                case 'd' -> isDirectory;
                case 'l' -> target.equals(Optional.of(entry.target()));
                case '-' -> (mode & TYPE) == FILE && size == entry.size();
                default -> true;
            };
        }
    }

    /** Parses the output of {@link ArchiveScripts#INSPECT}. */
    public static UnpackedState read(ArchiveListing archive, ScriptResult reply) throws Failure {
        Map<String, String> output = byFirstWord(reply);
        if (output.containsKey("none")) {
            return new UnpackedState(
                    archive, Optional.empty(), false, Map.of(), false, false, UnpackedOwnership.parse(output));
        }
        if (!output.containsKey("links")) {
            throw Failure.of(Failure.Kind.FAILED, "cannot inspect the destination directory")
                    .why("unexpected output from the host (status " + reply.status() + ")")
                    .evidence(reply.lastLines());
        }
        Map<String, String[]> links = named(decoded(output, "links"), 3);
        Map<String, Present> there = new HashMap<>();
        named(decoded(output, "there"), 6).forEach((name, found) -> {
            int mode = Integer.parseInt(found[0], 16);
            Optional<String[]> link = Optional.ofNullable(links.get(name));
            there.put(
                    name,
                    new Present(
                            mode,
                            found[1],
                            found[2],
                            found[4],
                            output.getOrDefault("owner", found[1]).equals(found[1])
                                    && output.getOrDefault("group", found[2]).equals(found[2]),
                            Long.parseLong(found[3]),
                            link.map(words -> words[1]),
                            (mode & TYPE) == DIRECTORY
                                    || link.filter(l -> l[0].equals("d")).isPresent()));
        });
        return new UnpackedState(
                archive,
                Optional.of(new HostPath(decoded(output, "at"))),
                output.containsKey("writable"),
                there,
                false,
                false,
                UnpackedOwnership.parse(output));
    }

    /** Maps the first word of each line of output to the rest of the line. */
    public static Map<String, String> byFirstWord(ScriptResult reply) {
        Map<String, String> output = new HashMap<>();
        for (String line : reply.out().lines().toList()) {
            String[] words = line.split(" ", 2);
            output.put(words[0], words.length > 1 ? words[1] : "");
        }
        return output;
    }

    /**
     * Splits NUL-terminated fields into fixed-size records, keyed by the last field without its
     * {@code ./} prefix.
     */
    private static Map<String, String[]> named(String text, int fields) {
        Map<String, String[]> named = new HashMap<>();
        String[] words = text.split("\0", -1);
        for (int i = 0; i + fields < words.length; i += fields) {
            named.put(words[i + fields - 1].substring(2), Arrays.copyOfRange(words, i, i + fields));
        }
        return named;
    }

    private static String decoded(Map<String, String> output, String word) {
        return new String(Base64.getDecoder().decode(output.getOrDefault(word, "")), StandardCharsets.UTF_8);
    }

    /** Returns this state updated with the output of {@link ArchiveScripts#SUM}. */
    public UnpackedState comparedTo(ScriptResult sum) {
        boolean equal = sum.ok() && sum.out().startsWith(archive.sha256());
        return new UnpackedState(archive, directory, writable, there, equal, later, ownership);
    }

    /** Predicts the state after earlier acts. If one creates the destination, all entries are new. */
    public UnpackedState after(List<Act> earlier, HostPath dest) {
        List<FileEffect.DirectoryCreated> made = earlier.stream()
                .flatMap(act -> act.effects(FileEffect.DirectoryCreated.class))
                .filter(effect -> effect.path().isIn(dest))
                .toList();
        Optional<String> inheritedGroup = made.stream()
                .filter(effect -> effect.path().equals(dest))
                .map(FileEffect.DirectoryCreated::permissions)
                .filter(NearestParent::isSetgid)
                .map(PathEntry.Owned::group)
                .findFirst();
        UnpackedState state = directory.isEmpty() && !made.isEmpty()
                ? new UnpackedState(
                        archive,
                        Optional.of(dest),
                        true,
                        Map.of(),
                        false,
                        false,
                        ownership.withInheritedGroup(inheritedGroup))
                : this;
        Set<HostPath> paths = state.paths().collect(Collectors.toSet());
        return earlier.stream().anyMatch(act -> touches(act, paths)) ? state.decidedLater() : state;
    }

    /** Whether an act changes or removes one of the paths. */
    public static boolean touches(Act act, Set<HostPath> paths) {
        return act.kind().changes()
                && (paths.stream()
                                .anyMatch(path -> path.text().equals(act.place())
                                        || (act.kind() == Act.Kind.REMOVE
                                                && path.text().startsWith(act.place() + "/")))
                        || act.effects(FileEffect.Unpacked.class)
                                .anyMatch(unpacked -> paths.stream().anyMatch(unpacked::affects)));
    }

    /** Returns the state after extraction. */
    UnpackedState unpacked() {
        return new UnpackedState(archive, directory, true, there, true, false, ownership);
    }

    /** Returns this state marked as dependent on earlier tasks. */
    UnpackedState decidedLater() {
        return new UnpackedState(archive, directory, writable, there, false, true, ownership);
    }

    /** The host paths of all archive entries. */
    Stream<HostPath> paths() {
        return directory.stream().flatMap(at -> archive.names().stream().map(at::in));
    }

    /** Whether every entry exists with the expected type, size and permissions. */
    boolean metadataMatches(UnarchiveArguments args) {
        return archive.entries().stream().allMatch(entry -> matches(entry, args));
    }

    private boolean matches(Entry entry, UnarchiveArguments args) {
        Present found = there.get(entry.name());
        if (found == null || !found.hasShapeOf(entry)) {
            return false;
        }
        return switch (entry.type()) {
            case 'd', 'l' -> true;
            case '-' -> found.owned && hasMode(found, entry, args);
            default -> found.owned;
        };
    }

    private static boolean hasMode(Present found, Entry entry, UnarchiveArguments args) {
        int mode = args.mode().map(FileMode::bits).orElse(entry.mode());
        // chown clears the setuid and setgid bits, and unzip never sets them.
        boolean whole = args.mode().isPresent() || !(args.isZip() || args.overridesPermissions());
        return mode < 0 || ((found.mode ^ mode) & (whole ? 07777 : 0777)) == 0;
    }

    /** Describes how many files an extraction creates and replaces. */
    String describe(String archiveName) {
        long replaced = replaced().size();
        long fresh = archive.entries().stream().filter(e -> e.type() != 'd').count() - replaced;
        return "unpacks %s: %s new, %s replaced"
                .formatted(archiveName, fresh, replaced)
                .replace(" 0 new,", "")
                .replace(", 0 replaced", "");
    }

    /** The names that do not exist yet, parents before children. */
    List<String> fresh() {
        return archive.names().stream().filter(name -> !there.containsKey(name)).toList();
    }

    /** The existing files and links that the archive replaces. */
    public List<String> replaced() {
        return archive.entries().stream()
                .filter(entry -> entry.type() != 'd' && there.containsKey(entry.name()))
                .map(Entry::name)
                .toList();
    }

    /**
     * The names that extraction creates or replaces. Existing directories keep their permissions.
     */
    List<String> unpackedNames() {
        return Stream.concat(fresh().stream(), replaced().stream()).toList();
    }

    /** Returns the reason the archive cannot be extracted, if any. */
    public Optional<FileOwnership.Obstacle> obstacle(String archiveName, HostPath dest) {
        Optional<String> bad = archive.obstacle();
        if (bad.isPresent()) {
            return Optional.of(new FileOwnership.Obstacle(
                    archiveName + " " + bad.get(),
                    "skip the entry with `exclude`, or rebuild the archive",
                    Change.Lifted.NEVER));
        }
        if (later) {
            return Optional.of(FileOwnership.unpredictable(dest));
        }
        if (directory.isEmpty()) {
            return Optional.of(FileOwnership.noDirectory(dest));
        }
        Set<String> directories = archive.names().stream()
                .flatMap(name -> ArchiveListing.ancestors(name).stream())
                .collect(Collectors.toSet());
        archive.entries().stream().filter(e -> e.type() == 'd').forEach(e -> directories.add(e.name()));
        for (Map.Entry<String, Present> entry : there.entrySet()) {
            Optional<String> why = conflict(entry.getKey(), entry.getValue(), directories.contains(entry.getKey()));
            if (why.isPresent()) {
                return Optional.of(new FileOwnership.Obstacle(
                        dest.text() + "/" + entry.getKey() + " is " + why.get(),
                        "remove it first, or choose another `dest`",
                        Change.Lifted.BY_PROGRAMS));
            }
        }
        return Optional.empty();
    }

    private Optional<String> conflict(String name, Present found, boolean isDirectory) {
        if (isDirectory != found.isDirectory && (isDirectory || found.target.isEmpty())) {
            return Optional.of(
                    isDirectory
                            ? "not a directory, but the archive entry is a directory"
                            : "a directory, but the archive entry is not a directory");
        }
        HostPath real = directory.orElseThrow();
        return found.target
                .filter(target -> isDirectory)
                .filter(target -> !real.in(name).parent().leadsTo(target).isIn(real))
                .map(target -> "a link to " + target + ", through which the archive would write outside `dest`");
    }
}
