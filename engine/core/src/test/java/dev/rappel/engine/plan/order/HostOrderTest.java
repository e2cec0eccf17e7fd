package dev.rappel.engine.plan.order;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Handover;
import dev.rappel.engine.playbook.model.Strategy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class HostOrderTest {
    private static final List<String> HOSTS = List.of("primary", "leader", "a", "b");
    private static final Map<String, Handover> LEADERS =
            Map.of("primary", Handover.SWITCHOVER, "leader", Handover.TRANSFER);

    private static Strategy serial(int size, boolean keepsOrder) {
        return new Strategy(
                List.of(new Strategy.Batch.Count(size)),
                Optional.empty(),
                Optional.empty(),
                keepsOrder,
                Optional.empty(),
                1,
                Duration.ZERO,
                false,
                List.of());
    }

    private static List<String> sort(Strategy strategy, Set<String> first, List<String> last) {
        return HostOrder.of(strategy, HOSTS, List.of())
                .with(first, LEADERS)
                .sort(new StrategyHostSorter.Decided(HOSTS, last));
    }

    @Test
    void a_stopped_member_goes_first_and_the_costliest_handover_last() {
        assertThat(sort(serial(1, false), Set.of("b"), List.of())).containsExactly("b", "a", "leader", "primary");
    }

    @Test
    void a_play_that_has_fixed_its_order_keeps_it() {
        assertThat(sort(serial(1, true), Set.of("b"), List.of())).isEqualTo(HOSTS);
    }

    @Test
    void a_last_condition_that_selects_a_leader_includes_a_switchover() {
        assertThat(sort(serial(1, false), Set.of(), List.of("leader", "a")))
                .containsExactly("b", "a", "leader", "primary");
    }

    @Test
    void any_other_last_condition_is_obeyed() {
        assertThat(sort(serial(1, false), Set.of(), List.of("a"))).containsExactly("b", "leader", "primary", "a");
    }

    @Test
    void the_batches_of_a_killed_run_come_first_unless_they_no_longer_fit() {
        List<List<String>> recorded = List.of(List.of("leader"), List.of("gone"), List.of("primary", "a", "b"));
        HostOrder order = HostOrder.of(serial(2, false), HOSTS, recorded).with(Set.of(), LEADERS);
        assertThat(order.batches(order.sort(new StrategyHostSorter.Decided(HOSTS, List.of()))))
                .containsExactly(List.of("leader"), List.of("a", "b"), List.of("primary"));
    }
}
