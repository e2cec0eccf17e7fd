package dev.rappel.engine.plan.saved;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.secret.KnownSecrets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class FileDifferenceTest {
    private static Plan plan(String checkout, String first, String second, Plan.FileHash.Use use) {
        PlanRequest request =
                new PlanRequest(List.of("p.yml"), List.of(), Optional.empty(), List.of(), List.of(), List.of(), false);
        return new Plan(
                "7K3",
                Instant.EPOCH,
                request,
                List.of(
                        new Plan.FileHash(checkout + "/a/main.yml", first, false, use, Optional.empty()),
                        new Plan.FileHash(checkout + "/b/main.yml", second, false, use, Optional.empty())),
                List.of());
    }

    private static List<String> afterMove(String first, String second, String firstNow, String secondNow) {
        return PlanDifference.of(
                plan("/old", first, second, Plan.FileHash.Use.DIRECT),
                plan("/new", firstNow, secondNow, Plan.FileHash.Use.DIRECT),
                new KnownSecrets());
    }

    @Test
    void equal_files_of_one_name_may_move() {
        assertThat(afterMove("1", "1", "1", "1")).isEmpty();
    }

    @Test
    void a_move_does_not_hide_that_two_files_were_swapped() {
        assertThat(afterMove("1", "2", "2", "1"))
                .containsExactly("/new/a/main.yml has changed", "/new/b/main.yml has changed");
    }

    @Test
    void what_a_command_may_generate_is_compared_only_before_a_fleet_starts() {
        Plan approved = plan("/site", "1", "2", Plan.FileHash.Use.AFTER_COMMAND);
        Plan now = plan("/site", "1", "3", Plan.FileHash.Use.AFTER_COMMAND);

        assertThat(PlanDifference.beyond(approved, now, new KnownSecrets()))
                .containsExactly("/site/b/main.yml has changed");
        assertThat(PlanDifference.duringRun(approved, now, new KnownSecrets())).isEmpty();
    }
}
