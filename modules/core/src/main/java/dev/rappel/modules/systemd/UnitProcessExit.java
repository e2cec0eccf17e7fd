package dev.rappel.modules.systemd;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How a unit's process exited.
 *
 * @param process its role in the unit
 * @param killed whether it was killed by a signal
 * @param status the signal number or exit status
 */
record UnitProcessExit(Part process, boolean killed, String status) {
    /** The role of a process in its unit. */
    enum Part {
        MAIN("main process"),

        /** A control process, such as {@code ExecStartPre} or the parent of a forking service. */
        CONTROL("start command");

        private final String word;

        Part(String word) {
            this.word = word;
        }
    }

    /**
     * Matches systemd's locale-independent journal messages for starts and process exits. Versions
     * before 240 omit a comma.
     */
    private static final Pattern LOGGED = Pattern.compile(
            "^Start(?:ing|ed) |(Main|Control) process exited, code=(exited|killed|dumped),? status=([0-9]+)",
            Pattern.MULTILINE);

    /**
     * Returns the last exit in a unit's journal. Ignores cleanup commands such as {@code
     * ExecStopPost}, which are not the cause.
     */
    static Optional<UnitProcessExit> last(List<String> journal) {
        Matcher exit = LOGGED.matcher(String.join("\n", journal));
        Optional<UnitProcessExit> last = Optional.empty();
        boolean started = false;
        while (exit.find()) {
            if (exit.group(1) == null) {
                started = exit.group().equals("Started ");
                continue;
            } else if (started && exit.group(1).equals("Control")) {
                continue;
            }
            last = Optional.of(new UnitProcessExit(
                    exit.group(1).equals("Main") ? Part.MAIN : Part.CONTROL,
                    !exit.group(2).equals("exited"),
                    exit.group(3)));
        }
        return last;
    }

    /**
     * Returns the exit recorded in a unit's properties; empty if the process is running or the unit
     * has none.
     */
    static Optional<UnitProcessExit> of(Map<String, String> properties) {
        String code = properties.getOrDefault("ExecMainCode", "0");
        // CLD_EXITED, CLD_KILLED and CLD_DUMPED of waitid(2).
        return List.of("1", "2", "3").contains(code)
                ? Optional.of(new UnitProcessExit(
                        Part.MAIN, !code.equals("1"), properties.getOrDefault("ExecMainStatus", "0")))
                : Optional.empty();
    }

    /** Parses a description of the main process's exit, such as {@code exited 3}. */
    static UnitProcessExit of(String description) {
        return new UnitProcessExit(
                Part.MAIN, !description.startsWith("exited"), description.substring(description.lastIndexOf(' ') + 1));
    }

    @Override
    public String toString() {
        return killed
                ? "signal " + status + " killed its " + process.word
                : "its " + process.word + " exited with status " + status;
    }
}
