package dev.rappel.ansible.modules.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.platform.LocalCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("shell")
final class JobStatusTest {
    @ParameterizedTest
    @CsvSource({
        "j.new, flock 9, running",
        "j.new, true, lost",
        "j.new, rm out, lost",
        "j.new, touch status, lost",
        "j.new, flock 9; echo 0 1 2 3 >status, 0 1 2 3",
        "j.new, flock 9; echo 137 1 2 3 >status, running",
        "j.new, echo 137 1 2 3 >status, 137 1 2 3",
        "jold, true, running",
        "jold, echo 137 1 2 3 >status, 137 1 2 3",
        "jold, touch -t 200001010000 ., lost"
    })
    void a_job_has_ended_only_on_evidence(String job, String setUp, String state, @TempDir Path home) throws Exception {
        String script =
                "exec 9>out 8>err; " + setUp + "\n" + ShellResource.text(AsyncStatusModule.class, "job-status.sh");

        LocalCommand.Result result = LocalCommand.of(List.of("sh", "-c", script, "sh", job))
                .in(Files.createDirectories(home.resolve(".rappel-async").resolve(job)))
                .with("HOME", home.toString())
                .run();

        assertThat(result.out().lines().skip(1)).containsExactly(state);
    }
}
