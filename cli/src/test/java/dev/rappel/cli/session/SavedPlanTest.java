package dev.rappel.cli.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.secret.KnownSecrets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A plan that is run later, or from another folder than it was made in. */
final class SavedPlanTest {
    @TempDir
    private Path directory;

    private static PlanRequest request(List<String> playbooks, List<String> extra) {
        return new PlanRequest(playbooks, List.of(), Optional.empty(), extra, List.of(), List.of(), false);
    }

    private static SavedPlan saved(PlanRequest request, List<Plan.FileHash> files) {
        return new SavedPlan(Path.of("plan.json"), new Plan("7K3", Instant.EPOCH, request, files, List.of()));
    }

    @Test
    void input_files_are_found_at_their_recorded_paths() throws Exception {
        Path playbook = Files.writeString(directory.resolve("far-away.yml"), "[]");
        assertThat(saved(
                                request(List.of("./far-away.yml", "gone.yml"), List.of()),
                                List.of(new Plan.FileHash(playbook.toString(), "")))
                        .playbooks())
                .containsExactly(playbook, Path.of("gone.yml"));
    }

    @Test
    void a_plan_of_a_released_version_is_read_completely() throws Exception {
        Path file = Path.of("src/test/resources/released/plan.json");
        SavedPlan saved = SavedPlan.among(List.of(file)).orElseThrow();
        assertThat(saved.playbooks()).containsExactly(Path.of("/srv/rappel/playbooks/etcd-rolling-restart.yml"));
        assertThat(saved.plan().plays().get(1).hosts()).containsExactly("etcd1", "etcd3", "etcd2");
        assertThat(saved.plan().outcomes())
                .hasSize(17)
                .filteredOn(PlannedOutcome.Acts.class::isInstance)
                .hasSize(2);
        assertThat(saved.plan().blocked()).isTrue();
    }

    @Test
    void the_plan_command_round_trips_through_a_shell() {
        PlanRequest request = request(List.of("a b.yml"), List.of("{name: 'it''s'}", "to=3.6.14"));
        assertThat(request.quotedArguments()).isEqualTo("'a b.yml' -e '{name: '\\''it'\\'''\\''s'\\''}' -e to=3.6.14");
    }

    @Test
    void a_plan_from_process_substitution_is_rejected() {
        SavedPlan plan = saved(request(List.of("p.yml"), List.of("@/dev/fd/63")), List.of());
        PlaybookOptions nothing = new PlaybookOptions();
        assertThatThrownBy(() -> plan.options(nothing, new KnownSecrets()))
                .hasMessageContaining("@/dev/fd/63 existed only while");
    }
}
