package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.EndState;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.journal.JournalReader;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.text.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Successful runs, and runs that must not begin. */
final class PlanRunnerTest {
    private final Trial trial;

    PlanRunnerTest(@TempDir Path directory) {
        this.trial = new Trial(directory);
    }

    private static final String ONE = """
        - hosts: all
          tasks:
            - keep: {key: a, value: one}
        """;

    @Test
    void every_host_gets_the_planned_changes_and_a_second_run_changes_nothing() throws Exception {
        trial.hosts.of("h2").put("a", "one");
        Event.RunEnded end = trial.run(ONE);
        assertThat(end.failure()).isEmpty();
        assertThat(trial.hosts.done()).containsExactlyInAnyOrder("h1 put a=one", "h3 put a=one");
        assertThat(end.hosts())
                .containsExactly(
                        new Event.HostSummary("h1", Event.HostStatus.DONE, 1, 0, 0),
                        new Event.HostSummary("h2", Event.HostStatus.DONE, 0, 1, 0),
                        new Event.HostSummary("h3", Event.HostStatus.DONE, 1, 0, 0));
    }

    @Test
    void a_planned_change_already_made_externally_is_accepted() throws Exception {
        trial.afterPlan = () -> trial.hosts.of("h1").put("a", "one");
        Event.RunEnded end = trial.run(ONE);
        assertThat(end.failure()).isEmpty();
        assertThat(trial.hosts.done()).doesNotContain("h1 put a=one");
    }

    @Test
    void an_unplanned_change_is_refused() throws Exception {
        List.of("h1", "h2", "h3").forEach(h -> trial.hosts.of(h).put("a", "one"));
        trial.afterPlan = () -> trial.hosts.of("h2").put("a", "other");
        assertThat(trial.kindOf(ONE)).isEqualTo(Failure.Kind.STALE);
        assertThat(trial.hosts.done()).isEmpty();
    }

