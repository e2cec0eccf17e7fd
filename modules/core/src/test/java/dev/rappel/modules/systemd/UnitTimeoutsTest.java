package dev.rappel.modules.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The time limits of a unit, as {@code systemctl show} tells them. */
class UnitTimeoutsTest {
    private static SystemdArguments within(Optional<Duration> deadline) {
        return new SystemdArguments(
                Optional.of("app"),
                Optional.of(SystemdArguments.State.STARTED),
                Optional.empty(),
                Optional.empty(),
                Map.of(),
                List.of(),
                true,
                deadline);
    }

    @Test
    void a_restart_may_take_as_long_as_the_units_stop_and_start_together() {
        Map<String, String> said = Map.of("TimeoutStopUSec", "1min 30s", "TimeoutStartUSec", "2min 1.500000s");
        assertThat(UnitTimeouts.of(said)).isEqualTo(Duration.ofMillis(211_500));
        assertThat(UnitTimeouts.of(Map.of("TimeoutUSec", "5min"))).isEqualTo(Duration.ofMinutes(10));
        assertThat(UnitTimeouts.of(Map.of())).isEqualTo(Duration.ofMinutes(3));
    }

    @Test
    void infinity_is_long_and_not_the_default() {
        assertThat(UnitTimeouts.of(Map.of("TimeoutStopUSec", "90s", "TimeoutStartUSec", "infinity")))
                .isEqualTo(UnitTimeouts.LONG);
    }

    @Test
    void what_systemd_gives_more_time_gets_it_here_too_unless_the_task_says_otherwise() {
        Map<String, String> starts = Map.of("ActiveState", "activating");
        Duration used = Duration.ofMinutes(4);
        assertThat(UnitWatch.deadline(within(Optional.empty()), starts, used)).isEqualTo(UnitTimeouts.LONG);
        assertThat(UnitWatch.deadline(within(Optional.empty()), Map.of("ActiveState", "inactive"), used))
                .isEqualTo(Duration.ofMinutes(3));
        // It waits for another unit.
        assertThat(UnitWatch.deadline(within(Optional.empty()), Map.of("ActiveState", "inactive", "Job", "205"), used))
                .isEqualTo(UnitTimeouts.LONG);
        assertThat(UnitWatch.deadline(within(Optional.of(Duration.ofMinutes(1))), starts, used))
                .isEqualTo(Duration.ofMinutes(1));
    }
}
