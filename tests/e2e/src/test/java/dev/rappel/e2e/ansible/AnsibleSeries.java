package dev.rappel.e2e.ansible;

import static org.junit.jupiter.api.Assumptions.abort;

import dev.rappel.engine.platform.LocalCommand;
import java.util.List;

/** A series of ansible-core, with the oldest and the newest minor version of Python 3 that it runs on. */
record AnsibleSeries(String version, int oldestPython, int newestPython) {
    /** The series that Rappel's own modules follow. */
    static final AnsibleSeries REFERENCE = new AnsibleSeries("2.19", 11, 13);

    static final List<AnsibleSeries> ALL = List.of(
            new AnsibleSeries("2.14", 9, 11),
            new AnsibleSeries("2.15", 9, 11),
            new AnsibleSeries("2.16", 10, 12),
            new AnsibleSeries("2.17", 10, 12),
            new AnsibleSeries("2.18", 11, 13),
            REFERENCE,
            new AnsibleSeries("2.20", 12, 14),
            new AnsibleSeries("2.21", 12, 14),
            new AnsibleSeries("2.22", 13, 15));

    /** Returns the command of the newest suitable Python on the {@code PATH}, or skips the test. */
    String findPython() throws Exception {
        for (int minor = newestPython; minor >= oldestPython; minor--) {
            String command = "python3." + minor;
            // Debian's Python lacks ensurepip without python3-venv, and pyenv has commands that only fail.
            if (LocalCommand.of("env", command, "-c", "import ensurepip").run().ok()) {
                return command;
            }
        }
        return abort("ansible-core %s needs Python 3.%d to 3.%d".formatted(version, oldestPython, newestPython));
    }
}
