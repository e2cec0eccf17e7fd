package dev.rappel.ansible.modules.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.ansible.modules.file.archive.AnsibleUnarchiveModule;
import dev.rappel.ansible.modules.file.download.AnsibleGetUrlModule;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.LoopbackServer;
import dev.rappel.modules.file.ansible.TempfileModule;
import dev.rappel.testkit.Rounds;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An undo destroys nothing, and its inspections report the truth. */
@Tag("shell")
class PathUndoTest extends UndoFixture {
    private static final String KEY = "-----BEGIN PRIVATE KEY-----";
    private static final String ARCHIVE = """
        mkdir -p src/sub d; echo new > src/old; echo a > src/a; echo b > 'src/sub/b c'; ln -s a src/link
        tar -cf a.tar -C src old a sub link; echo old > d/old
        """;
    private static final String EXTRACT = "src: @/a.tar, dest: @/d, remote_src: true";

    private final AnsibleUnarchiveModule unarchive = new AnsibleUnarchiveModule();

    @Test
    void a_replaced_file_that_was_edited_is_saved_and_restored() throws Exception {
        sh("echo old > f");
        Undo undo = change(copy, "dest: @/f, content: new");
        assertThat(inspect(undo)).containsExactly("applied @/f");
        sh("echo edited > f");
        assertThat(inspect(undo)).containsExactly("modified @/f");
        assertThat(saved(undo(undo))).isEqualTo("edited");
        assertThat(undo(undo)).isEmpty();
        assertThat(sh("cat f")).isEqualTo("old");
        assertThat(inspect(undo)).containsExactly("reverted @/f");
        sh("chmod 604 f");
        assertThat(inspect(undo)).containsExactly("modified @/f");
    }

    @Test
    void an_extraction_that_keeps_size_and_time_is_not_taken_for_reverted() throws Exception {
        sh("mkdir src d; echo v2 > src/f; echo v1 > d/f; touch -d @0 src/f d/f; tar -cf a.tar -C src f");
        Undo undo = change(unarchive, EXTRACT);

        assertThat(inspect(undo)).containsExactly("applied @/d/");
        assertThat(undo(undo)).isEmpty();
        assertThat(sh("cat d/f")).isEqualTo("v1");
        assertThat(inspect(undo)).containsExactly("reverted @/d/");
    }

    @Test
    void a_new_file_that_was_edited_is_kept() throws Exception {
        Undo undo = change(copy, "dest: @/f, content: new");
        sh("echo edited > f");
        assertThat(inspect(undo)).containsExactly("modified @/f");
        assertThat(undo(undo)).containsExactly("kept @/f");
        assertThat(sh("cat f")).isEqualTo("edited");
    }

    @ParameterizedTest
    @ValueSource(strings = {"echo damaged > db", "rm db", "rm db; ln -s bak db"})
    void a_copy_is_kept_once_its_source_is_lost(String damage) throws Exception {
        sh("echo precious > db");
        Undo undo = change(copy, "src: @/db, dest: @/bak, remote_src: true");
        assertThat(inspect(undo)).containsExactly("applied @/bak");
        sh(damage);
        assertThat(inspect(undo)).containsExactly("kept @/bak");
        assertThat(undo(undo)).containsExactly("kept @/bak");
        assertThat(sh("cat bak")).isEqualTo("precious");
    }

    @Test
    void a_copy_over_an_older_one_is_saved_once_its_source_is_lost() throws Exception {
        sh("echo precious > db; echo yesterday > bak");
        Undo undo = change(copy, "src: @/db, dest: @/bak, remote_src: true");
        sh("echo damaged > db");
        assertThat(saved(undo(undo))).isEqualTo("precious");
        assertThat(sh("cat bak")).isEqualTo("yesterday");
    }

    @Test
    void a_copied_tree_keeps_the_files_whose_source_is_lost() throws Exception {
        sh("mkdir db; echo a > db/a; echo b > db/b");
        Undo undo = change(copy, "src: @/db/, dest: @/bak/, remote_src: true");
        sh("echo damaged > db/b");
        assertThat(undo(undo)).containsExactly("kept @/bak/b", "kept @/bak");
        assertThat(sh("cat bak/*")).isEqualTo("b");
    }

    @Test
    void a_hard_link_is_kept_once_it_is_the_last_name() throws Exception {
        sh("echo precious > db");
        Undo undo = change(file, "src: @/db, path: @/bak, state: hard");
        sh("rm db");
        assertThat(undo(undo)).containsExactly("kept @/bak");
    }

    @Test
    void what_a_program_has_filled_is_kept() throws Exception {
        Undo created = change(file, "path: @/data, state: directory");
        Undo temporary = change(new TempfileModule(), "path: @, prefix: tmp");
        sh("echo x > data/db; for f in tmp*; do echo x > $f; done");
        assertThat(undo(temporary)).singleElement().asString().startsWith("kept @/tmp");
        assertThat(undo(created)).containsExactly("kept @/data");
        assertThat(sh("cat data/db tmp* | xargs")).isEqualTo("x x");
    }

    @Test
    void a_removed_directory_that_was_created_again_is_saved() throws Exception {
        sh("mkdir d; echo old > d/f");
        Undo undo = change(file, "path: @/d, state: absent");
        assertThat(inspect(undo)).containsExactly("applied @/d/");
        sh("mkdir d; echo fresh > d/g");
        assertThat(inspect(undo)).containsExactly("modified @/d/");
        assertThat(undo(undo)).singleElement().asString().startsWith("saved ");
        assertThat(sh("cat d/* $(find " + state + " -name g) | xargs")).isEqualTo("old fresh");
        assertThat(inspect(undo)).containsExactly("reverted @/d/");
    }

