package dev.rappel.e2e.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The text of a shipped downgrade that works in any directory, for tests that change some of it. */
public final class StandalonePlaybook {
    private static final String IMPORT = "import_tasks: ";
    private static final Path TASK_FILES = Command.PLAYBOOKS.resolve("etcd");

    private StandalonePlaybook() {}

    public static String of(Path shipped) throws IOException {
        return Files.readString(shipped).replace(IMPORT + "etcd/", IMPORT + TASK_FILES + "/");
    }

    /** Replaces a play's import of a task file with its tasks, so that they can be changed too. */
    static String inlined(String text, String taskFile) throws IOException {
        Path file = TASK_FILES.resolve(taskFile);
        return replaced(
                text, "    - " + IMPORT + file + "\n", Files.readString(file).indent(4));
    }

    public static String replaced(String text, String what, String by) {
        assertThat(text).contains(what);
        return text.replace(what, by);
    }
}
