package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.text.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Batch sizes, host order, soak times and prompts. */
final class RollingTest {
    private final Trial trial;

    RollingTest(@TempDir Path directory) {
        this.trial = new Trial(directory);
    }

    private static String roll(String strategy, String mode) {
        return """
            - hosts: all
              strategy: {%s}
              tasks:
                - keep: {key: a, value: one, mode: %s}
            """.formatted(strategy, mode);
    }

    private List<List<String>> batches() {
        return trial.all(Event.BatchStarted.class).stream()
                .map(Event.BatchStarted::hosts)
                .toList();
    }

    @Test
    void the_leader_goes_last_even_if_leadership_moves() throws Exception {
        trial.hosts.of("h1").put("leader", "yes");
        trial.hosts.onPut = (host, _) -> {
            if (host.equals("h2")) {
                trial.hosts.of("h1").remove("leader");
                trial.hosts.of("h3").put("leader", "yes");
            }
        };
        assertThat(trial.run(roll("serial: 1, last: keep.leads", "plain")).failure())
                .isEmpty();
        assertThat(trial.hosts.done()).containsExactly("h2 put a=one", "h1 put a=one", "h3 put a=one");
        assertThat(trial.all(Event.OrderDecided.class).stream().map(Event.OrderDecided::last))
                .containsExactly(List.of("h1"), List.of("h3"), List.of("h3"));
    }

    @Test
    void the_last_size_is_repeated() throws Exception {
        assertThat(trial.run(roll("serial: [1, 2]", "plain")).failure()).isEmpty();
        assertThat(batches()).containsExactly(List.of("h1"), List.of("h2", "h3"));
    }

    private List<String> doneOn(String host) {
        return trial.hosts.done().stream()
                .filter(line -> line.startsWith(host + " "))
                .map(line -> line.substring(host.length() + 1))
                .toList();
    }

    @Test
    void large_files_of_the_next_host_are_sent_before_its_turn() throws Exception {
        assertThat(trial.run(roll("serial: 1", "carries")).failure()).isEmpty();
        assertThat(doneOn("h1")).containsExactly("put a=one");
        assertThat(doneOn("h2"))
                .containsExactly(
                        "# Makes a place for files that are sent early",
                        "upload /var/lib/rappel/early/5a",
                        "put a=one",
                        "# Takes away files that were sent early");
        assertThat(trial.hosts.done().indexOf("h3 upload /var/lib/rappel/early/5a"))
                .isGreaterThan(trial.hosts.done().indexOf("h1 put a=one"));
    }

    @Test
    void early_uploads_are_removed_from_hosts_that_are_never_reached() throws Exception {
        trial.hosts.onPut = (host, _) -> {
            throw new IllegalStateException(host + " is told to fail");
        };
        assertThat(trial.run(roll("serial: 1", "carries")).failure()).isPresent();
        assertThat(doneOn("h2")).doesNotContain("put a=one").endsWith("# Takes away files that were sent early");
        assertThat(doneOn("h3")).isEmpty();
    }

    private static String uploadAfter(String check) {
        return """
            - hosts: all
              tasks:
                - keep: {key: check, value: made, mode: %s}
                  run_once: true
                - keep: {key: a, value: one, mode: carries}
            """.formatted(check);
    }

    @Test
    void a_slow_check_starts_the_uploads_of_later_tasks() throws Exception {
        assertThat(trial.run(uploadAfter("checks_slowly")).failure()).isEmpty();
        assertThat(doneOn("h2")).containsSubsequence("upload /var/lib/rappel/early/5a", "put a=one");
    }

    @Test
    void another_check_starts_no_upload() throws Exception {
        assertThat(trial.run(uploadAfter("proves")).failure()).isEmpty();
        assertThat(doneOn("h2")).containsExactly("put a=one");
    }

    @Test
    void a_slow_check_that_fails_stops_the_run_and_leaves_no_upload() throws Exception {
        assertThat(trial.run(uploadAfter("fails_slowly")).failure()).isPresent();
        for (String host : List.of("h1", "h2", "h3")) {
            assertThat(doneOn(host)).doesNotContain("put a=one").endsWith("# Takes away files that were sent early");
        }
    }

