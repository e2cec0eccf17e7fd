package dev.rappel.engine.host;

import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.WaitCondition;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.value.Value;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Probes a file for {@code wait_for}. */
public final class PathProbe {
    private static final Duration DEADLINE = Duration.ofMinutes(1);

    /**
     * The number of polls per script invocation. Limits an invocation to about one second, so that progress can be
     * reported between invocations.
     */
    public static final int MAX_POLLS = 20;

    private static final int MAX_HEAD_BYTES = 1 << 20;
    private static final int MAX_TAIL_BYTES = 4 << 20;

    /**
     * Polls a path. $1 path, $2 whether the content matters, $3 the file's fingerprint from the previous poll, $4 the
     * maximum number of polls, $5 head or tail, $6 the number of bytes to read.
     */
    private static final String SCRIPT = """
        i=0
        while :; do
          if s=$(stat -L -c %F -- "$1" 2>&1); then
            if [ "$2" = no ]; then s=there
            elif [ ! -r "$1" ]; then s=closed
            elif [ -d "$1" ]; then s=folder
            else s=$("$5" -c "$6" -- "$1" | sha256sum); s=${s%% *}
            fi
          else
            case $s in
            *"Permission denied") s=hidden ;;
            *"No such file or directory" | *"Not a directory") s=none ;;
            *) echo "$s" >&2; exit 1 ;;
            esac
          fi
          i=$((i + 1))
          [ "$s" = "$3" ] && [ "$i" -lt "$4" ] || break
          sleep 0.05
        done
        echo "stamp=$s"
        if [ "${#s}" = 64 ]; then echo "text=$("$5" -c "$6" -- "$1" | base64 -w0)"; fi
        """;

    private PathProbe() {}

    /**
     * Returns a script that polls until the file's fingerprint differs from {@code before}, at most {@code polls}
     * times.
     */
    public static Script script(WaitCondition condition, String before, int polls) {
        return Script.of(
                SCRIPT,
                DEADLINE,
                new Value.Text(condition.path().orElseThrow()),
                new Value.Text(condition.pattern().isPresent() ? "yes" : "no"),
                new Value.Text(before),
                new Value.Int(polls),
                new Value.Text(condition.fromEnd() ? "tail" : "head"),
                new Value.Int(condition.fromEnd() ? MAX_TAIL_BYTES : MAX_HEAD_BYTES));
    }

    public static ProbeResult read(WaitCondition condition, ScriptResult reply) throws Failure {
        Map<String, String> output = reply.out()
                .lines()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (_, last) -> last));
        String stamp = output.getOrDefault("stamp", "");
        if (!reply.ok() || stamp.isEmpty()) {
            throw Failure.of(
                            Failure.Kind.FAILED,
                            "cannot inspect " + condition.path().orElseThrow())
                    .why(reply.lastLines().stream().reduce((_, last) -> last).orElse("no output"))
                    .evidence(reply.lastLines());
        }
        if (stamp.equals("hidden") || stamp.equals("closed")) {
            String verb = stamp.equals("hidden") ? "access " : "read ";
            throw Failure.of(
                            Failure.Kind.REFUSED,
                            "the task's user is not permitted to " + verb
                                    + condition.path().orElseThrow())
                    .why("permission denied")
                    .help("add `become: true` to the task");
        }

        boolean wanted = condition.wanted();
        Optional<Pattern> pattern = condition.pattern();
        if (stamp.equals("none")) {
            return new ProbeResult(!wanted, "the path does not exist", stamp);
        }
        if (pattern.isEmpty()) {
            return new ProbeResult(wanted, "the path exists", stamp);
        }
        String text = new String(Base64.getDecoder().decode(output.getOrDefault("text", "")), StandardCharsets.UTF_8);
        Optional<MatchResult> match = pattern.get().matcher(text).results().findFirst();
        boolean found = match.isPresent();
        String size = stamp.equals("folder")
                ? "the path is a directory"
                : "the file contains " + QuantityText.count(text.length(), "character");
        return new ProbeResult(
                found == wanted,
                stamp.equals("folder")
                        ? size
                        : size + (found ? " and matches the pattern" : " and does not match the pattern"),
                stamp,
                match);
    }
}
