package dev.rappel.modules.etcd.cluster;

import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Determines from a member's systemd journal why the member is not serving. */
public final class JournalExplainer {
    private static final int MAX_EVIDENCE_LINES = 20;
    private static final Pattern FATAL =
            Pattern.compile("\"level\":\"(fatal|panic)\"|^panic:|^fatal error:|\\b[CF] \\||invalid downgrade"
                    + "|flag provided but not defined|error verifying flags"
                    + "|unrecognized feature gate|shadowed by corresponding");

    /** Logged by systemd when it starts a unit. */
    private static final Pattern STARTING = Pattern.compile("^Starting .*\\.\\.\\.$");

    /** Logged by systemd when the main process exits. */
    private static final Pattern EXITED = Pattern.compile("^\\S+\\.service: Main process exited");

    private static final Pattern MESSAGE = Pattern.compile("\"msg\":\"((?:[^\"\\\\]|\\\\.)*)\"");

    /**
     * Matches the JSON log field that holds the cause of an error. When a scheduled job panics, the log message
     * itself omits the cause (pkg/schedule, executeJob).
     */
    private static final Pattern ERROR = Pattern.compile("\"(?:error|panic)\":\"((?:[^\"\\\\]|\\\\.)*)\"");

    /** Captures the version of a binary that is too old, and the cluster version. */
    private static final Pattern VERSIONS =
            Pattern.compile("\"current-server-version\":\"([^\"]*)\",\"determined-cluster-version\":\"([^\"]*)\"");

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
                lines.stream().filter(line -> !line.startsWith("why ")).toList());
        String summary = reported.orElse(log.isEmpty() ? "status " + status : log.getFirst());
        Optional<String> fatal = reason(log);
        return Failure.of(Failure.Kind.FAILED, unit + " on " + host + " is not serving")
                .why(fatal.map(f -> summary + ": " + f).orElse(summary))
                .help(fatal.flatMap(ExitExplainer::help).orElse("see `" + logCommand + "` on " + host))
                .evidence(log.subList(Math.max(0, log.size() - MAX_EVIDENCE_LINES), log.size()));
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
    public static Optional<String> reason(List<String> log) {
        int end = log.size();
        for (int i = log.size() - 1; i >= 0; i--) {
            if (i == 0 || STARTING.matcher(log.get(i)).find()) {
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
                .or(() -> lastLineBeforeExit(log))
                .map(JournalExplainer::text);
    }

    /**
     * Returns the last line logged before the process exited. This is the fallback for the plain-text log of 3.4,
     * which marks no line as fatal.
     */
    private static Optional<String> lastLineBeforeExit(List<String> log) {
        for (int i = 1; i < log.size(); i++) {
            if (EXITED.matcher(log.get(i)).find()) {
                return Optional.of(log.get(i - 1)).filter(line -> !line.startsWith("{"));
            }
        }
        return Optional.empty();
    }

    private static String text(String line) {
        Matcher message = MESSAGE.matcher(line);
        if (!message.find()) {
            return line.strip();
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
