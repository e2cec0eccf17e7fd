package dev.rappel.engine.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.plan.saved.PlanJson;
import dev.rappel.engine.secret.KnownSecrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The directory of a plan that an older version has saved without it. */
final class PlanDirectoryTest {
    private static Plan plan(Path root, String inventory, String... files) {
        Plan plan = new Plan(
                "7K3",
                Instant.EPOCH,
                new PlanRequest(
                        List.of("main.yml"),
                        List.of(inventory),
                        Optional.empty(),
                        List.of(),
                        List.of(),
                        List.of(),
                        false),
                Stream.of(files)
                        .map(file -> new Plan.FileHash(root.resolve(file).toString(), ""))
                        .toList(),
                List.of());
        return PlanJson.read(new PlanJson(new KnownSecrets()).write(plan).put("format", 1));
    }

    @ParameterizedTest
    @CsvSource({
        "hosts.ini, staging/hosts.ini",
        "../hosts.ini, hosts.ini",
        "./inventory, staging/inventory/hosts",
        "'web1,', other"
    })
    void it_is_where_the_inputs_lead_to_the_recorded_files(String inventory, String recorded, @TempDir Path root) {
        assertThat(PlanDirectory.original(
                        plan(root, inventory, "staging/a/tasks/main.yml", "staging/main.yml", recorded)))
                .contains(root.resolve("staging"));
    }

    @Test
    void a_directory_without_any_input_has_moved(@TempDir Path root) throws IOException {
        Plan plan = plan(root, "hosts.ini", "main.yml", "hosts.ini");
        assertThat(PlanDirectory.existing(plan)).isEmpty();

        Files.createFile(root.resolve("hosts.ini"));
        assertThat(PlanDirectory.existing(plan)).contains(root);
    }
}
