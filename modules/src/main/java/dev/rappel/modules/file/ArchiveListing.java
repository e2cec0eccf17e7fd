package dev.rappel.modules.file;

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
 * @param sha256 of what all its files hold, one after the other
 * @param owners the distinct owners of a tar's entries; none for a zip
 */
record ArchiveListing(List<Entry> entries, String sha256, List<Owner> owners) {
    static final ArchiveListing EMPTY = new ArchiveListing(List.of(), "", List.of());

    /**
     * An owner as a tar records it. tar restores the name if the host knows it, and else the id.
     */
    record Owner(String user, String uid, String group, String gid) {}

    private static final Pattern NAMED_LINE =
            Pattern.compile("named \\S+ ([^/]+)/(.+?) +\\d+ \\S+ \\S+ (\".*)");
    private static final Pattern NUMERIC_LINE =
            Pattern.compile("\\S+ (\\d+)/(\\d+) +\\d+ \\S+ \\S+ (\".*)");

    /**
     * One entry.
     *
     * @param type as ls has it: {@code -}, {@code d}, {@code l}; {@code h} for a second name
     * @param target what a link leads to, or the first name
     */
    record Entry(char type, int mode, long size, String name, String target) {}

    /** The line after tar's reason. */
    private static final Pattern PARTING =
            Pattern.compile("exiting now|Exiting with failure status");

    private static final Pattern LINE =
            Pattern.compile(
                    "([-a-zA-Z])([-rwxsStT]{9})\\S* +\\S+ +(\\d+) \\S+ \\S+ \"((?:[^\"\\\\]|\\\\.)*)\"/?"
                            + "(?: (?:->|link to) \"((?:[^\"\\\\]|\\\\.)*)\")?");
    private static final Pattern ZIP_LINE =
            Pattern.compile("([-dl?])(\\S{6,9}) +\\S+ +\\S+ +(\\d+) +\\S+ +\\S+ +\\S+ +\\S+ (.*)");

    private static final ReentrantLock READING = new ReentrantLock();
    private static final Map<List<String>, ArchiveListing> READ = new HashMap<>();

    /** Lists an archive of this machine, once for all hosts. */
    static ArchiveListing here(UnarchiveArguments args, FileContent.Local archive)
            throws Failure, InterruptedException {
        List<String> key = new ArrayList<>(List.of(archive.sha256()));
        key.addAll(args.choice());
        READING.lockInterruptibly();
        try {
            ArchiveListing known = READ.get(key);
            if (known == null) {
                known = of(args, LocalShell.run(args.listing(archive.file().toString())));
                READ.put(key, known);
            }
            return known;
        } finally {
            READING.unlock();
        }
    }

    /** Reads the answer to {@link UnarchiveArguments#listing}. */
    static ArchiveListing of(UnarchiveArguments args, ScriptResult reply) throws Failure {
        ArchiveListing listing = read(args.isZip(), reply.out());
        if (!reply.ok() || listing.entries.isEmpty()) {
            throw Failure.of(Failure.Kind.FAILED, "cannot read the archive " + args.archive())
                    .why(
                            reply.ok()
                                    ? "nothing is in it"
                                    : reply.lines().stream()
                                            .filter(line -> !PARTING.matcher(line).find())
                                            .reduce("", (_, last) -> last))
                    .evidence(reply.lastLines());
        }
        return listing;
    }

    /** Reads what the listing of a tar or a zip printed. */
    static ArchiveListing read(boolean zip, String printed) {
        List<Entry> entries = new ArrayList<>();
        String sha256 = "";
        for (String line : printed.lines().toList()) {
            Matcher found = (zip ? ZIP_LINE : LINE).matcher(line);
            if (found.matches()) {
                String name = zip ? found.group(4) : unquoted(found.group(4));
                // Zips made without a Unix know neither.
                char type = zip && name.endsWith("/") ? 'd' : found.group(1).charAt(0);
                Entry entry =
                        new Entry(
                                type == '?' ? '-' : type,
                                mode(found.group(2)),
                                Long.parseLong(found.group(3)),
                                plain(name),
                                zip || found.group(5) == null ? "" : unquoted(found.group(5)));
                // Options may leave nothing of a name.
                if (!entry.name.isEmpty()) {
                    entries.add(entry);
                }
            }
            if (!line.startsWith("named ")) {
                sha256 = line;
            }
        }
        return new ArchiveListing(
                List.copyOf(entries), sha256.split(" ", 2)[0], zip ? List.of() : owners(printed));
    }

