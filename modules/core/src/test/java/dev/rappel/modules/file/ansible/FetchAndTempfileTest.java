package dev.rappel.modules.file.ansible;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ResumePoint;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.testkit.Rounds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @ParameterizedTest
    @CsvSource({"file, true", "file, false", "directory, true", "directory, false"})
    void a_resumed_task_leaves_only_the_entry_that_it_returns(String kind, boolean created) throws Exception {
        TempfileModule tempfile = new TempfileModule();
        String arguments = "path: @, state: " + kind;
        ModuleCall<TempfileArguments> call = call(tempfile, arguments);
        Act killed = acts(tempfile, arguments, List.of()).getFirst();
        Value.MapValue point = resumePoint(tempfile, call, killed);
        if (created) {
            var _ = tempfile.act(host(), call, killed);
        }

        Value.MapValue result =
                Rounds.run(host(), tempfile, call.resuming(point)).result();

        assertThat(sh("ls -d \"$PWD\"/*")).isEqualTo(text(result, "path")).isEqualTo(text(point, "path"));
    }

    @Test
    void a_resumed_task_does_not_adopt_a_link() throws Exception {
        TempfileModule tempfile = new TempfileModule();
        String arguments = "path: @, state: directory";
        ModuleCall<TempfileArguments> call = call(tempfile, arguments);
        Value.MapValue point =
                resumePoint(tempfile, call, acts(tempfile, arguments, List.of()).getFirst());
        Files.createSymbolicLink(Path.of(text(point, "path")), state);

        assertThatThrownBy(() -> Rounds.run(host(), tempfile, call.resuming(point)))
                .isInstanceOf(Failure.class);
    }

    private static Value.MapValue resumePoint(TempfileModule tempfile, ModuleCall<TempfileArguments> call, Act act) {
        return ((ObservationMethod.Known<Optional<ResumePoint>>) tempfile.resumePoint(call, act))
                .state()
                .orElseThrow()
                .toValue();
    }
}
