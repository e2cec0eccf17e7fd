package dev.rappel.engine.plan.saved;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.secret.KnownSecrets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class GuardFileHashTest {
    private static Plan plan(Plan.FileHash... files) {
        PlanRequest request =
                new PlanRequest(List.of("p.yml"), List.of(), Optional.empty(), List.of(), List.of(), List.of(), false);
        return new Plan("7K3", Instant.EPOCH, request, List.of(files), List.of());
    }

    @Test
    void a_plan_that_does_less_may_omit_any_file_but_a_guard() {
        Plan approved = plan(new Plan.FileHash("/app.conf", "1a"), new Plan.FileHash("bundled:db", "2b", true));

        assertThat(PlanDifference.beyond(approved, plan(), new KnownSecrets()))
                .containsExactly("bundled:db is no longer used");
    }
}
