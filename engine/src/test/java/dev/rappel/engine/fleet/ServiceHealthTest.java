package dev.rappel.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class ServiceHealthTest {
    private static RunningService unit(String name, boolean member, int restarts) {
        return new RunningService("h1", name, member, restarts);
    }

    @Test
    void a_member_is_expected_after_a_change_unless_the_change_has_stopped_it() {
        List<RunningService> before = List.of(unit("broken", true, 0), unit("removed", true, 0));
        ServiceHealth after = new ServiceHealth(
                List.of(unit("broken", false, 0), unit("web", false, 0)), List.of(unit("removed", false, 0)));

        assertThat(after.problems(after.expectedAfter(before)))
                .containsExactly("h1: broken is running, but is not a healthy member of its cluster");
    }

    @Test
    void a_crash_is_reported_once_and_a_missing_service_every_time() {
        List<RunningService> expected = List.of(unit("web", false, 1), unit("db", false, 0));
        ServiceHealth now = new ServiceHealth(List.of(unit("web", false, 2)), List.of());

        assertThat(now.problems(expected)).hasSize(2);
        assertThat(now.problems(now.recount(expected))).containsExactly("h1: db is not running");
    }
}
