package dev.rappel.modules.file.ansible;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.value.Value;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("shell")
class FetchAndTempfileTest extends FileModulesFixture {
    private final FetchModule fetch = new FetchModule();

    @Test
    void fetches_below_the_host_name() throws Exception {
        sh("echo x >f");
        Value.MapValue result =
                run(fetch, "src: @/f, dest: out, playbook_dir: @").result();
        assertThat(text(result, "dest")).isEqualTo(directory + "/out/here" + directory + "/f");
        assertThat(Path.of(text(result, "dest"))).hasContent("x");
        assertThat(plan(fetch, "src: @/f, dest: @/out", List.of())).isInstanceOf(Change.None.class);
    }

    @Test
    void replaces_a_local_file_in_several_chunks_and_keeps_its_mode() throws Exception {
        sh("head -c 5000000 /dev/urandom >f; mkdir out; echo old >out/f; chmod 640 out/f");
        run(fetch, "src: @/f, dest: @/out/, flat: true");
        assertThat(directory.resolve("out/f")).hasSameBinaryContentAs(directory.resolve("f"));
        assertThat(modes("out")).isEqualTo("f:f640");
    }

    @Test
    void refuses_a_missing_source_and_a_path_outside_of_dest() throws Exception {
        assertThat(blocker(fetch, "src: @/none, dest: @/out")).contains("does not exist");
        assertThat(plan(fetch, "src: @/none, dest: @/out, fail_on_missing: false", List.of()))
                .isInstanceOf(Change.None.class);
        assertThatThrownBy(() -> run(fetch, "src: /../..@/f, dest: @/out")).hasMessageContaining("outside");
    }

    @Test
    void creates_private_temporary_entries() throws Exception {
        apply(new TempfileModule(), "path: @, prefix: a., suffix: .txt");
        apply(new TempfileModule(), "state: directory, prefix: b., environment: {TMPDIR: @}");
        assertThat(modes(".")).matches("a\\.\\w{8}\\.txt:f600 b\\.\\w{8}:d700");
    }
}
