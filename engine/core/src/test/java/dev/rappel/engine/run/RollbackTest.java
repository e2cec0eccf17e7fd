package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hosts on which something fails, and their rollback. */
final class RollbackTest {
    private final Trial trial;

    RollbackTest(@TempDir Path directory) {
        this.trial = new Trial(directory);
    }

    private static String tasks(String... modes) {
        StringBuilder text = new StringBuilder("- hosts: h1\n  tasks:\n");
        char key = 'a';
        for (String mode : modes) {
            text.append("    - keep: {key: " + key++ + ", value: new, mode: " + mode + "}\n");
        }
        return text.toString();
    }

    @Test
    void changes_are_undone_in_reverse_order_before_follow_up_steps() throws Exception {
        trial.hosts.of("h1").put("a", "old");
        Event.RunEnded end = trial.run(tasks("plain", "then", "plain", "fails"));
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.PUT_BACK);
        assertThat(trial.hosts.done().subList(4, 9))
                .containsExactly("h1 drop d", "h1 drop c", "h1 drop b", "h1 put a=old", "h1 again b");
        assertThat(trial.hosts.of("h1")).containsOnlyKeys("a").containsEntry("a", "old");
        assertThat(trial.standing(end, "h1")).isEqualTo(Event.HostStatus.PUT_BACK);
    }

    private static final String ADVICE = "  if_stopped: call the night shift\n  tasks:";

    @Test
    void a_host_that_boots_into_the_desired_state_is_not_rolled_back() throws Exception {
        trial.onPause = () -> trial.hosts.of("h1").put("a", "new");
        Event.RunEnded end = trial.run(tasks("boots"));
        assertThat(end.failure()).isEmpty();
        assertThat(trial.hosts.done()).containsExactly("h1 end what runs");
    }

    @Test
    void a_host_that_does_not_converge_in_time_is_rolled_back() throws Exception {
        Event.RunEnded end = trial.run(tasks("boots"));
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.PUT_BACK);
        assertThat(trial.pauses).hasSize(60);
    }

    @Test
    void the_advice_of_the_stopped_play_is_shown_last() throws Exception {
        Event.RunEnded end = trial.run(tasks("plain", "fails").replace("  tasks:", ADVICE));
        assertThat(end.failure().orElseThrow().help())
                .endsWith("\ncall the night shift")
                .doesNotContain("run the playbook again");
    }

    @Test
    void the_advice_of_another_play_is_not_shown() throws Exception {
        Event.RunEnded end = trial.run(tasks("fails") + tasks("plain").replace("  tasks:", ADVICE));
        assertThat(end.failure().orElseThrow().help()).doesNotContain("night shift");
    }

    @Test
    void invalid_retention_settings_are_refused_before_any_change() throws Exception {
        Event.RunEnded end = trial.run(tasks("kept").replace("  tasks:", "  vars: {rappel_undo_days: -1}\n  tasks:"));
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.REFUSED);
        assertThat(end.failure().orElseThrow().why()).contains("rappel_undo_days must not be negative");
        assertThat(trial.hosts.done()).isEmpty();
    }

    @Test
    void backups_are_removed_after_success() throws Exception {
        Event.RunEnded end = trial.run(tasks("kept", "plain") + tasks("kept"));
        assertThat(end.failure()).isEmpty();
        assertThat(trial.hosts.done()).containsExactly("h1 put a=new", "h1 put b=new", "h1 tidy a");
    }

    @Test
    void backups_are_removed_when_a_later_play_fails() throws Exception {
        trial.run(tasks("kept") + tasks("plain", "plain", "fails_kept"));
        assertThat(trial.hosts.done()).filteredOn(d -> d.contains("tidy")).containsExactly("h1 tidy a");
    }

    @Test
    void backups_are_kept_on_hosts_that_need_manual_action() throws Exception {
        trial.run(tasks("kept") + tasks("plain", "then", "fails_stuck"));
        assertThat(trial.hosts.done()).noneMatch(d -> d.contains("tidy"));
    }

    @Test
    void a_failed_backup_cleanup_is_only_reported() throws Exception {
        trial.hosts.of("h1").put("full", "yes");
        Event.RunEnded end = trial.run(tasks("kept"));
        assertThat(end.failure()).isEmpty();
        assertThat(trial.all(Event.Message.class).getFirst().text()).endsWith("rollback backups: no way");
    }

    @Test
    void a_failed_rollback_needs_manual_action() throws Exception {
        Event.RunEnded end = trial.run(tasks("plain", "fails_stuck"));
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.STUCK);
        assertThat(end.failure().orElseThrow().evidence()).contains("no such thing");
        assertThat(trial.standing(end, "h1")).isEqualTo(Event.HostStatus.STUCK);
    }

    @Test
    void irreversible_changes_are_listed() throws Exception {
        Event.RunEnded end = trial.run(tasks("forever", "fails"));
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.STUCK);
        assertThat(end.failure().orElseThrow().why()).contains("nobody can");
        assertThat(trial.hosts.of("h1")).containsOnlyKeys("a");
    }

    @Test
    void a_failure_with_nothing_to_roll_back_is_a_plain_failure() throws Exception {
        assertThat(trial.kindOf(tasks("fails_forever"))).isEqualTo(Failure.Kind.FAILED);
        assertThat(trial.all(Event.UndoStarted.class)).isEmpty();
    }

    @Test
    void a_task_that_does_not_converge_fails() throws Exception {
        Event.RunEnded end = trial.run(tasks("idle"));
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.PUT_BACK);
        assertThat(end.failure().orElseThrow().why()).contains("the change did not persist");
    }

    @Test
    void a_reconnected_host_is_rolled_back_once_its_command_is_killed() throws Exception {
        Event.RunEnded end = trial.run(tasks("plain", "lost"));
        Failure failure = end.failure().orElseThrow();
        assertThat(failure.kind()).isEqualTo(Failure.Kind.PUT_BACK);
        assertThat(failure.what()).contains("lost the connection to h1 during", "keep");
        assertThat(failure.why())
                .contains("h1 does not answer")
                .contains("the interrupted command has ended")
                .contains("may be partially applied");
        assertThat(failure.help())
                .as("there is nothing to look for where all was taken back")
                .isEqualTo("after fixing the cause, resume the run to continue with this host");
        assertThat(trial.hosts.done()).containsExactly("h1 put a=new", "h1 end what runs", "h1 drop b", "h1 drop a");
        assertThat(trial.hosts.of("h1")).isEmpty();
    }

    @Test
    void an_interrupted_irreversible_change_counts_as_failed() throws Exception {
        Event.RunEnded end = trial.run(tasks("plain", "lost_forever"));
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.PUT_BACK);
        assertThat(end.failure().orElseThrow().help()).startsWith("check for partial changes from keep on h1; ");
        assertThat(trial.standing(end, "h1")).isEqualTo(Event.HostStatus.PUT_BACK);
        assertThat(trial.hosts.done()).containsExactly("h1 put a=new", "h1 end what runs", "h1 drop a");
    }

    @Test
    void an_interrupted_change_with_nothing_to_undo_reports_the_lost_connection() throws Exception {
        Event.RunEnded end = trial.run(tasks("lost_forever"));
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.UNREACHABLE);
        assertThat(end.failure().orElseThrow().why()).contains("may be partially applied");
        assertThat(trial.standing(end, "h1")).isEqualTo(Event.HostStatus.PARTLY);
    }

    @Test
    void a_lost_connection_is_not_a_failure_if_the_act_completed() throws Exception {
        assertThat(trial.run(tasks("lost_after")).failure()).isEmpty();
    }

    @Test
    void a_host_that_stays_away_in_the_middle_of_a_task_is_unreachable_with_all_that_was_begun_on_it()
            throws Exception {
        trial.hosts.losesForGood();
        Event.RunEnded end = trial.run(tasks("plain", "lost"));
        Failure failure = end.failure().orElseThrow();
        assertThat(failure.kind()).isEqualTo(Failure.Kind.UNREACHABLE);
        assertThat(failure.what()).contains("lost the connection to h1 during", "still unreachable");
        assertThat(failure.help())
                .contains("once h1 is reachable again")
                .contains("a  → new")
                .contains("b  → new (may be partially applied or still running)");
        assertThat(end.next()).extracting(NextCommand::purpose).contains(NextCommand.Purpose.RESUME);
        assertThat(trial.standing(end, "h1")).isEqualTo(Event.HostStatus.UNREACHABLE);
    }

    @Test
    void a_temporarily_unreachable_host_is_awaited_and_rolled_back() throws Exception {
        trial.hosts.losesForGood();
        trial.onPause = () -> {
            if (trial.pauses.size() == 5) {
                trial.hosts.isBack("h1");
            }
        };
        assertThat(trial.kindOf(tasks("plain", "lost"))).isEqualTo(Failure.Kind.PUT_BACK);
        assertThat(trial.all(Event.Progress.class).getFirst().text()).isEqualTo("h1 does not answer; retrying for 1m");
        assertThat(trial.hosts.of("h1")).isEmpty();
    }

    @Test
    void a_clock_jump_does_not_shorten_the_reconnect_timeout() throws Exception {
        trial.hosts.losesForGood();
        trial.onPause = () -> trial.jump = Duration.ofHours(1);
        trial.run(tasks("plain", "lost"));
        assertThat(trial.pauses.stream().reduce(Duration.ZERO, Duration::plus)).isEqualTo(Trial.RECONNECT);
        assertThat(trial.all(Event.RunEnded.class).getFirst().took()).isEqualTo(Trial.RECONNECT);
    }

    @Test
    void the_reconnect_timeout_applies_once_and_not_per_step() throws Exception {
        trial.hosts.losesForGood();
        trial.run(tasks("plain", "lost"));
        assertThat(trial.pauses.stream().reduce(Duration.ZERO, Duration::plus)).isEqualTo(Trial.RECONNECT);
    }

    @Test
    void slow_attempts_do_not_extend_the_reconnect_timeout() throws Exception {
        Duration hangs = Duration.ofSeconds(25);
        trial.hosts.losesForGood();
        trial.hosts.onMiss = most -> trial.pauses.add(most.compareTo(hangs) < 0 ? most : hangs);
        trial.run(tasks("plain", "lost"));
        assertThat(trial.pauses.stream().reduce(Duration.ZERO, Duration::plus))
                .isBetween(Trial.RECONNECT, Trial.RECONNECT.plusSeconds(6));
        assertThat(trial.all(Event.Progress.class).getFirst().at()).isEqualTo(Instant.EPOCH);
    }

    @Test
    void started_changes_are_listed_if_the_host_is_lost_during_rollback() throws Exception {
        trial.hosts.onPut = (host, key) -> {
            if (key.equals("b")) {
                trial.hosts.isGone(host);
            }
        };
        Event.RunEnded end = trial.run(tasks("plain", "fails"));
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.STUCK);
        assertThat(end.failure().orElseThrow().help()).contains("once h1 is reachable again", "a  → new", "b  → new");
    }

    @Test
    void an_unwritable_journal_does_not_prevent_the_rollback() throws Exception {
        trial.hosts.onPut = (_, key) -> {
            if (key.equals("b")) {
                trial.closesJournal.run();
            }
        };
        Event.RunEnded end = trial.run(tasks("plain", "plain", "plain"));
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.PUT_BACK);
        assertThat(end.failure().orElseThrow().what()).contains("cannot write the journal");
        assertThat(trial.hosts.of("h1")).isEmpty();
        assertThat(trial.all(Event.Message.class).getFirst().text())
                .contains("rollback could not be recorded in the journal");
    }

    @Test
    void a_lost_host_with_only_irreversible_changes_is_unreachable() throws Exception {
        trial.hosts.losesForGood();
        Event.RunEnded end = trial.run(tasks("lost_forever"));
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.UNREACHABLE);
        assertThat(end.failure().orElseThrow().help()).contains("a  → new (may be partially");
        assertThat(trial.standing(end, "h1")).isEqualTo(Event.HostStatus.UNREACHABLE);
    }

    @Test
    void a_host_lost_before_any_change_is_only_unreachable() throws Exception {
        trial.afterPlan = () -> trial.hosts.isGone("h1");
        Event.RunEnded end = trial.run(tasks("plain"));
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.UNREACHABLE);
        assertThat(trial.standing(end, "h1")).isEqualTo(Event.HostStatus.UNREACHABLE);
    }

    @Test
    void services_restart_even_if_verification_fails() throws Exception {
        Event.RunEnded end = trial.run(tasks("then", "stays", "fails"));
        assertThat(trial.hosts.done()).endsWith("h1 drop c", "h1 tidy b", "h1 drop a", "h1 again a");
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.STUCK);
        assertThat(end.failure().orElseThrow().why())
                .contains("\"keep\" was rolled back, but the host differs from its previous state")
                .contains("the services are running again")
                .contains("the task's change is still in place");
    }

    @Test
    void one_failed_service_restart_does_not_prevent_the_others() throws Exception {
        trial.hosts.of("h1").put("broken", "yes");
        Event.RunEnded end = trial.run(tasks("then", "then", "fails"));
        assertThat(trial.hosts.done()).endsWith("h1 again b", "h1 again a");
        assertThat(end.failure().orElseThrow().evidence()).contains("a does not stay up", "b does not stay up");
        assertThat(end.failure().orElseThrow().why())
                .isEqualTo("it was told to; then: rolling back \"keep\" failed: b does not stay up;"
                        + " rolling back \"keep\" failed: a does not stay up");
        assertThat(end.failure().orElseThrow().help()).isEqualTo("check h1 manually; tell it otherwise");
    }

    @Test
    void a_failed_undo_step_skips_restarts_and_lists_the_remaining_changes() throws Exception {
        Event.RunEnded end = trial.run(tasks("plain", "then", "fails_stuck"));
        assertThat(trial.hosts.done()).noneMatch(d -> d.contains("again"));
        assertThat(end.failure().orElseThrow().help())
                .contains("not rolled back:", "a  → new", "b  → new", "c  → new")
                .contains("were not restarted");
    }

    private static final String NEVER = """
              until: kept.text == 'never'
              register: kept
              retries: 3
              delay: 1s
        """;

    @Test
    void a_kept_change_is_reported_when_a_later_observation_fails() throws Exception {
        Event.RunEnded end = trial.run(tasks("forever") + "    - keep: {key: b}\n" + NEVER);
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.STUCK);
        assertThat(end.failure().orElseThrow().why()).contains("nobody can");
        assertThat(trial.standing(end, "h1")).isEqualTo(Event.HostStatus.STUCK);
    }

    @Test
    void a_task_that_fails_every_attempt_is_a_plain_failure() throws Exception {
        trial.hosts.onPut = (host, key) -> trial.hosts.of(host).remove(key);
        assertThat(trial.kindOf(tasks("fails_forever") + NEVER)).isEqualTo(Failure.Kind.FAILED);
        assertThat(trial.hosts.done()).hasSize(4);
        assertThat(trial.all(Event.UndoStarted.class)).isEmpty();
    }

    @Test
    void a_change_that_never_meets_its_condition_is_a_plain_failure() throws Exception {
        assertThat(trial.kindOf(tasks("forever") + NEVER)).isEqualTo(Failure.Kind.FAILED);
        assertThat(trial.all(Event.UndoStarted.class)).isEmpty();
    }

    @Test
    void an_unreachable_delegate_does_not_mark_the_host_as_lost() throws Exception {
        trial.hosts.onPut = (host, _) -> {
            if (host.equals("h1")) {
                trial.hosts.isGone("h3");
            }
        };
        Event.RunEnded end = trial.run("""
            - hosts: h1:h2
              strategy: {serial: 1}
              tasks:
                - keep: {key: "drained-{{inventory_hostname}}", value: "yes"}
                  delegate_to: h3
                - keep: {key: a, value: one}
            """);
        assertThat(end.failure().orElseThrow().what()).isEqualTo("h2: h3 does not answer");
        assertThat(trial.standing(end, "h2")).isEqualTo(Event.HostStatus.UNTOUCHED);
    }
}
