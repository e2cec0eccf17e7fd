package dev.rappel.modules.file.archive;

import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The entries of an archive.
 *
 * @param members the entries under their listed names, including those for the destination itself
 * @param sha256 the hash of the concatenated contents of its files
 * @param owners the distinct owners of a tar's entries; none for a zip
 */
public record ArchiveListing(List<Entry> entries, List<Entry> members, String sha256, List<Owner> owners) {
    static final ArchiveListing EMPTY = new ArchiveListing(List.of(), List.of(), "", List.of());

    /**
     * A file owner as recorded in a tar archive. On extraction, tar uses the name if the host knows it, and otherwise
     * the numeric ID.
     */
    record Owner(String user, String uid, String group, String gid) {}

    private static final Pattern NAMED_LINE = Pattern.compile("named \\S+ ([^/]+)/(.+?) +\\d+ \\S+ \\S+ (\".*)");
    private static final Pattern NUMERIC_LINE = Pattern.compile("\\S+ (\\d+)/(\\d+) +\\d+ \\S+ \\S+ +(\".*)");

    /**
     * An archive entry.
     *
     * @param type as printed by ls: {@code -}, {@code d} or {@code l}; {@code h} for a hard link
     * @param target the target of a symbolic or hard link
     * @param ids {@code uid/gid}; empty in a zip
     * @param modified the UTC time to the second, as in {@code 2020-01-31 23:59:59}; empty in a zip
     */
    public record Entry(char type, int mode, long size, String name, String target, String ids, String modified) {
        public Entry normalized() {
            return new Entry(type, mode, size, normalize(name), target, ids, modified);
        }
    }

    /** Matches the generic line that tar prints after the actual error. */
    private static final Pattern TAR_EXIT_LINE = Pattern.compile("exiting now|Exiting with failure status");

    private static final Pattern LINE =
            Pattern.compile("([-a-zA-Z])([-rwxsStT]{9})\\S* +\\S+ +(\\d+) \\S+ \\S+ +\"((?:[^\"\\\\]|\\\\.)*)\"/?"
                    + "(?: (?:->|link to) \"((?:[^\"\\\\]|\\\\.)*)\")?");
    private static final Pattern ZIP_LINE =
            Pattern.compile("([-dl?])(\\S{6,9}) +\\S+ +\\S+ +(\\d+) +\\S+ +\\S+ +\\S+ +\\S+ (.*)");

    private static final ReentrantLock CACHE_LOCK = new ReentrantLock();
    private static final Map<List<String>, ArchiveListing> CACHE = new HashMap<>();

    /** Lists a local archive. The result is cached for all hosts. */
    public static ArchiveListing listLocal(ArchiveSelection selection, FileContent.Local archive)
            throws Failure, InterruptedException {
        List<String> key = new ArrayList<>(List.of(archive.sha256()));
        key.addAll(selection.arguments());
        CACHE_LOCK.lockInterruptibly();
        try {
            ArchiveListing known = CACHE.get(key);
            if (known == null) {
                known = of(
                        selection,
                        LocalShell.run(selection.listing(archive.file().toString())));
                CACHE.put(key, known);
            }
            return known;
        } finally {
            CACHE_LOCK.unlock();
        }
    }

    /** Parses the result of {@link ArchiveSelection#listing}. */
    public static ArchiveListing of(ArchiveSelection selection, ScriptResult reply) throws Failure {
        ArchiveListing listing = read(selection.zip(), reply.out());
        if (!reply.ok() || listing.entries.isEmpty()) {
            throw Failure.of(Failure.Kind.FAILED, "cannot read the archive " + selection.name())
                    .why(
                            reply.ok()
                                    ? "it is empty"
                                    : reply.lines().stream()
                                            .filter(line ->
                                                    !TAR_EXIT_LINE.matcher(line).find())
                                            .reduce("", (_, last) -> last))
                    .evidence(reply.lastLines());
        }
        return listing;
    }

    /** Parses a tar or zip listing. */
    static ArchiveListing read(boolean zip, String printed) {
        List<Entry> members = new ArrayList<>();
        String sha256 = "";
        for (String line : printed.lines().toList()) {
            Matcher found = (zip ? ZIP_LINE : LINE).matcher(line);
            if (found.matches()) {
                String name = zip ? found.group(4) : unquoted(found.group(4));
                // Zips created on non-Unix systems record neither type nor mode.
                char type = zip && name.endsWith("/") ? 'd' : found.group(1).charAt(0);
                String[] columns = line.split(" +", 6);
                members.add(new Entry(
                        type == '?' ? '-' : type,
                        mode(found.group(2)),
                        Long.parseLong(found.group(3)),
                        type == 'd' && !name.endsWith("/") ? name + "/" : name,
                        zip || found.group(5) == null ? "" : unquoted(found.group(5)),
                        zip ? "" : columns[1],
                        zip ? "" : columns[3] + " " + columns[4].replaceFirst("\\..*", "")));
            }
            if (!line.startsWith("named ")) {
                sha256 = line;
            }
        }
        // Options such as --strip-components can leave a name empty.
        List<Entry> entries = members.stream()
                .map(Entry::normalized)
                .filter(entry -> !entry.name.isEmpty())
                .toList();
        return new ArchiveListing(
                entries, List.copyOf(members), sha256.split(" ", 2)[0], zip ? List.of() : owners(printed));
    }