    @Test
    void without_its_backup_an_undo_is_blocked_and_touches_nothing() throws Exception {
        sh("echo old > f; echo old > g");
        Undo replaced = change(copy, "dest: @/f, content: new");
        Undo removed = change(file, "path: @/g, state: absent");
        sh("echo again > g; touch -d yesterday g; rm -r " + state + "/backup");
        assertThat(inspect(replaced)).containsExactly("no_backup @/f", "applied @/f");
        assertThat(inspect(removed)).contains("no_backup @/g");
        assertThatThrownBy(() -> undo(replaced)).hasStackTraceContaining("is missing");
        assertThatThrownBy(() -> undo(removed)).hasStackTraceContaining("is missing");
        assertThat(sh("cat f g")).isEqualTo("newagain");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void a_killed_change_and_its_repetition_are_both_reverted(int steps) throws Exception {
        sh("echo old > f; echo old > g; echo '" + KEY + "' > key");
        String before = listing();
        for (String task : new String[] {"dest: @/f, content: new", "dest: @/key, content: new"}) {
            revertBoth(killedAfter(steps, copy, task), change(copy, task));
        }
        String link = "path: @/g, src: f, state: link, force: true, follow: false";
        revertBoth(killedAfter(steps, file, link), change(file, link));
        assertThat(listing()).isEqualTo(before);
        assertThat(state).isEmptyDirectory();
    }

    private void revertBoth(Undo killed, Undo repeated) throws Exception {
        assertThat(inspect(killed)).noneMatch(line -> line.startsWith("no_backup"));
        assertThat(undo(repeated)).isEmpty();
        assertThat(undo(killed)).isEmpty();
        assertThat(inspect(killed)).singleElement().asString().startsWith("reverted");
    }

    @Test
    void a_key_is_neither_hashed_in_the_undo_nor_retained() throws Exception {
        sh("printf %s '" + KEY + "' > key");
        Undo undo = change(copy, "dest: @/key, content: hunter2");
        assertThat(undo.toString())
                .doesNotContain(Value.Secret.MASK, "hunter2")
                .doesNotContain(Sha256.of("hunter2".getBytes(StandardCharsets.UTF_8)))
                .doesNotContain(Sha256.of(KEY.getBytes(StandardCharsets.UTF_8)));
        assertThat(inspect(undo)).containsExactly("applied @/key");
        Rounds.tidy(host(), undo);
        assertThat(state).isEmptyDirectory();
        assertThat(inspect(undo)).containsExactly("no_backup @/key");
    }

    @Test
    void a_download_without_a_checksum_is_removed_only_if_unchanged() throws Exception {
        try (LoopbackServer server = new LoopbackServer()) {
            String task = "url: '" + server.serve("/f", "x") + "', dest: @/f";
            assertThat(undo(change(new AnsibleGetUrlModule(), task))).isEmpty();
            assertThat(directory).isEmptyDirectory();
            Undo undo = change(new AnsibleGetUrlModule(), task);
            sh("echo edited > f");
            assertThat(undo(undo)).containsExactly("kept @/f");
        }
    }

    @Test
    void changed_permissions_are_inspected() throws Exception {
        sh("touch f; chmod 644 f");
        Undo undo = change(file, "path: @/f, mode: '0600'");
        assertThat(inspect(undo)).containsExactly("applied @/f");
        sh("chmod 640 f");
        assertThat(inspect(undo)).containsExactly("modified @/f");
    }

    @Test
    void an_extraction_keeps_and_saves_what_was_edited() throws Exception {
        sh(ARCHIVE);
        Undo undo = change(unarchive, EXTRACT);
        assertThat(inspect(undo)).containsExactly("applied @/d/");
        sh("echo edited > d/old; echo edited > 'd/sub/b c'");
        assertThat(inspect(undo)).containsExactly("modified @/d/");
        var findings = undo(undo);
        assertThat(saved(findings.subList(0, 1))).isEqualTo("edited");
        assertThat(findings).endsWith("kept @/d/");
        assertThat(sh("find d ! -type d | sort | xargs; cat d/old")).isEqualTo("d/old d/sub/b c\nold");
    }

    @Test
    void an_extraction_is_kept_once_its_archive_is_lost() throws Exception {
        sh(ARCHIVE + "rm d/old");
        Undo undo = change(unarchive, EXTRACT);
        sh("rm a.tar");
        assertThat(inspect(undo)).containsExactly("kept @/d/");
        assertThat(undo(undo)).containsExactly("kept @/d/");
        assertThat(sh("ls d | xargs")).isEqualTo("a link old sub");
    }

    @Test
    void an_extraction_is_reverted_after_a_kill_but_not_without_its_backup() throws Exception {
        sh(ARCHIVE);
        String before = listing();
        revertBoth(killedAfter(0, unarchive, EXTRACT), change(unarchive, EXTRACT));
        assertThat(listing()).isEqualTo(before);

        Undo undo = change(unarchive, EXTRACT);
        sh("find " + state + " -name '*.tar' -delete");
        assertThat(inspect(undo)).containsExactly("no_backup @/d/");
        assertThatThrownBy(() -> undo(undo)).hasStackTraceContaining("is missing");
        assertThat(sh("cat d/old d/a | xargs")).isEqualTo("new a");
    }
}
