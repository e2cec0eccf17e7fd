package dev.rappel.cli.command;

import static dev.rappel.testkit.ExitCodes.INCOMPLETE;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An {@code undo} that leaves something in place says so in its exit code. */
@Tag("full")
final class IncompleteUndoTest {
    private final LocalSite site;

    IncompleteUndoTest(@TempDir Path directory) throws IOException {
        site = LocalSite.in(directory);
    }

    private static final String EDIT = "copy: {dest: '@/conf', content: new}";
    private static final String RESTART = "command: {cmd: 'true', disrupts: app}";
    private static final String CHECK = "wait_for: {path: '@/conf'}";
    private static final String MIGRATE = "name: Migrate, shell: 'printf x >> @/count'";

    private void run(String... tasks) throws Exception {
        site.write("conf", "old");
        site.write("site.yml", "- {hosts: one, tasks: [{" + String.join("}, {", tasks) + "}]}");
        site.run("").expect(0);
    }

    @Test
    void a_command_stays() throws Exception {
        run(EDIT, MIGRATE);

        assertThat(site.rappel("undo -y").expect(INCOMPLETE).out())
                .containsSubsequence("not done:", "\"Migrate\" cannot be undone", "Done in part.");
        assertThat(site.read("conf")).isEqualTo("old");
        assertThat(site.rappel("undo -y").expect(INCOMPLETE).out()).contains("Nothing to undo", "Migrate");
        assertThat(site.rappel("status").out()).contains("not done:");
    }

    @Test
    void reverting_an_edit_before_a_point_of_no_return_is_a_hazard() throws Exception {
        run(EDIT, RESTART, CHECK, MIGRATE);

        assertThat(site.rappel("undo -y").expect(REFUSED).out()).contains("--accept point-of-no-return", "Migrate");
        assertThat(site.read("conf")).isEqualTo("new");

        site.rappel("undo -y --accept point-of-no-return").expect(INCOMPLETE);
        assertThat(site.read("conf")).isEqualTo("old");
    }

    @Test
    void a_command_before_the_restart_is_no_point_of_no_return() throws Exception {
        run(EDIT, MIGRATE, RESTART, CHECK);

        site.rappel("undo -y").expect(INCOMPLETE);
    }

    @Test
    void skipping_the_edit_is_a_remedy() throws Exception {
        run(EDIT, RESTART, CHECK, MIGRATE);

        site.rappel("undo -y --skip @/conf").expect(INCOMPLETE);
    }

    @Test
    void a_directory_that_has_gained_content_stays() throws Exception {
        run(EDIT, "file: {path: '@/data', state: directory}");
        site.write("data/db", "writes");

        assertThat(site.rappel("undo -y").expect(INCOMPLETE).out()).contains("data is not reverted");
        site.rappel("undo -y").expect(INCOMPLETE);
    }

    @Test
    void what_is_skipped_or_has_only_read_does_not_count() throws Exception {
        run(EDIT, "copy: {dest: '@/other', content: new}", "command: {cmd: 'true', read_only: true}");

        site.rappel("undo -y --skip @/conf").expect(0);
        site.rappel("undo -y").expect(0);
        assertThat(site.rappel("undo -y").expect(0).out()).contains("Nothing to undo");
    }
}
