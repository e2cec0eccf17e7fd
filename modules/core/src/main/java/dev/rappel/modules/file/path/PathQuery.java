package dev.rappel.modules.file.path;

import dev.rappel.engine.host.HostFileDigest;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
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
    private static final String TEXT = HostFileDigest.SCRIPT + ShellResource.GETENT + ShellResource.PRIVACY + """
        # What stands at a path
        p=$1 follow=$2 want=$3 limit=$4 owner=$5 group=$6 mode=$7 deep=$8 most=$9 large=${10}
        h= said=
        say() { said="$said$*
        "; }
        b64() { base64 | tr -d '\\n'; }
        denied() { echo "denied $(printf '%s' "$1" | b64)"; exit 0; }
        # Of what id says, such as uid=0(root): sets n to the number and m to the name.
        part() {
          n=${i#*"$1="}
          n=${n%% *}
          case $n in
          *"("*")") m=${n#*"("} m=${m%")"} n=${n%%"("*} ;;
          *"("*) m=${i#*"$1="} m=${m#*"("} m=${m%%")"*} n=${n%%"("*} ;;
          *) m= ;;
          esac
        }
        i=${rappel_id:-$(id)}
        part uid; u=$n un=$m
        part gid; g=$n gn=$m
        say "me $u:$g:$un:$gn"
        look=
        [ "$follow" = 1 ] && [ -L "$p" ] && [ -e "$p" ] && look=-L
        [ -z "$look" ] || [ -z "$want" ] || p=$(readlink -f -- "$p") look=
        known() {
          case ${rappel_files-} in *"
        $p "*) ;; *) return 1 ;; esac
          s=${rappel_files#*"
        $p "}
          s=${s%%"
        "*}
        }
        if { [ -z "$look" ] && known; } || s=$(stat $look -c '%u:%g:%f/%i/%.9Y:%s:%U:%G' -- "$p" 2>&1); then
          say "at $s"
          if [ -z "$look" ] && [ -L "$p" ]; then
            say "target $(readlink -n -- "$p" | b64)"
          elif [ -f "$p" ] && [ -n "$want" ]; then
            size=${s#*:*:*:}
            if digest "$p" "${size%%:*}"; then say "sha256 $h"
            elif [ "$want" != readable ]; then denied "$p: Permission denied"; fi
            if [ "$h" != "$want" ] && [ "$(stat $look -c %s -- "$p")" -le "$limit" ]; then
              say "text $(b64 <"$p")"
            fi
          fi
        else
          case $s in
          *'No such file or directory'* | *'Not a directory'*) say 'at none' ;;
          *) denied "$s" ;;
          esac
        fi
        ou= og= gg=
        if [ -n "$owner" ] && [ -n "$group" ] && [ "$owner:$group" = "${s#*:*:*:*:}" ]; then
          # Whose it is already needs not be looked up.
          ou=${s%%:*} og=${s#*:}
          og=${og%%:*}
          gg=$og gn=$group
        else
          case $owner in
          '') ;;
          "$un") ou=$u og=$g ;;
          *) if i=$(id -- "$owner" 2>/dev/null); then part gid; og=$n gn=$m; part uid; ou=$n
            else case $owner in *[!0-9]*) ;; *) ou=$owner og=$owner gn= ;; esac; fi ;;
          esac
          case $group in
          '') ;;
          "$gn") if [ -n "$og" ]; then gg=$og; else gg=$g; fi ;;
          *[!0-9]*) gg=$(getent group "$group"); gg=${gg#*:*:}; gg=${gg%%:*} ;;
          *) gg=$group ;;
          esac
        fi
        say "owner $ou:$og:$gn"
        say "group $gg"
        a=$p
        while :; do
          a=${a%/*}
          [ -n "$a" ] || a=/
          if [ -e "$a" ] || [ -L "$a" ] || [ "$a" = / ]; then break; fi
        done
        # From here on without the links on the way.
        r=${p#"${a%/}"}
        cd -P -- "$a" 2>/dev/null && a=$PWD; cd /
        r=${a%/}$r
        [ -z "$look" ] || r=$(readlink -f -- "$p")
        [ "$r" = "$1" ] || say "place $(printf '%s' "$r" | b64)"
        [ ! -g "$a" ] || say "setgid $(stat -c %g:%G -- "$a")"
        if [ -n "$want" ] && is_private "$a"; then say closed; fi
        if [ -d "$a" ]; then k=folder; else k=other; fi
        if [ ! -w "$a" ] || [ ! -x "$a" ]; then w=no
        elif [ -k "$a" ] && [ ! -O "$a" ] && [ "$u" != 0 ]; then w=own
        else w=yes; fi
        case $a in
        *[!A-Za-z0-9/._+-]*) say "above $k $w $(printf '%s' "$a" | b64)" ;;
        *) say "above $k $w =$a" ;;
        esac
        if [ "$large" = 1 ] && [ "$h" != "$want" ]; then
          # Some of it is root's alone.
          case $u in 0) s=%f ;; *) s=%a ;; esac
          s=$(stat -f -c "$s %S" -- "$a") && say "free $((${s% *} * ${s#* }))"
        fi
        # Root may write to everything else, unless it is mounted read-only.
        for f in "$p" "$a"; do
          if [ "$u" = 0 ] && [ -e "$f" ] && [ ! -w "$f" ]; then
            s=$(lsattr -d -- "$f" 2>/dev/null)
            case ${s%% *} in *i*) say "immutable $(printf '%s' "$f" | b64)"; break ;; esac
          fi
        done
        # Only of what is to be replaced or removed.
        if [ -e "$p" ] && { [ "$deep$follow" = 10 ] || [ "$h" != "$want" ]; } && findmnt -nM "$r" >/dev/null 2>&1; then
          say mounted
        fi
        if [ "$deep$follow" = 10 ] && [ "$u" != 0 ] && [ -d "$p" ] && [ ! -L "$p" ]; then
          # Who may not empty a folder in it could only move it aside.
          say "within $(find "$p" -type d ! -empty ! \\( -readable -writable -executable \\) \\
            -printf '%U:%G:%m:%p\\0' -quit 2>/dev/null | b64)"
        elif [ "$deep$follow" = 11 ] && [ -d "$p" ]; then
          set -- -name rappel -name none
          [ -n "$ou" ] && set -- "$@" -o ! -user "$ou"
          [ -n "$gg" ] && set -- "$@" -o ! -group "$gg"
          [ -n "$mode" ] && set -- "$@" -o ! -perm "$mode"
          say "within $({ find -H "$p" -mindepth 1 -ignore_readdir_race ! -type l \\( "$@" \\) \\
            -printf '%U:%G:%m:%p\\0' 2>/dev/null || printf '!\\0'; } | head -c "$most" | b64)"
        fi
        printf '%s\\n' "${said}end"
        """;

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

    /** Returns a query that also reports the hash of a file. */
    public static PathQuery hashing(HostPath path, boolean follow, FileOwnership ownership) {
        return new PathQuery(path, follow, Optional.of(Wanted.anything(0)), ownership, false);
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
                        Optional.ofNullable(output.get("setgid")).map(PathQuery::group),
                        output.containsKey("closed")),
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

    /** Explains why a file that was queried with {@link #EDIT_LIMIT} has no text. */
    public static FileOwnership.Obstacle notEditable(String path, PathEntry entry) {
        String why = entry.noun();
        if (entry instanceof PathEntry.RegularFile file) {
            why = file.size() > EDIT_LIMIT ? "larger than " + QuantityText.size(EDIT_LIMIT) : "not UTF-8 text";
        }
        return new FileOwnership.Obstacle(
                path + " is " + why,
                "edit it with `command`, or replace the whole file with `copy`",
                Change.Lifted.BY_ACTS);
    }
}
