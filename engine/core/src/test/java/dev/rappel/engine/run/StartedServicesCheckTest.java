package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Services started by tasks must keep running. */
final class StartedServicesCheckTest {
    private static final String ROLL = """
        - hosts: h1:h2
          strategy: {serial: 1, soak: 8s}
          tasks:
            - keep: {key: unit, value: new, mode: runs}
        """;

    private final Trial trial;

    StartedServicesCheckTest(@TempDir Path directory) {
        this.trial = new Trial(directory);
        trial.hosts.of("h1").put("pid", "7");
        trial.hosts.of("h2").put("pid", "7");
    }

    @Test
    void a_service_that_crashes_during_the_soak_stops_the_roll() throws Exception {
        trial.onPause = () -> trial.hosts.of("h1").remove("pid");
        Event.RunEnded end = trial.run(ROLL);
        Failure failure = end.failure().orElseThrow();
        assertThat(failure.kind()).isEqualTo(Failure.Kind.PUT_BACK);
        assertThat(failure.getMessage()).contains("process 7 has stopped since it was started");
        assertThat(trial.hosts.done()).containsExactly("h1 put unit=new", "h1 drop unit");
        assertThat(trial.standing(end, "h2")).isEqualTo(Event.HostStatus.UNTOUCHED);
    }

    @Test
    void without_a_soak_a_crash_during_the_next_batch_stops_the_roll() throws Exception {
        trial.hosts.of("h3").put("pid", "7");
        trial.hosts.onPut = (host, _) -> {
            if (host.equals("h2")) {
                trial.hosts.of("h1").remove("pid");
            }
        };
        Event.RunEnded end = trial.run(ROLL.replace("h1:h2", "all").replace(", soak: 8s", ""));
        assertThat(trial.standing(end, "h1")).isEqualTo(Event.HostStatus.PUT_BACK);
        assertThat(trial.standing(end, "h2")).isEqualTo(Event.HostStatus.DONE);
        assertThat(trial.standing(end, "h3")).isEqualTo(Event.HostStatus.UNTOUCHED);
    }

    @Test
    void a_restarted_process_counts_as_a_crash() throws Exception {
        trial.onPause = () -> trial.hosts.of("h1").put("pid", "8");
        assertThat(trial.run(ROLL).failure().orElseThrow().why()).contains("process 8 is running instead");
    }

    @Test
    void all_hosts_are_checked_at_the_end_of_a_play() throws Exception {
        trial.hosts.onPut = (host, _) -> {
            if (host.equals("h2")) {
                trial.hosts.of("h1").remove("pid");
            }
        };
        Event.RunEnded end = trial.run(ROLL.replace(", soak: 8s", ""));
        assertThat(trial.standing(end, "h1")).isEqualTo(Event.HostStatus.PUT_BACK);
        assertThat(trial.standing(end, "h2")).isEqualTo(Event.HostStatus.DONE);
    }

    @Test
    void a_host_that_cannot_be_checked_is_not_done() throws Exception {
        trial.hosts.onPut = (host, _) -> {
            if (host.equals("h2")) {
                trial.hosts.isGone("h1");
            }
        };
        Event.RunEnded end = trial.run(ROLL.replace(", soak: 8s", ""));
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.UNREACHABLE);
        assertThat(trial.standing(end, "h1")).isNotEqualTo(Event.HostStatus.DONE);
        assertThat(trial.hosts.done()).containsExactly("h1 put unit=new", "h2 put unit=new");
    }

    @Test
    void a_service_on_a_delegate_outside_the_play_is_checked() throws Exception {
        trial.onPause = () -> trial.hosts.of("h2").remove("pid");
        Event.RunEnded end = trial.run(ROLL.replace("h1:h2", "h1") + "      delegate_to: h2\n");
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.PUT_BACK);
    }

    @Test
    void a_restart_by_a_later_task_is_not_a_crash() throws Exception {
        trial.hosts.onPut = (host, key) -> {
            if (key.equals("b")) {
                trial.hosts.of(host).put("pid", "8");
            }
        };
        assertThat(trial.run(ROLL + "    - keep: {key: b, value: one, mode: anything}\n")
                        .failure())
                .isEmpty();
    }

    @Test
    void a_restart_under_another_alias_is_not_a_crash() throws Exception {
        trial.hosts.names.put("h2", "h1");
        trial.hosts.onPut = (host, _) -> trial.hosts.of(host).put("pid", host.equals("h1") ? "7" : "8");
        String roll = ROLL.replace("value: new", "value: \"{{inventory_hostname}}\"");
        assertThat(trial.run(roll).failure()).isEmpty();
        assertThat(trial.hosts.done()).hasSize(2);
    }

    @Test
    void a_restart_by_a_delegated_task_is_not_a_crash() throws Exception {
        trial.hosts.onPut = (host, _) -> {
            if (trial.hosts.done().size() == 2) {
                trial.hosts.of(host).put("pid", "8");
            }
        };
        Event.RunEnded end = trial.run("""
            - hosts: h1
              tasks:
                - keep: {key: unit, value: new, mode: runs}
            - hosts: h2
              tasks:
                - keep: {key: unit, value: newer, mode: runs}
                  delegate_to: h1
            """);
        assertThat(end.failure()).isEmpty();
    }
}
