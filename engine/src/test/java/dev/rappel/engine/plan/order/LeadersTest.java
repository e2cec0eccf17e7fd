package dev.rappel.engine.plan.order;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Handover;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class LeadersTest {
    private final Leaders leaders = new Leaders(Map.of("primary", Handover.SWITCHOVER, "leader", Handover.TRANSFER));

    @Test
    void a_switchover_joins_a_leader_that_the_strategy_puts_last() {
        assertThat(leaders.tiers(List.of(List.of("primary", "follower"), List.of("leader"))))
                .containsExactly(List.of("follower"), List.of("leader", "primary"));
    }

    @Test
    void a_follower_that_the_strategy_puts_last_stays_last() {
        List<List<String>> tiers = List.of(List.of("primary", "leader"), List.of("follower"));

        assertThat(leaders.tiers(tiers)).isEqualTo(tiers);
    }
}