    /**
     * Returns the archive's owners by joining two tar listings, one with numeric IDs and one with names, on the entry
     * name.
     */
    private static List<Owner> owners(String printed) {
        Map<String, Matcher> namesByEntry = new HashMap<>();
        printed.lines()
                .map(NAMED_LINE::matcher)
                .filter(Matcher::matches)
                .forEach(line -> namesByEntry.put(line.group(3), line));
        Map<String, Owner> ownersByIds = new LinkedHashMap<>();
        for (Matcher line : printed.lines()
                .map(NUMERIC_LINE::matcher)
                .filter(Matcher::matches)
                .toList()) {
            String uid = line.group(1);
            String gid = line.group(2);
            Matcher names = namesByEntry.get(line.group(3));
            if (names == null) {
                ownersByIds.putIfAbsent(uid + ":" + gid, new Owner(uid, uid, gid, gid));
            } else {
                ownersByIds.put(uid + ":" + gid, new Owner(names.group(1), uid, names.group(2), gid));
            }
        }
        return List.copyOf(ownersByIds.values());
    }

    /** Strips a leading {@code ./} and trailing slashes. */
    private static String normalize(String name) {
        return name.replaceFirst("^(\\./+)+", "").replaceFirst("(?:^\\.)?/*$", "");
    }

    private static int mode(String flags) {
        if (flags.length() != 9) {
            return -1;
        }
        int mode = 0;
        for (int i = 0; i < 9; i++) {
            char symbol = flags.charAt(i);
            mode |= symbol == '-' || symbol == 'S' || symbol == 'T' ? 0 : 0400 >> i;
            mode |= i % 3 == 2 && "sStT".indexOf(symbol) >= 0 ? 04000 >> (i / 3) : 0;
        }
        return mode;
    }

    /** Decodes a C-quoted name, in which non-ASCII bytes are octal escapes. */
    private static String unquoted(String written) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int i = 0; i < written.length(); i++) {
            char c = written.charAt(i);
            if (c != '\\') {
                bytes.write(c);
            } else if (Character.isDigit(written.charAt(i + 1))) {
                bytes.write(Integer.parseInt(written.substring(i + 1, i + 4), 8));
                i += 3;
            } else {
                char symbol = written.charAt(++i);
                int at = "abtnvfr".indexOf(symbol);
                bytes.write(at >= 0 ? 7 + at : symbol);
            }
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    /**
     * Returns the reason the archive is unsafe to extract, if any. The caller prepends the archive's name to form a
     * message.
     */
    Optional<String> obstacle() {
        Set<String> names = new HashSet<>();
        Set<String> links = new HashSet<>();
        for (Entry entry : entries) {
            if (escapesDirectory(entry.name)
                    || (entry.type == 'h' && escapesDirectory(entry.target))
                    || ancestors(entry.name).stream().anyMatch(links::contains)) {
                return Optional.of("has an entry outside the destination directory: " + entry.name);
            }
            if (!names.add(entry.name) && entry.type != 'd') {
                return Optional.of("has duplicate entries: " + entry.name);
            }
            if (entry.type == 'l' && entry.target.isEmpty()) {
                return Optional.of(
                        "has a symbolic link, but link targets can only be validated in tar archives: " + entry.name);
            }
            if (entry.type == 'l') {
                links.add(entry.name);
            }
        }
        return Optional.empty();
    }

    private static boolean escapesDirectory(String name) {
        return name.startsWith("/") || List.of(name.split("/", -1)).contains("..");
    }

    /** Returns the ancestor directories of an entry. */
    static List<String> ancestors(String name) {
        List<String> above = new ArrayList<>();
        for (int at = name.indexOf('/'); at > 0; at = name.indexOf('/', at + 1)) {
            above.add(name.substring(0, at));
        }
        return above;
    }

    /** Returns the names of all entries and their ancestor directories. */
    List<String> names() {
        return entries.stream()
                .flatMap(entry -> Stream.concat(ancestors(entry.name).stream(), Stream.of(entry.name)))
                .distinct()
                .toList();
    }

    /** Returns the regular files, excluding hard links, in archive order. */
    List<String> files() {
        return entries.stream()
                .filter(entry -> entry.type == '-')
                .map(Entry::name)
                .toList();
    }
}
