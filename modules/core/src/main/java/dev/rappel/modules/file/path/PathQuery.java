package dev.rappel.modules.file.path;

import dev.rappel.engine.host.HostFileDigest;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Queries the state of a path on a host with a single script.
 *
 * @param follow whether to follow a symbolic link whose target exists
 * @param wanted the desired content; empty if content is irrelevant. With {@code follow}, the link is kept and its
 *     target is the file to replace
 * @param ownership the desired ownership, so that the host can resolve the names to IDs
 * @param recurse whether to inspect the directory's contents. With {@code follow}, the query checks their
 *     permissions. Otherwise it checks whether they can be removed
 */
public record PathQuery(
        HostPath path, boolean follow, Optional<Wanted> wanted, FileOwnership ownership, boolean recurse) {

    /**
     * The maximum size of a file for which a line diff is shown. A larger diff would be too long to read and costly
     * to transfer.
     */
    public static final int TEXT_LIMIT = 256 * 1024;

    /** Free disk space is checked only for files of at least this size. */
    private static final int LARGE = 1_000_000;

    /** The size limit for a file to be edited, which must be transferred in full. */
    public static final int EDIT_LIMIT = 1024 * 1024;

    private static final int MAX_LISTING_BYTES = 300_000;
    private static final Duration DEADLINE = Duration.ofMinutes(5);

    /**
     * The query script. Arbitrary text is base64-encoded so that it cannot be confused with the output format. The
     * script starts few processes, because each costs 1 to 2 ms per host and task, and prints its output in one
     * write, because each write is a separate packet.
     */
    private static final String TEXT = HostFileDigest.SCRIPT + ShellResource.text(PathQuery.class, "path-query.sh");

    /**
     * The desired content of a file.
     *
     * @param sha256 if the file already has this hash, its text is not transferred
     * @param size the disk space required
     * @param textLimit the maximum size in bytes of existing text to transfer
     */
    public record Wanted(String sha256, long size, int textLimit) {

        /**
         * Returns a value that matches no file, so that the host always reports the SHA-256, and also the text if it
         * is within the limit.
         */
        public static Wanted anything(int textLimit) {
            return new Wanted("unknown", 0, textLimit);
        }

        /**
         * Returns a value that matches no file, so that the host reports the SHA-256 whenever the user can read the
         * file.
         */
        public static Wanted readable() {
            return new Wanted("readable", 0, 0);
        }
    }

    public Script script() {
        return Script.of(
                TEXT,
                DEADLINE,
                value(path.text()),
                value(follow ? "1" : "0"),
                value(wanted.map(Wanted::sha256).orElse("")),
                value(Integer.toString(wanted.map(Wanted::textLimit).orElse(0))),
                value(ownership.owner().orElse("")),
                value(ownership.group().orElse("")),
                value(ownership.mode().map(m -> Integer.toOctalString(m.bits())).orElse("")),
                value(recurse ? "1" : "0"),
                value(Integer.toString(MAX_LISTING_BYTES)),
                value(wanted.filter(w -> w.size() >= LARGE).isPresent() ? "1" : "0"));
    }

    private static Value value(String text) {
        return new Value.Text(text);
    }

    /** Parses the script's output. */
    public PathState read(ScriptResult reply) throws Failure {
        Map<String, String> output = new HashMap<>();
        reply.out().lines().forEach(line -> {
            int space = line.indexOf(' ');
            output.put(space < 0 ? line : line.substring(0, space), space < 0 ? "" : line.substring(space + 1));
        });
        if (output.containsKey("denied")) {
            throw Failure.of(Failure.Kind.REFUSED, "cannot access " + path.text())
                    .why(reason(decode(require(output, "denied"))))
                    .help("add `become: true` to the task, or set `become_user` to a user with access");
        }
        if (!reply.ok() || !output.containsKey("end")) {
            throw unexpectedOutput(reply);
        }
        try {
            return state(output);
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw unexpectedOutput(reply).cause(e);
        }
    }

    private static String reason(String error) {
        int colon = error.lastIndexOf(": ");
        return colon < 0 ? error : error.substring(colon + 2).strip();
    }

    private Failure unexpectedOutput(ScriptResult reply) {
        List<String> lines = new ArrayList<>(reply.err().lines().toList());
        reply.out().lines().filter(l -> !l.startsWith("text ")).forEach(lines::add);
        return Failure.of(Failure.Kind.FAILED, "cannot inspect " + path.text())
                .why("unexpected output from the host (status " + reply.status() + ")")
                .evidence(lines.subList(Math.max(0, lines.size() - 20), lines.size()));
    }

    private PathState state(Map<String, String> output) throws Failure {
        String[] mine = require(output, "me").split(":", -1);
        PathState.Account me = new PathState.Account(
                Long.parseLong(mine[0]),
                Long.parseLong(mine[1]),
                mine[2].isEmpty() ? mine[0] : mine[2],
                mine[3].isEmpty() ? mine[1] : mine[3]);
        String[] above = require(output, "above").split(" ", -1);
        List<PathState.Within> within = new ArrayList<>();
        String inside = output.containsKey("within") ? decode(require(output, "within")) : "";
        boolean cut = inside.getBytes(StandardCharsets.UTF_8).length >= MAX_LISTING_BYTES;
        for (String entry : inside.split("\0", -1)) {
            if (entry.equals("!")) {
                throw Failure.of(Failure.Kind.REFUSED, "cannot list all contents of " + path.text())
                        .help("add `become: true` to the task");
            }
            String[] parts = entry.split(":", 4);
            if (parts.length == 4) {
                within.add(new PathState.Within(parts[3], parts[0] + ":" + parts[1], parts[2]));
            }
        }
        return new PathState(
                Optional.of(output.containsKey("place") ? new HostPath(decode(require(output, "place"))) : path),
                entry(output),
                new NearestParent(
                        new HostPath(decode(above[2])),
                        above[0].equals("folder"),
                        !above[1].equals("no"),
                        above[1].equals("own"),
                        Optional.ofNullable(output.get("immutable")).map(i -> new HostPath(decode(i))),
                        output.containsKey("mounted"),
                        output.containsKey("free")
                                ? OptionalLong.of(Long.parseLong(require(output, "free")))
                                : OptionalLong.empty(),
                        Optional.ofNullable(output.get("setgid")).map(PathQuery::group)),
                me,
                owner(require(output, "owner")),
                ownership.group().map(name -> new PathState.Account(-1, number(require(output, "group")), "", name)),
                within,
                cut,
                false,
                Optional.empty(),
                stamp(require(output, "at")));
    }

    private Optional<PathState.Account> owner(String ids) {
        String[] parts = ids.split(":", -1);
        String group = parts.length > 2 && !parts[2].isEmpty() ? parts[2] : parts[1];
        return ownership.owner().map(name -> new PathState.Account(number(parts[0]), number(parts[1]), name, group));
    }

    /** Parses {@code gid:name}. */
    private static PathState.Account group(String text) {
        String[] parts = text.split(":", -1);
        return new PathState.Account(-1, number(parts[0]), "", parts[1].equals("UNKNOWN") ? parts[0] : parts[1]);
    }

    private static long number(String text) {
        return text.isEmpty() ? -1 : Long.parseLong(text);
    }

    private static String stamp(String status) {
        int start = status.indexOf('/') + 1;
        return start == 0 ? "" : status.substring(start, status.indexOf(':', start));
    }

    private static PathEntry entry(Map<String, String> output) {
        String at = require(output, "at");
        if (at.equals("none")) {
            return new PathEntry.Absent();
        }
        String[] parts = at.split(":", -1);
        int bits = Integer.parseInt(parts[2].split("/", 2)[0], 16);
        PathEntry.Owned owned = new PathEntry.Owned(
                Long.parseLong(parts[0]),
                Long.parseLong(parts[1]),
                parts[4].equals("UNKNOWN") ? parts[0] : parts[4],
                parts[5].equals("UNKNOWN") ? parts[1] : parts[5],
                bits & 07777);
        return switch (bits & 0170000) {
            case 0100000 ->
                new PathEntry.RegularFile(
                        owned,
                        Long.parseLong(parts[3]),
                        Optional.ofNullable(output.get("sha256")),
                        Optional.ofNullable(output.get("text")).flatMap(PathQuery::text64));
            case 0040000 -> new PathEntry.Directory(owned);
            case 0120000 -> new PathEntry.Link(owned, decode(require(output, "target")));
            default -> new PathEntry.Other(owned);
        };
    }

    private static String require(Map<String, String> output, String word) {
        String value = output.get(word);
        if (value == null) {
            throw new IllegalArgumentException("no " + word);
        }
        return value;
    }

    /**
     * Decodes a field of the script's output. A field is base64-encoded unless it has no special characters, in which
     * case it is plain text prefixed with {@code =}. No base64 string starts with that character.
     */
    private static String decode(String base64) {
        if (base64.startsWith("=")) {
            return base64.substring(1);
        }
        return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
    }

    /** Decodes base64 as UTF-8 text; empty for binary content. */
    private static Optional<String> text64(String base64) {
        return text(Base64.getDecoder().decode(base64));
    }

    /** Decodes UTF-8 text; empty for binary content. */
    static Optional<String> text(byte[] bytes) {
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
            return text.indexOf('\0') >= 0 ? Optional.empty() : Optional.of(text);
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }
}