    @Test
    void a_guard_denial_changes_nothing() throws Exception {
        trial.hosts.of("h3").put("down", "yes");
        Event.RunEnded end = trial.run("""
            - hosts: all
              strategy: {serial: 1}
              tasks:
                - keep: {key: a, value: one, mode: guarded}
                  retries: 3
                  delay: 1s
                  until: 'true'
            """);
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.REFUSED);
        assertThat(end.failure().orElseThrow().why()).isEqualTo("h3 is down");
        assertThat(trial.hosts.done()).isEmpty();
        assertThat(trial.all(Event.GuardAsked.class)).hasSize(1);
        assertThat(JournalReader.read(trial.journal))
                .hasAtLeastOneElementOfType(Event.GuardAsked.class)
                .doesNotHaveAnyElementsOfTypes(Event.ActStarted.class);
    }

    @Test
    void content_edited_since_the_plan_is_not_overwritten() throws Exception {
        trial.hosts.of("h1").put("a", "old");
        trial.afterPlan = () -> trial.hosts.of("h1").put("a", "by hand");
        Event.RunEnded end = trial.run("""
            - hosts: h1
              tasks:
                - keep: {key: a, value: new, mode: shown}
            """);
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.STALE);
        assertThat(end.failure().orElseThrow().why()).isEqualTo("a has changed since the plan was made");
        assertThat(trial.hosts.of("h1")).containsEntry("a", "by hand");
    }

    @Test
    void a_module_can_read_its_arguments_for_another_host() throws Exception {
        trial.run("""
            - hosts: h1
              tasks:
                - keep: {key: a, value: "{{cluster}}", mode: tells}
            """);
        assertThat(trial.all(Event.Progress.class))
                .extracting(Event.Progress::text)
                .contains("green");
        assertThat(trial.hosts.of("h1")).containsEntry("a", "blue");
    }

    @Test
    void a_prompt_without_a_terminal_is_refused_up_front() throws Exception {
        trial.answer = Optional.empty();
        assertThat(trial.kindOf("""
            - hosts: all
              tasks:
                - keep: {key: a, value: one}
                - keep: {key: b, value: one, mode: waits}
            """)).isEqualTo(Failure.Kind.REFUSED);
        assertThat(trial.hosts.done()).isEmpty();
    }

    @Test
    void a_task_that_runs_once_is_planned_for_the_first_host_of_each_batch() throws Exception {
        String playbook = """
            - hosts: all
              strategy: {serial: 2}
              tasks:
                - keep: {key: a, value: one}
                  run_once: true
            """;
        assertThat(trial.run(playbook).failure()).isEmpty();
        assertThat(trial.hosts.done()).containsExactly("h1 put a=one", "h3 put a=one");
        assertThat(trial.plans.getLast().changes()).isTrue();
        Files.delete(trial.journal);
        assertThat(trial.run(playbook).failure()).isEmpty();
        assertThat(trial.plans.getLast().changes()).isFalse();
    }

    @Test
    void a_locked_host_stops_the_run_before_any_change() throws Exception {
        trial.hosts.isLocked("h3");
        assertThat(trial.kindOf(ONE)).isEqualTo(Failure.Kind.LOCKED);
        assertThat(trial.hosts.done()).isEmpty();
    }

    @Test
    void an_outage_that_was_locked_out_is_planned_again_instead_of_resumed() throws Exception {
        String playbook = "- {hosts: all, allow_outage: %s, tasks: [keep: {key: a, value: one}]}";
        trial.hosts.isLocked("h3");

        assertThat(trial.run(playbook.formatted(true)).next())
                .extracting(NextCommand::purpose)
                .containsExactly(NextCommand.Purpose.PLAN);
        Files.delete(trial.journal);
        assertThat(trial.run(playbook.formatted(false)).next())
                .extracting(NextCommand::purpose)
                .containsExactly(NextCommand.Purpose.RESUME, NextCommand.Purpose.RUN_AGAIN);
    }

    @Test
    void leftover_processes_are_killed_and_reported_first() throws Exception {
        trial.hosts.isOrphaned("h3");
        assertThat(trial.run(ONE).failure()).isEmpty();
        assertThat(trial.hosts.done().getFirst()).isEqualTo("h3 end what was left");
        assertThat(trial.all(Event.LeftoversStopped.class))
                .singleElement()
                .satisfies(cleared -> assertThat(cleared.host()).isEqualTo("h3"));

        Files.delete(trial.journal);
        trial.hosts.isOrphaned("h2");
        trial.hosts.isLocked("h3");
        assertThat(trial.kindOf(ONE)).isEqualTo(Failure.Kind.LOCKED);
        assertThat(trial.hosts.done()).doesNotContain("h2 end what was left");
    }

    @Test
    void delegate_hosts_are_locked_too() throws Exception {
        trial.hosts.isLocked("h3");
        assertThat(trial.kindOf("""
            - hosts: h1
              vars: {other: h3}
              tasks:
                - keep: {key: a, value: one}
                - keep: {key: b, value: one}
                  delegate_to: "{{other}}"
            """)).isEqualTo(Failure.Kind.LOCKED);
        assertThat(trial.hosts.done()).isEmpty();
    }

    @Test
    void a_task_is_retried_until_its_condition_is_met() throws Exception {
        Event.RunEnded end = trial.run("""
            - hosts: h1
              tasks:
                - keep: {key: counter}
                  register: seen
                  until: seen.text == '3'
                  retries: 5
                  delay: 2s
                - keep: {key: copy, value: "{{seen.text}}"}
            """);
        assertThat(end.failure()).isEmpty();
        assertThat(trial.pauses).containsExactly(Duration.ofSeconds(2), Duration.ofSeconds(2));
        assertThat(trial.hosts.of("h1")).containsEntry("copy", "3");
    }

    @Test
    void an_unmet_condition_fails_after_the_last_attempt() throws Exception {
        Event.RunEnded end = trial.run("""
            - hosts: h1
              tasks:
                - keep: {key: counter}
                  register: seen
                  until: seen.text == '9'
                  retries: 2
                  delay: 1s
            """);
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.FAILED);
        assertThat(end.failure().orElseThrow().what()).contains("seen.text == '9'");
        assertThat(trial.pauses).hasSize(2);
    }

    @Test
    void a_loop_registers_each_item_and_run_once_shares_its_result() throws Exception {
        Event.RunEnded end = trial.run("""
            - hosts: all
              tasks:
                - keep: {key: "{{item}}", value: "of {{item}}"}
                  loop: [a, b]
                  run_once: true
                  register: many
                - keep: {key: c, value: "yes"}
                  when: many.changed && size(many.results) == 2
            """);
        assertThat(end.failure()).isEmpty();
        assertThat(trial.hosts.done().subList(0, 2)).containsExactly("h1 put a=of a", "h1 put b=of b");
        assertThat(trial.hosts.done()).contains("h2 put c=yes", "h3 put c=yes");
    }

    @Test
    void a_delegated_task_is_done_on_the_other_host() throws Exception {
        trial.run("""
            - hosts: h1
              tasks:
                - keep: {key: a, value: "for {{inventory_hostname}}"}
                  delegate_to: h3
            """);
        assertThat(trial.hosts.done()).containsExactly("h3 put a=for h1");
    }

    @Test
    void tasks_delegated_to_one_host_are_serialized() throws Exception {
        Event.RunEnded end = trial.run("""
            - hosts: all
              vars: {many: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]}
              tasks:
                - keep: {key: a, value: "{{inventory_hostname}} {{item}}"}
                  loop: "{{many}}"
                  delegate_to: h3
                - keep: {key: "{{item}}", value: same}
                  loop: "{{many}}"
                  delegate_to: h3
            """);
        assertThat(end.failure()).isEmpty();
        assertThat(trial.hosts.done()).hasSize(3 * 12 + 12).doesNotHaveDuplicates();
    }

    /** Runs the playbook until its first change of {@code a}; observing {@code b} is slow. */
    private Event.RunEnded interrupted(String playbook) throws Exception {
        Runnable stop = trial.stopper();
        trial.hosts.onPut = (_, _) -> stop.run();
        trial.afterPlan = () -> trial.hosts.slow = Set.of("b");
        Event.RunEnded end = trial.run(playbook);
        assertThat(Thread.interrupted()).isTrue();
        return end;
    }

    @Test
    void the_authors_advice_is_shown_once_after_an_interruption() throws Exception {
        Event.RunEnded end = interrupted("""
            - hosts: h1
              if_stopped: "to go on: run this playbook again"
              tasks:
                - keep: {key: a, value: one}
                - keep: {key: b, value: one}
            """);
        assertThat(end.failure().orElseThrow().help()).isEqualTo("to go on: run this playbook again");
    }

    @Test
    void a_run_that_is_interrupted_finishes_its_act_and_begins_nothing_more() throws Exception {
        Event.RunEnded end = interrupted("""
            - hosts: h1
              tasks:
                - keep: {key: a, value: one}
                - keep: {key: b, value: one}
            """);
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.INTERRUPTED);
        assertThat(trial.hosts.done()).containsExactly("h1 put a=one");
        assertThat(end.hosts()).containsExactly(new Event.HostSummary("h1", Event.HostStatus.PARTLY, 1, 0, 0));
        assertThat(end.next())
                .extracting(NextCommand::purpose)
                .containsExactly(NextCommand.Purpose.RESUME, NextCommand.Purpose.RUN_AGAIN, NextCommand.Purpose.UNDO);
        assertThat(end.next().getFirst().line()).isEqualTo("rappel resume " + end.run());
        assertThat(trial.all(Event.StopRequested.class)).hasSize(1);
        assertThat(end.failure().orElseThrow().why()).isEqualTo("partially changed: h1");
        assertThat(end.state().remaining()).containsExactly(new EndState.Work("h1", "keep", "a  → one", true));
    }

    @Test
    void a_stopped_run_lists_the_follow_ups_that_are_due() throws Exception {
        Event.RunEnded end = interrupted("""
            - hosts: h1
              tasks:
                - keep: {key: a, value: one}
                  register: conf
                - name: reload
                  keep: {key: b, value: "{{conf.text}}"}
                  when: conf.changed
                - name: read
                  keep: {key: c, value: "{{conf.text}}"}
                  when: conf.text == 'one'
            """);
        assertThat(end.failure().orElseThrow().help())
                .endsWith("these tasks follow a change, and are still due:\n" + "  h1  \"reload\"");
        assertThat(end.next())
                .extracting(NextCommand::purpose)
                .containsExactly(NextCommand.Purpose.RESUME, NextCommand.Purpose.RUN_AGAIN, NextCommand.Purpose.UNDO);
    }

    @Test
    void resume_runs_the_missed_follow_ups_of_an_earlier_play() throws Exception {
        String playbook = """
            - hosts: all
              tasks:
                - keep: {key: conf, value: one}
                  register: conf
            - hosts: all
              strategy: {serial: 1}
              tasks:
                - name: Restart
                  keep: {key: b, value: "{{conf.text}}"}
                  when: conf.changed
                - keep: {key: c, value: one, mode: fails}
                  when: inventory_hostname == 'h2'
            """;
        assertThat(trial.run(playbook).failure().orElseThrow().help()).endsWith("still due:\n  h2, h3  \"Restart\"");

        // Resumed twice, as the first time it fails in the same way.
        for (String mode : List.of("fails", "plain")) {
            trial.resumed = RecordedRun.read(trial.journal).orElseThrow().ledger(trial.secrets);
            Files.delete(trial.journal);
            // The mistake is fixed, which moves the tasks down in the file.
            Event.RunEnded _ = trial.run("# " + mode + "\n" + playbook.replace("fails", mode));
        }
        for (String host : List.of("h1", "h2", "h3")) {
            assertThat(trial.hosts.of(host)).as(host).containsEntry("b", "one");
        }
        assertThat(trial.hosts.done()).filteredOn("h1 put b=one"::equals).hasSize(1);
        assertThat(RecordedRun.read(trial.journal)
                        .orElseThrow()
                        .missedFollowUps()
                        .tasks())
                .isEmpty();
    }

    @Test
    void an_unmet_condition_is_reported_with_its_values() throws Exception {
        Event.RunEnded end = trial.run("""
            - hosts: h1
              vars: {wanted: two}
              tasks:
                - keep: {key: a, value: one}
                  register: kept
                  until: kept.text == wanted
                  retries: 1
                  delay: 0
            """);
        String seen = "kept.text = \"one\", wanted = \"two\"";
        assertThat(end.failure().orElseThrow().why()).isEqualTo("tried 2 times: " + seen);
        assertThat(trial.all(Event.Progress.class))
                .extracting(Event.Progress::text)
                .containsExactly("attempt 1 of 2: condition not met yet: kept.text == wanted: " + seen);
    }

    @Test
    void only_changes_in_progress_or_in_rollback_are_unfinished() throws Exception {
        List<List<String>> half = new ArrayList<>();
        trial.hosts.onPut = (host, key) -> {
            half.add(trial.halfDone());
            if (key.equals("b")) {
                trial.hosts.of(host).put(key, "spoilt");
            }
        };
        trial.hosts.onDrop = () -> half.add(trial.halfDone());
        trial.run("""
            - hosts: h1
              tasks:
                - keep: {key: a, value: one}
                - keep: {key: b, value: one}
            """);
        String first = "h1  \"keep\": a  → one";
        String second = "h1  \"keep\": b  → one";
        assertThat(half.subList(0, 2)).containsExactly(List.of(first), List.of(second));
        assertThat(half.subList(2, half.size())).isNotEmpty().containsOnly(List.of(first, second));
    }

    private Event.RunEnded interruptedWhileWaiting(String task) throws Exception {
        trial.onPause = trial.stopper();
        Event.RunEnded end = trial.run("""
            - hosts: h1
              tasks:
                - keep: {key: a, value: one}
                - keep: %s
                  retries: 3
                  delay: 1s
            """.formatted(task));
        assertThat(Thread.interrupted()).isTrue();
        return end;
    }

    @Test
    void a_stop_between_retries_keeps_the_failure_of_an_act() throws Exception {
        Event.RunEnded end = interruptedWhileWaiting("{key: b, value: one, mode: fails}\n      until: 'true'");
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.PUT_BACK);
        assertThat(end.failure().orElseThrow().what()).isEqualTo("h1: keeping failed");
        assertThat(trial.all(Event.TaskFailed.class)).hasSize(1);
        assertThat(trial.hosts.of("h1")).isEmpty();
    }

    @Test
    void stopping_a_polling_task_is_not_a_failure() throws Exception {
        Event.RunEnded end = interruptedWhileWaiting("{key: counter}\n      until: 'false'\n      register: seen");
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.INTERRUPTED);
        assertThat(trial.hosts.of("h1")).containsOnlyKeys("a");
    }

    @Test
    void a_check_is_retried_after_a_lost_connection() throws Exception {
        Event.RunEnded end = trial.run("""
            - hosts: h1
              tasks:
                - keep: {key: a, value: one}
                - keep: {key: b, value: one, mode: proves}
            """);
        assertThat(end.failure()).isEmpty();
        assertThat(trial.hosts.done()).containsExactly("h1 put a=one", "h1 put b=one");
    }

    @Test
    void the_journal_brackets_each_act_and_tolerates_a_truncated_last_line() throws Exception {
        trial.run(ONE);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(trial.journal)))
                .isEqualTo("rw-------");
        List<Event> events = JournalReader.read(trial.journal);
        assertThat(events)
                .filteredOn(event -> RecordedRunTest.isAbout(event, "h1"))
                .extracting(event -> event.getClass().getSimpleName())
                .containsExactly("TaskStarted", "ChangeStarted", "ActStarted", "ActEnded", "ResultKnown", "TaskEnded");
        String text = Files.readString(trial.journal);
        Files.writeString(trial.journal, text.substring(0, text.length() - 10));
        assertThat(JournalReader.read(trial.journal)).isEqualTo(events.subList(0, events.size() - 1));
    }

    /** Makes a change of {@code a} also change another key on the host. */
    private void moves(String key, String value) {
        trial.hosts.onPut = (host, put) -> {
            if (put.equals("a")) {
                trial.hosts.of(host).put(key, value);
            }
        };
    }

    @Test
    void an_observation_after_a_change_is_known_later() throws Exception {
        moves("old", "yes");
        Event.RunEnded end = trial.run("""
            - hosts: h1
              tasks:
                - keep: {key: a, value: one}
                - keep: {key: old, mode: looks}
                  register: need
                - keep: {key: b, value: moved}
                  when: need.text == 'yes'
            """);
        assertThat(end.failure()).isEmpty();
        assertThat(trial.hosts.done()).containsExactly("h1 put a=one", "h1 put b=moved");
    }

    private static final String AFTER = """
        - hosts: h1
          tasks:
            - keep: {key: a, value: one, mode: %s}
            - keep: {key: b, value: one}
        """;

    @Test
    void an_unpredictable_change_allows_unplanned_acts() throws Exception {
        trial.hosts.of("h1").put("b", "one");
        moves("b", "other");
        assertThat(trial.run(AFTER.formatted("anything")).failure()).isEmpty();
        assertThat(trial.hosts.of("h1")).containsEntry("b", "one");
    }

    @Test
    void a_predictable_change_allows_no_unplanned_acts() throws Exception {
        trial.hosts.of("h1").put("b", "one");
        moves("b", "other");
        Event.RunEnded end = trial.run(AFTER.formatted("plain"));
        assertThat(end.failure().orElseThrow().what()).contains("not in the plan");
    }

    @Test
    void an_iteration_sees_values_set_by_earlier_iterations() throws Exception {
        Event.RunEnded end = trial.run("""
            - hosts: h1
              tasks:
                - keep: {key: any}
                - keep: {key: "{{item}}", value: "{{keep.leads}}"}
                  loop: [first, leader, last]
            """);
        assertThat(end.failure()).isEmpty();
        assertThat(trial.hosts.done()).containsExactly("h1 put first=false", "h1 put leader=false", "h1 put last=true");
    }

    @Test
    void the_plan_evaluates_until_with_the_facts_of_the_same_attempt() throws Exception {
        trial.hosts.of("h1").put("leader", "yes");
        trial.run("""
            - hosts: h1
              tasks:
                - {keep: {key: a}, until: keep.leads, retries: 1, delay: 1s}
            """);
        assertThat(trial.plans
                        .getFirst()
                        .plays()
                        .getFirst()
                        .tasks()
                        .getFirst()
                        .hostPlans()
                        .getFirst()
                        .iterations())
                .singleElement()
                .isInstanceOf(PlannedOutcome.Same.class);
    }
}
