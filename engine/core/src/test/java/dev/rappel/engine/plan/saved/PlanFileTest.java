package dev.rappel.engine.plan.saved;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Paths to which a plan cannot be written. */
final class PlanFileTest {
    @TempDir
    private Path directory;

    private static Failure written(Path file) {
        PlanRequest asked = new PlanRequest(
                List.of("p.yml"), List.of("hosts.ini"), Optional.empty(), List.of(), List.of(), List.of(), false);
        Plan plan = new Plan("7K3", Instant.EPOCH, asked, List.of(), List.of());
        return catchThrowableOfType(Failure.class, () -> PlanFile.write(plan, file, new KnownSecrets()));
    }

    @Test
    void a_missing_directory_is_reported_with_the_mkdir_command() {
        Failure failure = written(directory.resolve("missing/plan.json"));
        assertThat(failure.why()).isEqualTo("no such directory: " + directory.resolve("missing"));
        assertThat(failure.help()).isEqualTo("create it: mkdir -p " + directory.resolve("missing"));
    }

    @Test
    void a_directory_is_rejected_and_no_temporary_file_remains() throws Exception {
        Path full = Files.createDirectory(directory.resolve("plans"));
        Failure failure = written(full);
        assertThat(failure.why()).isEqualTo("it is a directory");
        assertThat(failure.help()).isEqualTo("specify a file: --out " + full + "/plan.json");
        assertThat(directory).isDirectoryContaining(full::equals).isDirectoryNotContaining("glob:**.part");
    }
}
