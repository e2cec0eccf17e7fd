package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Determines from a member's systemd journal why the member is not serving. */
public final class JournalExplainer {
    private static final int MAX_EVIDENCE_LINES = 20;
    private static final Pattern FATAL = Pattern.compile(
            "\"level\":\"(fatal|panic)\"|\t(fatal|panic)\t|^panic:|^fatal error:|\\b[CF] \\||invalid downgrade"
                    + "|flag provided but not defined|error verifying flags|failed to verify flags"
                    + "|^\\S+\\.service: Failed (at step|to load environment)"
                    + "|unrecognized feature gate|shadowed by corresponding");

    /** Logged by systemd when it starts a unit. */
    private static final Pattern STARTING = Pattern.compile("^Starting .*\\.\\.\\.$");

    /** Separates two starts. A unit of {@code Type=simple} logs no {@link #STARTING}. */
    private static final Pattern BETWEEN_STARTS = Pattern.compile(STARTING + "|^\\S+\\.service: Scheduled restart job");

    /** Logged by systemd once a start or a run of the unit is over. */
    private static final Pattern OVER = Pattern.compile(
            "^Stopped .*\\.$|^Failed to start |^\\S+\\.service: (Failed with result|Scheduled restart job)");

    /** What systemd logs about any start or stop, whatever its outcome. */
    private static final Pattern PROGRESS =
            Pattern.compile("^(Starting|Started|Stopping|Stopped) .*\\.$|^Failed to attach \\d+ to ");

    /** Logged by systemd when a process of the unit fails. */
    private static final Pattern EXITED = Pattern.compile("^\\S+\\.service: ((?:Main|Control) process exited.*)");

    /** Logged by systemd before it reports the exit. */
    private static final Pattern OUT_OF_MEMORY = Pattern.compile("^\\S+\\.service: .*OOM killer");

    /** Follows the error in a flag, and begins some twenty indented lines. */
    private static final String USAGE = "Usage:";

    /** The time, level and package that begin a line of the plain-text log of 3.4. */
    private static final Pattern PLAIN_PREFIX = Pattern.compile("^[\\d-]+ [\\d:.]+ [A-Z] \\| (\\S+: )?");

    /** A line of {@code log-format=console}: time, level, caller, message, and the fields as JSON. */
    private static final Pattern CONSOLE =
            Pattern.compile("[^\t]+\t[a-z]+\t(?:[^\t]+\t)??\\S+\\.go:\\d+\t([^\t]*)(?:\t.*)?");

    private static final Pattern MESSAGE = Pattern.compile("\"msg\":\"((?:[^\"\\\\]|\\\\.)*)\"");

    /**
     * Matches the JSON log field that holds the cause of an error. When a scheduled job panics, the log message
     * itself omits the cause (pkg/schedule, executeJob).
     */
    private static final Pattern ERROR = Pattern.compile("\"(?:error|panic)\": ?\"((?:[^\"\\\\]|\\\\.)*)\"");

    /** Captures the version of a binary that is too old, and the cluster version. */
    private static final Pattern VERSIONS = Pattern.compile(
            "\"current-server-version\": ?\"([^\"]*)\", ?\"determined-cluster-version\": ?\"([^\"]*)\"");

    /** A JSON-escaped quote or backslash. */
    private static final Pattern ESCAPED = Pattern.compile("\\\\([\"\\\\])");

    /** Logged since 3.6 when the data is newer than the binary. */
    static final String NEWER_DATA = "version \\S+ is not supported";

    /**
     * The start script's exit status when the member is serving but a unit that requires it is not.
     */
    private static final int DEPENDENT_UNIT_FAILED = 4;

    private static final String JOURNAL = "journalctl -u ";

    private JournalExplainer() {}

    /** Builds a failure from the output of a unit's start script. */
    public static Failure failure(String host, String unit, ScriptResult reply) {
        return failure(host, unit, JOURNAL + unit, reply);
    }

    /**
     * Builds a failure for a member that systemd may not manage.
     *
     * @param log the command that prints the member's log
     */
    public static Failure failure(String host, String unit, String log, ScriptResult reply) {
        List<String> lines = reply.lines();
        if (isAboutDependent(reply)) {
            List<String> others = lines.subList(1, lines.size());
            return failure(host, lines.getFirst(), JOURNAL + lines.getFirst(), others, reply.status());
        }
        return failure(host, unit, log, lines, reply.status());
    }

    /** Returns only the cause, for callers that name the member themselves. */
    public static String why(ScriptResult reply) {
        String why = failure("", "", reply).why();
        return isAboutDependent(reply)
                ? reply.out()
                        .lines()
                        .findFirst()
                        .map(other -> other + ": " + why)
                        .orElse(why)
                : why;
    }

    /**
     * The script also passes on the status of systemctl, which exits with 4 if it refuses a job. Only its own report has
     * the dependent's name in the first line and a {@code why} field in the second.
     */
    private static boolean isAboutDependent(ScriptResult reply) {
        return reply.status() == DEPENDENT_UNIT_FAILED
                && reply.out().lines().skip(1).limit(1).anyMatch(line -> line.startsWith("why "));
    }

