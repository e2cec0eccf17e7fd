package dev.rappel.ansible.modules.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.host.BackupIndex;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.settings.RetentionPolicy;
import dev.rappel.engine.value.DataSize;
import dev.rappel.testkit.Rounds;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which backups a host keeps after a run has ended. */
@Tag("shell")
class RetentionTest extends UndoFixture {
    private RetentionPolicy policy = policy(3, "100kB");

    private static RetentionPolicy policy(int runs, String size) {
        return new RetentionPolicy(runs, 7, DataSize.parse(size).orElseThrow(), false);
    }

    @BeforeEach
    void createFile() throws Exception {
        sh("printf v0 > f");
    }

    /** Ends a run with these changes, and returns whether its backups were too large. */
    private boolean endRun(Undo... changes) throws Exception {
        for (Undo change : changes) {
            Rounds.tidy(host(), change);
        }
        return BackupIndex.hasDroppedRun(Rounds.take(host(), new Step.Run(BackupIndex.prune("run", policy))));
    }

    private Undo write(int version) throws Exception {
        Undo undo = change(copy, "dest: @/f, content: v" + version);
        assertThat(endRun(undo)).isFalse();
        return undo;
    }

    @Test
    void the_last_three_runs_can_be_undone_newest_first() throws Exception {
        List<Undo> runs = new ArrayList<>();
        for (int version = 1; version <= 4; version++) {
            runs.add(write(version));
        }
        assertThat(backups()).isEqualTo("v1 v2 v3");
        for (Undo undo : runs.reversed().subList(0, 3)) {
            assertThat(inspect(undo)).containsExactly("applied @/f");
            assertThat(undo(undo)).isEmpty();
            endRun();
        }
        assertThat(sh("cat f")).isEqualTo("v1");
        assertThat(inspect(runs.getFirst())).contains("no_backup @/f");
        assertThat(state).isEmptyDirectory();
    }

    @Test
    void backups_expire() throws Exception {
        write(1);
        sh("touch -d '8 days ago' " + state + "/undo/*/.size");
        write(2);
        assertThat(backups()).isEqualTo("v1");
    }

    @Test
    void a_run_that_is_too_large_is_dropped_and_displaces_no_other() throws Exception {
        write(1);
        sh("mkdir -p big/locked; head -c 200000 /dev/urandom > big/locked/f");
        assertThat(endRun(change(file, "path: @/big, state: absent"))).isTrue();
        assertThat(backups()).isEqualTo("v0");
    }

    @Test
    void the_size_limit_holds_for_all_runs_together() throws Exception {
        for (String name : List.of("older", "newer")) {
            sh("head -c 60000 /dev/urandom > " + name);
            assertThat(endRun(change(file, "path: @/" + name + ", state: absent")))
                    .isFalse();
        }
        assertThat(sh("find " + state + " -name '*.rappel-before-*'"))
                .contains("newer")
                .doesNotContain("older");
    }

    @Test
    void turning_retention_off_spares_only_open_transactions_and_saved_versions() throws Exception {
        Undo edited = change(copy, "dest: @/f, content: v1");
        sh("echo edited > f");
        List<String> findings = undo(edited);
        Undo open = change(copy, "dest: @/f, content: v1");
        write(2);
        policy = policy(0, "100kB");
        write(3);
        assertThat(backups()).isEqualTo("v0");
        assertThat(saved(findings)).isEqualTo("edited");
        endRun(open);
        assertThat(backups()).isEmpty();
    }

    @Test
    void a_resumed_run_counts_once() throws Exception {
        policy = policy(2, "100kB");
        write(1);
        endRun(write(2), change(copy, "dest: @/f, content: v3"));
        assertThat(backups()).isEqualTo("v0 v1 v2");
    }

    @Test
    void a_removed_key_is_not_retained() throws Exception {
        sh("mkdir pki; echo '-----BEGIN EC PRIVATE KEY-----' > pki/key");
        endRun(change(file, "path: @/pki, state: absent"), change(copy, "dest: @/f, content: v1"));
        assertThat(backups()).isEqualTo("v0");
    }

    @Test
    void a_later_edit_of_a_secret_file_is_not_retained() throws Exception {
        Undo secret = change(copy, "dest: @/key, content: 'a PRIVATE KEY----- b'");
        sh("echo hunter2 > key");
        endRun(secret, change(copy, "dest: @/key, content: c"));
        assertThat(backups()).doesNotContain("hunter2");
    }

    @Test
    void a_link_in_the_index_to_anything_but_a_backup_is_ignored() throws Exception {
        write(1);
        sh("for run in " + state + "/undo/*; do ln -s $PWD/f $run/stray; done");
        policy = policy(0, "100kB");
        endRun();
        assertThat(sh("cat f")).isEqualTo("v1");
        assertThat(state).isEmptyDirectory();
    }

    @Test
    void pruning_a_backup_leaves_other_links_to_its_file_alone() throws Exception {
        sh("ln f twin; chmod 440 twin");
        policy = policy(0, "100kB");
        write(1);
        assertThat(sh("stat -c '%a %h' twin; cat twin")).isEqualTo("440 1\nv0");
    }
}
