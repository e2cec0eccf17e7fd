package dev.rappel.e2e.ansible;

import static org.junit.jupiter.api.Assumptions.abort;

import dev.rappel.engine.platform.LocalCommand;

/** The Pythons on the {@code PATH}, for older series of ansible-core, which do not start on the latest. */
final class Pythons {
    private Pythons() {}

    /** Returns the command of the newest Python 3 with a minor version in this range, or skips the test. */
    static String between(int oldest, int newest) throws Exception {
        for (int minor = newest; minor >= oldest; minor--) {
            String command = "python3." + minor;
            // Debian's Python lacks ensurepip without python3-venv, and pyenv has commands that only fail.
            if (LocalCommand.of("env", command, "-c", "import ensurepip").run().ok()) {
                return command;
            }
        }
        return abort("this series of ansible-core needs Python 3.%d to 3.%d".formatted(oldest, newest));
    }
}