    @Test
    void an_order_by_values_is_kept() throws Exception {
        trial.run(roll("serial: 1, order: \"inventory_hostname == 'h1'\"", "plain"));
        assertThat(trial.hosts.done()).containsExactly("h2 put a=one", "h3 put a=one", "h1 put a=one");
    }

    @Test
    void partitions_roll_independently() throws Exception {
        assertThat(trial.run(roll("serial: 1, partition: cluster, parallel: 2", "plain"))
                        .failure())
                .isEmpty();
        assertThat(trial.all(Event.OrderDecided.class).stream().map(Event.OrderDecided::part))
                .containsExactlyInAnyOrder(Optional.of("blue"), Optional.of("blue"), Optional.of("green"));
        assertThat(trial.hosts.done().indexOf("h1 put a=one"))
                .isLessThan(trial.hosts.done().indexOf("h2 put a=one"));
    }

    @Test
    void a_guard_sees_only_the_hosts_of_its_partition() throws Exception {
        trial.hosts.of("h3").put("down", "yes");
        trial.run(roll("serial: 1, partition: cluster", "guarded"));
        assertThat(trial.hosts.done()).containsExactly("h1 put a=one", "h2 put a=one");
    }

    @Test
    void later_batches_never_start_after_a_failure_and_earlier_ones_stay() throws Exception {
        trial.hosts.onPut = (host, key) -> {
            if (host.equals("h2") && key.equals("a")) {
                trial.hosts.of("h2").put("a", "spoilt");
            }
        };
        Event.RunEnded end = trial.run(roll("serial: 1", "plain"));
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.PUT_BACK);
        assertThat(trial.standing(end, "h1")).isEqualTo(Event.HostStatus.DONE);
        assertThat(trial.standing(end, "h2")).isEqualTo(Event.HostStatus.PUT_BACK);
        assertThat(trial.standing(end, "h3")).isEqualTo(Event.HostStatus.UNTOUCHED);
        assertThat(trial.hosts.of("h1")).containsEntry("a", "one");
        assertThat(trial.hosts.of("h2")).isEmpty();
        assertThat(trial.hosts.of("h3")).isEmpty();
    }

    @Test
    void changed_batches_are_soaked_and_the_next_is_confirmed() throws Exception {
        trial.answer = Optional.of("y");
        trial.run(roll("serial: 1, soak: 1m, confirm: yes", "plain"));
        assertThat(trial.pauses.stream().reduce(Duration.ZERO, Duration::plus)).isEqualTo(Duration.ofMinutes(3));
        assertThat(trial.hosts.done()).hasSize(3);
        trial.pauses.clear();
        Files.delete(trial.journal);
        trial.run(roll("serial: 1, soak: 1m, confirm: yes", "plain"));
        assertThat(trial.pauses).isEmpty();
    }

    @Test
    void a_task_prompts_once_per_batch_and_shares_the_answer() throws Exception {
        trial.answer = Optional.of("one");
        assertThat(trial.run(roll("serial: 2", "asks")).failure()).isEmpty();
        assertThat(trial.questions).containsExactly("What is kept?", "What is kept?");
        assertThat(trial.hosts.done()).containsExactlyInAnyOrder("h1 put a=one", "h2 put a=one", "h3 put a=one");
    }

    @Test
    void a_question_shows_no_secret() throws Exception {
        trial.answer = Optional.of("one");
        trial.secrets.add("is kept");
        trial.run(roll("serial: 3", "asks"));
        assertThat(trial.questions).containsExactly("What ••••••?");
    }

    @Test
    void another_task_or_a_retry_prompts_again() throws Exception {
        trial.answer = Optional.of("two");
        trial.run("""
            - hosts: all
              tasks:
                - keep: {key: a, value: two, mode: asks}
                - keep: {key: b, value: one, mode: asks}
                  until: "false"
                  retries: 1
                  delay: 1
            """);
        assertThat(trial.questions).hasSize(3);
    }

    @Test
    void an_answer_that_is_not_yes_ends_the_run_at_a_safe_point() throws Exception {
        trial.answer = Optional.of("no");
        assertThat(trial.kindOf(roll("serial: 1, confirm: yes", "plain"))).isEqualTo(Failure.Kind.INTERRUPTED);
        assertThat(trial.hosts.done()).containsExactly("h1 put a=one");
    }

    @Test
    void a_play_with_confirm_is_refused_without_a_terminal() throws Exception {
        assertThat(trial.kindOf(roll("serial: 1, confirm: yes", "plain"))).isEqualTo(Failure.Kind.REFUSED);
        assertThat(trial.hosts.done()).isEmpty();
    }

    @Test
    void a_host_lost_during_the_soak_stops_the_roll() throws Exception {
        trial.onPause = () -> {
            if (trial.pauses.size() == 3) {
                trial.hosts.isGone("h1");
            }
        };
        Event.RunEnded end = trial.run(roll("serial: 1, soak: 1m", "plain"));
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.UNREACHABLE);
        assertThat(end.failure().orElseThrow().what()).contains("h1 was changed successfully");
        assertThat(end.next()).extracting(NextCommand::purpose).contains(NextCommand.Purpose.RESUME);
        assertThat(trial.pauses).hasSize(3);
        assertThat(trial.standing(end, "h1")).isEqualTo(Event.HostStatus.UNREACHABLE);
        assertThat(trial.hosts.done()).containsExactly("h1 put a=one");
        assertThat(trial.hosts.logins).as("once is enough").containsExactly(Map.entry("h1", 1));
    }

    @Test
    void a_host_that_refuses_logins_stops_the_roll() throws Exception {
        trial.hosts.onPut = (host, _) -> trial.hosts.isShut(host);
        Event.RunEnded end = trial.run(roll("serial: 1, soak: 1m", "plain"));
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.UNREACHABLE);
        assertThat(end.failure().orElseThrow().what())
                .contains("h1 was changed successfully, but it now refuses SSH logins");
        assertThat(end.failure().orElseThrow().why()).isEqualTo("h1 refuses the key");
        assertThat(trial.pauses).hasSize(1);
        assertThat(trial.hosts.done()).containsExactly("h1 put a=one");
    }

    @Test
    void a_broken_connection_during_the_soak_is_retried() throws Exception {
        trial.onPause = () -> trial.hosts.misses("h1");
        assertThat(trial.run(roll("serial: 1, soak: 1m", "plain")).failure()).isEmpty();
    }

    @Test
    void a_soak_can_be_interrupted() throws Exception {
        trial.onPause = trial.stopper();
        assertThat(trial.kindOf(roll("serial: 1, soak: 1m", "plain"))).isEqualTo(Failure.Kind.INTERRUPTED);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(trial.hosts.done()).containsExactly("h1 put a=one");
    }

    @Test
    void the_order_never_uses_a_stale_result() throws Exception {
        trial.hosts.onPut = (host, key) -> {
            if (key.equals("b")) {
                trial.hosts.of("h3").put("role", "moved");
            }
        };
        Event.RunEnded end = trial.run("""
            - hosts: all
              tasks:
                - keep: {key: role, value: known}
                  register: role
            - hosts: all
              strategy: {serial: 1, last: role.text == 'leader'}
              tasks:
                - keep: {key: b, value: one}
            """);
        assertThat(end.failure().orElseThrow().what()).contains("h3: cannot evaluate the host order");
        assertThat(end.failure().orElseThrow().help()).contains("read_only: true");
        assertThat(trial.hosts.done()).endsWith("h1 put b=one");
    }

    @Test
    void an_order_that_the_run_cannot_decide_refuses_the_plan() {
        assertThatThrownBy(() -> trial.run("""
            - hosts: all
              tasks:
                - keep: {key: a, value: one}
            - hosts: all
              strategy: {serial: 1, order: "int(inventory_hostname)"}
              tasks:
                - keep: {key: b, value: one}
            """)).hasMessageContaining("cannot evaluate the host order");
        assertThat(trial.hosts.done()).isEmpty();
    }

    @Test
    void a_host_is_not_done_before_its_last_turn() throws Exception {
        Event.RunEnded end = trial.run("""
            - hosts: h1
              tasks:
                - keep: {key: a, value: one}
            - hosts: h3
              tasks:
                - keep: {key: a, value: one, mode: fails}
            - hosts: h1
              tasks:
                - keep: {key: b, value: one, mode: restarts}
            """);
        assertThat(trial.standing(end, "h1")).isEqualTo(Event.HostStatus.PARTLY);
    }
}
