package dev.rappel.modules.etcd.job.tuning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.ScriptResult;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Priorities that a process lacks, and those that its disk ignores. */
final class PriorityStateTest {
    private static final Map<String, String> WANTED =
            Map.of("IOSchedulingClass", "best-effort", "IOSchedulingPriority", "0", "Nice", "-10");

    private static PriorityState state(String... lines) throws Exception {
        return PriorityState.parse(new ScriptResult(0, String.join("\n", lines), ""));
    }

    @Test
    void one_thread_without_its_priority_is_enough() throws Exception {
        PriorityState state = state("pid=7", "io=best-effort: prio 0", "nice=-10,0", "nice_allowed=yes");
        assertThat(state.missing(WANTED)).containsExactly("Nice -10,0 → -10");
        assertThat(state.with(new PriorityArguments(WANTED, "etcd")).missing(WANTED))
                .isEmpty();
    }

    @Test
    void what_root_may_not_change_waits_for_the_next_start() throws Exception {
        PriorityState state = state("pid=7", "io=none: prio 0", "nice=0", "oom=0");
        assertThat(state.missing(WANTED)).isEmpty();
        assertThat(state.fixed(Map.of("Nice", "-10", "CPUWeight", "500"))).containsExactly("Nice");
    }

    @Test
    void each_scheduler_ignores_something_else() throws Exception {
        Map<String, String> disk = Map.of("IOSchedulingClass", "idle", "IOWeight", "500");
        assertThat(state("disk=sda bfq").ignored(disk)).isEmpty();
        assertThat(state("disk=sda mq-deadline").ignored(disk))
                .containsExactly("sda ignores IOWeight: its I/O scheduler is mq-deadline");
        assertThat(state("disk=nvme0n1 none+iocost").ignored(disk))
                .containsExactly("nvme0n1 ignores IOSchedulingClass: its I/O scheduler is none");
        assertThat(state("disk=sda none").ignored(Map.of("Nice", "1"))).isEmpty();
    }

    @Test
    void only_priorities_of_a_unit_are_taken() {
        for (Map<String, String> wrong :
                Map.of("Nice", "-21", "IOWeight", "0", "ExecStart", "x", "IOSchedulingClass", "2").entrySet().stream()
                        .map(Map::ofEntries)
                        .toList()) {
            assertThatThrownBy(() -> new PriorityArguments(wrong, "etcd"))
                    .as("%s", wrong)
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining(wrong.keySet().iterator().next());
        }
    }
}
