package dev.rappel.modules.file;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.FileMode;
import dev.rappel.modules.file.ArchiveListing.Entry;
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
 * The state of a folder that an archive belongs into.
 *
 * @param archive what should be there; no entries where nothing needs to be
 * @param folder the folder without links on the way; empty where it is not there
 * @param writable whether the task's user may make things in it
 * @param there what is there by the archive's names, and the folders above them
 * @param same whether the files hold what the archive's hold
 * @param later whether earlier tasks of a plan decide what is there
 * @param ownership who would own the unpacked files
 */
record UnpackedState(
        ArchiveListing archive,
        Optional<HostPath> folder,
        boolean writable,
        Map<String, Present> there,
        boolean same,
        boolean later,
        UnpackedOwnership ownership) {
    /** Nothing is to be unpacked. */
    static final UnpackedState NOT_NEEDED =
            new UnpackedState(
                    ArchiveListing.EMPTY,
                    Optional.empty(),
                    false,
                    Map.of(),
                    true,
                    false,
                    UnpackedOwnership.UNKNOWN);

    /** The archive is not on the host. */
    static final UnpackedState NO_ARCHIVE =
            new UnpackedState(
                    ArchiveListing.EMPTY,
                    Optional.empty(),
                    false,
                    Map.of(),
                    false,
                    false,
                    UnpackedOwnership.UNKNOWN);

    private static final int TYPE = 0170000;
    private static final int FILE = 0100000;
    private static final int FOLDER = 0040000;

    UnpackedState {
        there = Map.copyOf(there);
    }

    /**
     * Something that is there.
     *
     * @param mode with the bits of its type, as stat has them
     * @param changed the time of its last change
     * @param owned whether it is whose it should be
     * @param target what it leads to, where it is a link
     * @param isFolder whether it is a folder, or leads to one
     */
    record Present(
            int mode,
            String changed,
            boolean owned,
            long size,
            Optional<String> target,
            boolean isFolder) {}

    /** Reads the answer to {@link ArchiveScripts#LOOK}. */
    static UnpackedState read(ArchiveListing archive, ScriptResult reply) throws Failure {
        Map<String, String> said = new HashMap<>();
        for (String line : reply.out().lines().toList()) {
            String[] words = line.split(" ", 2);
            said.put(words[0], words.length > 1 ? words[1] : "");
        }
        if (said.containsKey("none")) {
            return new UnpackedState(
                    archive,
                    Optional.empty(),
                    false,
                    Map.of(),
                    false,
                    false,
                    UnpackedOwnership.parse(said));
        }
        if (!said.containsKey("links")) {
            throw Failure.of(Failure.Kind.FAILED, "cannot look at the folder")
                    .why("the host's answer cannot be understood (status " + reply.status() + ")")
                    .evidence(reply.lastLines());
        }
        Map<String, String[]> links = named(decoded(said, "links"), 3);
        Map<String, Present> there = new HashMap<>();
        named(decoded(said, "there"), 6)
                .forEach((name, found) -> {
                    int mode = Integer.parseInt(found[0], 16);
                    Optional<String[]> link = Optional.ofNullable(links.get(name));
                    there.put(
                            name,
                            new Present(
                                    mode,
                                    found[4],
                                    said.getOrDefault("owner", found[1]).equals(found[1])
                                            && said.getOrDefault("group", found[2])
                                                    .equals(found[2]),
                                    Long.parseLong(found[3]),
                                    link.map(words -> words[1]),
                                    (mode & TYPE) == FOLDER
                                            || link.filter(l -> l[0].equals("d")).isPresent()));
                });
        return new UnpackedState(
                archive,
                Optional.of(new HostPath(decoded(said, "at"))),
                said.containsKey("writable"),
                there,
                false,
                false,
                UnpackedOwnership.parse(said));
    }

    /** Fields that each end with a NUL; the last one of so many is a name after {@code ./}. */
    private static Map<String, String[]> named(String text, int fields) {
        Map<String, String[]> named = new HashMap<>();
        String[] words = text.split("\0", -1);
        for (int i = 0; i + fields < words.length; i += fields) {
            named.put(words[i + fields - 1].substring(2), Arrays.copyOfRange(words, i, i + fields));
        }
        return named;
    }

    private static String decoded(Map<String, String> said, String word) {
        return new String(
                Base64.getDecoder().decode(said.getOrDefault(word, "")), StandardCharsets.UTF_8);
    }

    /** The same with the answer to {@link ArchiveScripts#SUM}. */
    UnpackedState comparedTo(ScriptResult sum) {
        boolean equal = sum.ok() && sum.out().startsWith(archive.sha256());
        return new UnpackedState(archive, folder, writable, there, equal, later, ownership);
    }

    /** The folder after the archive was unpacked. */
    UnpackedState unpacked() {
        return new UnpackedState(archive, folder, true, there, true, false, ownership);
    }

    /** The same folder, if it is there, once earlier tasks have made what only they know. */
    UnpackedState decidedLater() {
        return new UnpackedState(archive, folder, writable, there, false, true, ownership);
    }

    /** All names of the archive as paths of the host. */
    Stream<HostPath> paths() {
        return folder.stream().flatMap(at -> archive.names().stream().map(at::in));
    }

    /** Whether all is there with its kind, size and rights. */
    boolean rightAsFarAsSeen(UnarchiveArguments args) {
        return archive.entries().stream().allMatch(entry -> isRight(entry, args));
    }

    private boolean isRight(Entry entry, UnarchiveArguments args) {
        Present found = there.get(entry.name());
        if (found == null) {
            return false;
        }
        return switch (entry.type()) {
            case 'd' -> found.isFolder;
            case 'l' -> found.target.equals(Optional.of(entry.target()));
            case '-' ->
                    found.owned
                            && (found.mode & TYPE) == FILE
                            && found.size == entry.size()
                            && hasMode(found, entry, args);
            default -> found.owned;
        };
    }

    private static boolean hasMode(Present found, Entry entry, UnarchiveArguments args) {
        int mode = args.mode().map(FileMode::bits).orElse(entry.mode());
        // chown takes some bits away, and unzip never gives them.
        boolean whole = args.mode().isPresent() || !(args.isZip() || args.changesRights());
        return mode < 0 || ((found.mode ^ mode) & (whole ? 07777 : 0777)) == 0;
    }

    /** Names in the archive that are not there yet; folders before what is in them. */
    List<String> fresh() {
        return archive.names().stream().filter(name -> !there.containsKey(name)).toList();
    }

    /** Names of files and links that are there and that the archive replaces. */
    List<String> replaced() {
        return archive.entries().stream()
                .filter(entry -> entry.type() != 'd' && there.containsKey(entry.name()))
                .map(Entry::name)
                .toList();
    }

    /** All that the archive brings; folders that are there keep their rights. */
    List<String> unpackedNames() {
        return Stream.concat(fresh().stream(), replaced().stream()).toList();
    }

    /** The reason why it cannot be unpacked; empty where it can. */
    Optional<FileOwnership.Obstacle> obstacle(UnarchiveArguments args) {
        Optional<String> bad = archive.obstacle();
        if (bad.isPresent()) {
            return Optional.of(
                    new FileOwnership.Obstacle(
                            args.archive() + " " + bad.get(),
                            "leave the entry out with `exclude`, or pack the archive anew",
                            Change.Lifted.NEVER));
        }
        if (later) {
            return Optional.of(FileOwnership.unseen(args.folder()));
        }
        if (folder.isEmpty()) {
            return Optional.of(
                    new FileOwnership.Obstacle(
                            "there is no folder " + args.dest(),
                            "make it first: `file: {path: " + args.dest() + ", state: directory}`",
                            Change.Lifted.BY_PROGRAMS));
        }
        Set<String> folders =
                archive.names().stream()
                        .flatMap(name -> ArchiveListing.above(name).stream())
                        .collect(Collectors.toSet());
        archive.entries().stream().filter(e -> e.type() == 'd').forEach(e -> folders.add(e.name()));
        for (Map.Entry<String, Present> entry : there.entrySet()) {
            Optional<String> why =
                    wrong(entry.getKey(), entry.getValue(), folders.contains(entry.getKey()));
            if (why.isPresent()) {
                return Optional.of(
                        new FileOwnership.Obstacle(
                                args.dest() + "/" + entry.getKey() + " is " + why.get(),
                                "remove it first, or choose another `dest`",
                                Change.Lifted.BY_PROGRAMS));
            }
        }
        return Optional.empty();
    }

    private Optional<String> wrong(String name, Present found, boolean isFolder) {
        if (isFolder != found.isFolder && (isFolder || found.target.isEmpty())) {
            return Optional.of(
                    isFolder
                            ? "no folder, and the archive has one there"
                            : "a folder, and the archive has something else there");
        }
        HostPath real = folder.orElseThrow();
        return found.target
                .filter(target -> isFolder)
                .filter(target -> !real.in(name).parent().leadsTo(target).isIn(real))
                .map(target -> "a link to " + target + ", and the archive would write there");
    }
}
