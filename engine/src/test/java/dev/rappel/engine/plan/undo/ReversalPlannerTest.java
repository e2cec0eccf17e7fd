package dev.rappel.engine.plan.undo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ReversalPlannerTest {
    @Test
    void a_reload_is_reverted_by_a_reload_and_another_interruption_by_a_restart() {
        Act interruption = new Act(Act.Kind.INTERRUPT, "db.service", "signal", Optional.empty(), true, List.of());
        Act reload = interruption.withAddedEffects(List.of(new Disruption.Reload()));

        assertThat(RollbackPlanner.reversed(reload).description()).isEqualTo("reload");
        assertThat(RollbackPlanner.reversed(interruption).description()).isEqualTo("restart");
    }
}
