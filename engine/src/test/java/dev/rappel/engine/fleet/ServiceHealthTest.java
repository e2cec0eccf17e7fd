package dev.rappel.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.fleet.ServiceHealth.Condition;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ServiceHealthTest {
    private static RunningService unit(String name, boolean member, int restarts) {
        return new RunningService("h1", name, member, restarts);
    }

    @Test
    void a_member_is_expected_after_a_change_unless_the_change_has_stopped_it() {
        List<RunningService> before = List.of(unit("broken", true, 0), unit("removed", true, 0));
        ServiceHealth after = new ServiceHealth(
                List.of(unit("broken", false, 0), unit("web", false, 0)),
                Map.of(unit("removed", false, 0), Condition.STOPPED),
                List.of());

        assertThat(after.problems(after.expectedAfter(before, List.of())))
                .containsExactly("h1: broken is running, but is not a healthy member of its cluster");
    }

    @Test
    void a_started_unit_is_expected_even_if_it_is_already_down() {
        ServiceHealth after = new ServiceHealth(
                List.of(),
                Map.of(
                        unit("crashed", false, 0), Condition.FAILED,
                        unit("exited", false, 0), Condition.STOPPED,
                        unit("scripted", false, 0), Condition.STOPPED,
                        unit("oneshot", false, 0), Condition.IDLE),
                List.of());
        List<StartedUnit> started = List.of(
                new StartedUnit("h1", "crashed", false),
                new StartedUnit("h1", "exited", true),
                new StartedUnit("h1", "scripted", false),
                new StartedUnit("h1", "oneshot", true));

        assertThat(after.problems(after.expectedAfter(List.of(), started)))
                .containsExactly("h1: crashed is not running", "h1: exited is not running");
    }

    @Test
    void a_crash_is_reported_once_and_a_missing_service_every_time() {
        List<RunningService> expected = List.of(unit("web", false, 1), unit("db", false, 0));
        ServiceHealth now = new ServiceHealth(List.of(unit("web", false, 2)), Map.of(), List.of());

        assertThat(now.problems(expected)).hasSize(2);
        assertThat(now.problems(now.recount(expected))).containsExactly("h1: db is not running");
    }
}
