package dev.rappel.ansible.modules.file.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.value.JsonValues;
import dev.rappel.modules.Arguments;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.archive.ArchiveScripts;
import dev.rappel.testkit.LocalHost;
import dev.rappel.testkit.Rounds;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("shell")
class AnsibleUnarchiveTest {
    private final AnsibleUnarchiveModule module = new AnsibleUnarchiveModule();
    private final Path directory;
    private final LocalHost host;

    AnsibleUnarchiveTest(@TempDir Path directory, @TempDir Path notes) throws InterruptedException {
        this.directory = directory;
        this.host = new LocalHost(notes);
        sh("mkdir -p s/app/bin o; echo x >s/app/bin/run; chmod -R 755 s o; tar czf a.tgz --mtime=2020-01-01 -C s app");
    }

    private String sh(String script) throws InterruptedException {
        ScriptResult result = host.run(ScriptFactory.reading("set -e; cd \"$1\"; " + script, directory.toString()));
        assertThat(result.ok()).as(result.err()).isTrue();
        return result.out().strip();
    }

    private String tree() throws InterruptedException {
        return sh("find o -printf '%p=%m\\n' | sort | xargs");
    }

    private ModuleCall<AnsibleUnarchiveArguments> call(String src, String more) {
        return Arguments.call(
                AnsibleUnarchiveArguments.class, "{src: '%s', dest: '%s/o', %s}".formatted(src, directory, more));
    }

    private ModuleCall<AnsibleUnarchiveArguments> call(String more) {
        return call(directory + "/a.tgz", more);
    }

    @Test
    void updates_existing_directories_and_rolls_back() throws Exception {
        sh("mkdir -p o/app/bin; echo old >o/app/bin/run; chmod -R 700 o/app");
        String before = tree();
        var round = Rounds.run(host, module, call("remote_src: true, list_files: true"));
        assertThat(tree()).isEqualTo("o/app/bin/run=755 o/app/bin=755 o/app=755 o=755");
        assertThat(JsonValues.write(round.result())).contains("[\"app/\",\"app/bin/\",\"app/bin/run\"]");
        assertThat(Rounds.diff(host, module, call(""))).isInstanceOf(Change.None.class);
        Rounds.undo(host, round.undo());
        assertThat(tree()).isEqualTo(before);
        assertThat(directory.resolve("o/app/bin/run")).hasContent("old");
    }

    @Test
    void lists_an_archive_on_the_host_again_only_after_it_has_changed() throws Exception {
        var call = call("remote_src: true");
        var _ = Rounds.run(host, module, call);
        assertThat(Rounds.diff(host, module, call)).isInstanceOf(Change.None.class);
        assertThat(host.scripts())
                .filteredOn(script -> script.text().equals(ArchiveScripts.LIST_TAR))
                .hasSize(1);

        sh(
                "echo y >s/app/bin/run; touch -r a.tgz time; tar czf a.tgz --mtime=2020-01-01 -C s app; touch -r time a.tgz");

        assertThat(Rounds.diff(host, module, call)).isInstanceOf(Change.Some.class);
    }

    @Test
    void applies_the_mode_to_dest_when_components_are_stripped() throws Exception {
        var call = call("mode: '0750', extra_opts: [--strip-components=1]");
        var round = Rounds.run(host, module, call);
        assertThat(tree()).isEqualTo("o/bin/run=750 o/bin=750 o=750");
        assertThat(round.acts().getFirst().description()).contains("/o itself");
        assertThat(Rounds.diff(host, module, call)).isInstanceOf(Change.None.class);
        Rounds.undo(host, round.undo());
        assertThat(tree()).isEqualTo("o=755");
    }

    @Test
    void corrects_permissions_without_extracting_again() throws Exception {
        Rounds.run(host, module, call(""));
        var round = Rounds.run(host, module, call("mode: go-rx"));
        assertThat(round.acts().getFirst().steps()).hasSize(1);
        assertThat(tree()).isEqualTo("o/app/bin/run=700 o/app/bin=700 o/app=700 o=755");
        Rounds.undo(host, round.undo());
        assertThat(tree()).doesNotContain("700");
    }

    @Test
    void extracts_again_if_only_the_time_differs() throws Exception {
        Rounds.run(host, module, call(""));
        sh("touch o/app/bin/run");
        assertThat(Rounds.diff(host, module, call(""))).isInstanceOf(Change.Some.class);
    }

    @Test
    void extracts_a_url_and_leaves_no_archive() throws Exception {
        var call = call("file://" + directory + "/a.tgz", "remote_src: true");
        Rounds.run(host, module, call);
        assertThat(tree()).isEqualTo("o/app/bin/run=755 o/app/bin=755 o/app=755 o=755");
        assertThat(Rounds.diff(host, module, call)).isInstanceOf(Change.None.class);
    }

    @Test
    void is_known_later_if_an_earlier_task_writes_the_archive() throws Exception {
        Rounds.run(host, module, call(""));
        Act download = Act.quiet(Act.Kind.CHANGE, directory + "/a.tgz", "content");
        for (var call : List.of(call("remote_src: true"), call(directory + "/missing.tgz", "remote_src: true"))) {
            assertThat(module.diff(module.predict(Rounds.observe(host, module, call), call, List.of(download)), call))
                    .isInstanceOfSatisfying(
                            Change.Blocked.class,
                            blocked -> assertThat(blocked.lifted()).isEqualTo(Change.Lifted.BY_ACTS));
        }
    }

    @Test
    void is_skipped_if_creates_exists() throws Exception {
        var call = call(directory + "/missing.tgz", "creates: '" + directory + "/s'");
        assertThat(module.result(Rounds.observe(host, module, call), call).fields())
                .containsKey("skipped");
    }

    @Test
    void refuses_to_write_outside_dest() throws Exception {
        sh("tar czPf a.tgz --transform 's,^,../,' -C s app");
        assertThat(Rounds.diff(host, module, call(""))).isInstanceOf(Change.Blocked.class);
        assertThatThrownBy(() -> call("extra_opts: [--directory=" + directory + "]"))
                .hasMessageContaining("rolled back");
    }
}