    private static Failure failure(String host, String unit, String logCommand, List<String> lines, int status) {
        Optional<String> reported = lines.stream()
                .filter(line -> line.startsWith("why "))
                .map(line -> line.substring(4))
                .findFirst();
        List<String> log = sinceStart(
                inOrder(lines.stream().filter(line -> !line.startsWith("why ")).toList()));
        Optional<String> fatal = reason(log);
        List<String> readable = withoutRepeats(readable(log));
        // A script that fails before the start prints its error first.
        Optional<String> summary = reported.or(() -> log.stream()
                .limit(1)
                .filter(JournalExplainer::isPlainMessage)
                .map(JournalExplainer::text)
                .findFirst());
        String why = Stream.concat(summary.stream(), fatal.stream())
                .filter(part -> !part.isBlank())
                .distinct()
                .collect(Collectors.joining(": "));
        return Failure.of(Failure.Kind.FAILED, unit + " on " + host + " is not serving")
                .why(why.isEmpty() ? "status " + status : why)
                .reason(fatal.<Failure.Reason>flatMap(ExitExplainer::of).orElse(Failure.Reason.UNKNOWN))
                .help(fatal.flatMap(ExitExplainer::help).orElse("see `" + logCommand + "` on " + host))
                .evidence(readable.subList(Math.max(0, readable.size() - MAX_EVIDENCE_LINES), readable.size()));
    }

    /** A member that retries can log one line so often that nothing else would be quoted. */
    private static List<String> withoutRepeats(List<String> lines) {
        List<String> folded = new ArrayList<>();
        int first = 0;
        for (int next = 1; next <= lines.size(); next++) {
            if (next == lines.size() || !lines.get(next).equals(lines.get(first))) {
                int count = next - first;
                folded.add(count == 1 ? lines.get(first) : lines.get(first) + " (" + count + " times)");
                first = next;
            }
        }
        return folded;
    }

    /** Returns the messages of a log, without JSON, etcd's usage and the source positions of a stack trace. */
    public static List<String> readable(List<String> log) {
        return log.stream()
                .filter(line -> !isFiller(line))
                .map(JournalExplainer::text)
                .toList();
    }

    private static boolean isFiller(String line) {
        return line.isEmpty() || line.equals(USAGE) || Character.isWhitespace(line.charAt(0));
    }

    private static boolean isPlainMessage(String line) {
        return !isFiller(line)
                && !line.startsWith("{")
                && !PROGRESS.matcher(line).find();
    }

    /**
     * Moves each announcement of a start before the output of its processes. systemd logs it after the fork, so a
     * process that fails at once often comes first.
     */
    private static List<String> inOrder(List<String> log) {
        List<String> ordered = new ArrayList<>();
        OptionalInt nextStart = OptionalInt.empty();
        for (String line : log) {
            boolean starting = STARTING.matcher(line).find();
            ordered.add(starting ? nextStart.orElse(ordered.size()) : ordered.size(), line);
            if (OVER.matcher(line).find()) {
                nextStart = OptionalInt.of(ordered.size());
            } else if (starting) {
                nextStart = OptionalInt.empty();
            }
        }
        return ordered;
    }

    /** Returns the log lines since the last start. */
    private static List<String> sinceStart(List<String> log) {
        for (int i = 0; i < log.size(); i++) {
            if (STARTING.matcher(log.get(i)).find()) {
                return log.subList(i, log.size());
            }
        }
        return log;
    }

    /**
     * Returns the fatal message of the most recent start that logged one. Older errors may have
     * been fixed, and the latest start may not have failed yet.
     */
    public static Optional<String> reason(List<String> journal) {
        List<String> log = inOrder(journal);
        int end = log.size();
        for (int i = log.size() - 1; i >= 0; i--) {
            if (i == 0 || BETWEEN_STARTS.matcher(log.get(i)).find()) {
                Optional<String> found = reasonOfStart(log.subList(i, end));
                if (found.isPresent()) {
                    return found;
                }
                end = i;
            }
        }
        return Optional.empty();
    }

    private static Optional<String> reasonOfStart(List<String> log) {
        return log.stream()
                .filter(line -> FATAL.matcher(line).find())
                .findFirst()
                .or(() -> lineBeforeUsage(log))
                .or(() -> causeOfExit(log))
                .map(JournalExplainer::text);
    }

    private static Optional<String> lineBeforeUsage(List<String> log) {
        int usage = log.indexOf(USAGE);
        return usage > 0 ? Optional.of(log.get(usage - 1)).filter(JournalExplainer::isPlainMessage) : Optional.empty();
    }

    /**
     * Returns the last line before the process exited, since 3.4 marks no line in the journal as fatal. If that line
     * cannot be the cause, returns how the process exited.
     */
    private static Optional<String> causeOfExit(List<String> log) {
        for (int i = 0; i < log.size(); i++) {
            Matcher exit = EXITED.matcher(log.get(i));
            if (exit.find()) {
                List<String> before = log.subList(0, i).reversed();
                Optional<String> last = exit.group(1).contains("code=exited")
                        ? before.stream()
                                .filter(line -> !PROGRESS.matcher(line).find())
                                .limit(1)
                                .filter(line -> isPlainMessage(line)
                                        || ERROR.matcher(line).find())
                                .findFirst()
                        : before.stream()
                                .filter(line -> OUT_OF_MEMORY.matcher(line).find())
                                .findFirst();
                return last.or(() -> Optional.of(exit.group(1)));
            }
        }
        return Optional.empty();
    }

    private static String text(String line) {
        Matcher message = (CONSOLE.matcher(line).matches() ? CONSOLE : MESSAGE).matcher(line);
        if (!message.find()) {
            return PLAIN_PREFIX.matcher(line.strip()).replaceFirst("");
        }
        Matcher error = ERROR.matcher(line);
        String reported = error.find() ? message.group(1) + ": " + error.group(1) : message.group(1);
        Matcher versions = VERSIONS.matcher(line);
        return ESCAPED.matcher(reported).replaceAll("$1")
                + (versions.find()
                        ? " (etcd %s in a cluster of %s)".formatted(versions.group(1), versions.group(2))
                        : "");
    }
}
