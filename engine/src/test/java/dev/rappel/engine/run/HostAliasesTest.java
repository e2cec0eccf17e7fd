package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import java.nio.file.Path;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An inventory with two names for one machine. */
final class HostAliasesTest {
    private final Trial trial;

    HostAliasesTest(@TempDir Path directory) {
        this.trial = new Trial(directory);
        trial.hosts.names.put("h2", "h1");
    }

    @Test
    void aliases_of_a_machine_run_sequentially() throws Exception {
        CyclicBarrier both = new CyclicBarrier(2);
        AtomicBoolean met = new AtomicBoolean();
        trial.hosts.onMeet = () -> {
            try {
                int _ = both.await(300, TimeUnit.MILLISECONDS);
                met.set(true);
            } catch (InterruptedException | TimeoutException | BrokenBarrierException alone) {
                // Expected.
            }
        };
        Event.RunEnded end = trial.run(tasks("meets"));
        assertThat(end.failure()).isEmpty();
        assertThat(met).isFalse();
        assertThat(trial.hosts.done()).hasSize(1);
    }

    @Test
    void a_change_is_kept_if_another_alias_needs_it() throws Exception {
        trial.run(tasks("plain") + """
                - keep: {key: b, value: two, mode: fails}
                  when: inventory_hostname == "h1"
            """);
        assertThat(trial.hosts.of("h1")).containsOnlyKeys("a");
    }

    @Test
    void an_alias_sees_changes_made_under_another_since_the_plan() throws Exception {
        Event.RunEnded end = trial.run("""
            - hosts: h1:h2
              tasks:
                - keep: {key: a, value: "{{inventory_hostname}}", mode: shown}
            """);
        assertThat(end.failure()).isEmpty();
        assertThat(trial.hosts.done()).hasSize(2);
    }

    private static String tasks(String mode) {
        return """
            - hosts: h1:h2
              tasks:
                - keep: {key: a, value: one, mode: %s}
            """.formatted(mode);
    }
}