    /** Pairs the ids of the first listing with the names of the second, by entry. */
    private static List<Owner> owners(String printed) {
        Map<String, Matcher> namesByEntry = new HashMap<>();
        printed.lines()
                .map(NAMED_LINE::matcher)
                .filter(Matcher::matches)
                .forEach(line -> namesByEntry.put(line.group(3), line));
        Map<String, Owner> ownersByIds = new LinkedHashMap<>();
        for (Matcher line :
                printed.lines().map(NUMERIC_LINE::matcher).filter(Matcher::matches).toList()) {
            String uid = line.group(1);
            String gid = line.group(2);
            Matcher names = namesByEntry.get(line.group(3));
            if (names == null) {
                ownersByIds.putIfAbsent(uid + ":" + gid, new Owner(uid, uid, gid, gid));
            } else {
                ownersByIds.put(
                        uid + ":" + gid, new Owner(names.group(1), uid, names.group(2), gid));
            }
        }
        return List.copyOf(ownersByIds.values());
    }

    /** The name without {@code ./} before it and slashes after it. */
    private static String plain(String name) {
        return name.replaceFirst("^(\\./+)+", "").replaceFirst("(?:^\\.)?/*$", "");
    }

    private static int mode(String signs) {
        if (signs.length() != 9) {
            return -1;
        }
        int mode = 0;
        for (int i = 0; i < 9; i++) {
            char sign = signs.charAt(i);
            mode |= sign == '-' || sign == 'S' || sign == 'T' ? 0 : 0400 >> i;
            mode |= i % 3 == 2 && "sStT".indexOf(sign) >= 0 ? 04000 >> (i / 3) : 0;
        }
        return mode;
    }

    /** Decodes a name in C's form, in which each byte that is not ASCII is an octal number. */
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
                char sign = written.charAt(++i);
                int at = "abtnvfr".indexOf(sign);
                bytes.write(at >= 0 ? 7 + at : sign);
            }
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    /** The reason why it must not be unpacked; follows the archive's name. */
    Optional<String> obstacle() {
        Set<String> names = new HashSet<>();
        Set<String> links = new HashSet<>();
        for (Entry entry : entries) {
            if (leaves(entry.name)
                    || (entry.type == 'h' && leaves(entry.target))
                    || above(entry.name).stream().anyMatch(links::contains)) {
                return Optional.of("has an entry that leaves the folder: " + entry.name);
            }
            if (!names.add(entry.name) && entry.type != 'd') {
                return Optional.of("has two entries of one name: " + entry.name);
            }
            if (entry.type == 'l' && entry.target.isEmpty()) {
                return Optional.of(
                        "has a link, which only a tar can be asked about: " + entry.name);
            }
            if (entry.type == 'l') {
                links.add(entry.name);
            }
        }
        return Optional.empty();
    }

    private static boolean leaves(String name) {
        return name.startsWith("/") || List.of(name.split("/", -1)).contains("..");
    }

    /** The folders on the way to a name. */
    static List<String> above(String name) {
        List<String> above = new ArrayList<>();
        for (int at = name.indexOf('/'); at > 0; at = name.indexOf('/', at + 1)) {
            above.add(name.substring(0, at));
        }
        return above;
    }

    /** All entries and the folders above them. */
    List<String> names() {
        return entries.stream()
                .flatMap(entry -> Stream.concat(above(entry.name).stream(), Stream.of(entry.name)))
                .distinct()
                .toList();
    }

    /** The files that hold something of their own, in the archive's order. */
    List<String> files() {
        return entries.stream().filter(entry -> entry.type == '-').map(Entry::name).toList();
    }
}
