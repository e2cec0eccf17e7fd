package dev.rappel.engine.ssh.shell;

import dev.rappel.engine.text.syntax.ShellWords;
import java.nio.file.Path;

/**
 * Gives a test its own lock on the control machine, so that it neither waits for real runs nor blocks them, and its own
 * backups, so that it deletes none of theirs. No option, property or environment variable enables this,
 * because real runs must all lock the same directory.
 */
public final class TestLockDirectory {
    /** The shell variable that names the directory. It is removed from the environment of every new shell. */
    static final String VARIABLE = "test_lock_directory";

    /** A resource of the engine's tests and of the testkit. Plug-ins cannot supply it: they have another class loader. */
    private static final String MARKER = "lock-home";

    private TestLockDirectory() {}

    /** Returns the line that makes a shell lock the directory. */
    public static String assignment(Path directory) {
        return "export %1$s=%2$s; mkdir -p \"$%1$s\"\n"
                .formatted(VARIABLE, ShellWords.quote(directory.toAbsolutePath().toString()));
    }

    /** Returns the line for a new local shell: a test locks its home directory. Empty outside tests. */
    static String localAssignment() {
        return TestLockDirectory.class.getResource(MARKER) == null
                ? ""
                : assignment(Path.of(System.getProperty("user.home")));
    }
}
