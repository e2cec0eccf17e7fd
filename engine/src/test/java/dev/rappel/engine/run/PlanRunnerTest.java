package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.JournalReader;
import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.event.RecordedRun;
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

    PlanRunnerTest(@TempDir Path folder) {
        this.trial = new Trial(folder);
    }

    private static final String ONE =
            """
            - hosts: all
              tasks:
                - keep: {key: a, value: one}
            """;

    @Test
    void every_host_gets_what_the_plan_foresaw_and_a_second_run_changes_nothing() throws Exception {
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
    void what_somebody_else_did_since_the_plan_is_fine() throws Exception {
        trial.afterPlan = () -> trial.hosts.of("h1").put("a", "one");
        Event.RunEnded end = trial.run(ONE);
        assertThat(end.failure()).isEmpty();
        assertThat(trial.hosts.done()).doesNotContain("h1 put a=one");
    }

    @Test
    void what_the_plan_did_not_foresee_is_not_done() throws Exception {
        List.of("h1", "h2", "h3").forEach(h -> trial.hosts.of(h).put("a", "one"));
        trial.afterPlan = () -> trial.hosts.of("h2").put("a", "other");
        assertThat(trial.kindOf(ONE)).isEqualTo(Failure.Kind.STALE);
        assertThat(trial.hosts.done()).isEmpty();
    }

    @Test
    void a_guard_that_says_no_keeps_everything_as_it_is() throws Exception {
        trial.hosts.of("h3").put("down", "yes");
        Event.RunEnded end =
                trial.run(
                        """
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
    void a_text_that_was_changed_since_the_plan_is_not_written_over() throws Exception {
        trial.hosts.of("h1").put("a", "old");
        trial.afterPlan = () -> trial.hosts.of("h1").put("a", "by hand");
        Event.RunEnded end =
                trial.run(
                        """
                        - hosts: h1
                          tasks:
                            - keep: {key: a, value: new, mode: shown}
                        """);
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.STALE);
        assertThat(end.failure().orElseThrow().why())
                .isEqualTo("a has changed since the plan was made");
        assertThat(trial.hosts.of("h1")).containsEntry("a", "by hand");
    }

    @Test
    void a_module_is_told_what_its_task_says_for_another_host() throws Exception {
        trial.run(
                """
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
    void a_question_that_nobody_could_answer_is_told_before_anything_begins() throws Exception {
        trial.answer = Optional.empty();
        assertThat(
                        trial.kindOf(
                                """
                                - hosts: all
                                  tasks:
                                    - keep: {key: a, value: one}
                                    - keep: {key: b, value: one, mode: waits}
                                """))
                .isEqualTo(Failure.Kind.REFUSED);
        assertThat(trial.hosts.done()).isEmpty();
    }

    @Test
    void a_task_that_runs_once_is_planned_for_the_first_host_of_each_batch() throws Exception {
        String playbook =
                """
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
    void a_host_that_another_run_holds_stops_everything_before_it_begins() throws Exception {
        trial.hosts.isLocked("h3");
        assertThat(trial.kindOf(ONE)).isEqualTo(Failure.Kind.LOCKED);
        assertThat(trial.hosts.done()).isEmpty();
    }

    @Test
    void what_a_killed_run_left_at_work_is_ended_and_told_before_anything_is_begun()
            throws Exception {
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
    void a_host_that_tasks_are_delegated_to_is_taken_like_those_of_the_plays() throws Exception {
        trial.hosts.isLocked("h3");
        assertThat(
                        trial.kindOf(
                                """
                                - hosts: h1
                                  vars: {other: h3}
                                  tasks:
                                    - keep: {key: a, value: one}
                                    - keep: {key: b, value: one}
                                      delegate_to: "{{other}}"
                                """))
                .isEqualTo(Failure.Kind.LOCKED);
        assertThat(trial.hosts.done()).isEmpty();
    }

    @Test
    void a_task_is_repeated_until_its_own_result_is_right() throws Exception {
        Event.RunEnded end =
                trial.run(
                        """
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
    void what_never_comes_true_fails_after_its_last_try() throws Exception {
        Event.RunEnded end =
                trial.run(
                        """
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
    void a_loop_has_a_result_for_each_element_and_run_once_tells_all_hosts() throws Exception {
        Event.RunEnded end =
                trial.run(
                        """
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
        assertThat(trial.hosts.done().subList(0, 2))
                .containsExactly("h1 put a=of a", "h1 put b=of b");
        assertThat(trial.hosts.done()).contains("h2 put c=yes", "h3 put c=yes");
    }

    @Test
    void a_delegated_task_is_done_on_the_other_host() throws Exception {
        trial.run(
                """
                - hosts: h1
                  tasks:
                    - keep: {key: a, value: "for {{inventory_hostname}}"}
                      delegate_to: h3
                """);
        assertThat(trial.hosts.done()).containsExactly("h3 put a=for h1");
    }

    @Test
    void what_several_hosts_delegate_to_one_is_done_there_one_after_the_other() throws Exception {
        Event.RunEnded end =
                trial.run(
                        """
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

    /** Runs it until its first change of {@code a}; {@code b} is slow to be looked at. */
    private Event.RunEnded interrupted(String playbook) throws Exception {
        Thread runs = Thread.currentThread();
        trial.hosts.onPut = (_, _) -> runs.interrupt();
        trial.afterPlan = () -> trial.hosts.slow = Set.of("b");
        Event.RunEnded end = trial.run(playbook);
        assertThat(Thread.interrupted()).isTrue();
        return end;
    }

    @Test
    void how_to_go_on_after_an_interruption_is_said_once_by_the_author_of_the_play()
            throws Exception {
        Event.RunEnded end =
                interrupted(
                        """
                        - hosts: h1
                          if_stopped: "to go on: run this playbook again"
                          tasks:
                            - keep: {key: a, value: one}
                            - keep: {key: b, value: one}
                        """);
        assertThat(end.failure().orElseThrow().help())
                .endsWith("\nto go on: run this playbook again")
                .doesNotContain("run it again");
    }

    @Test
    void a_run_that_is_interrupted_finishes_its_act_and_begins_nothing_more() throws Exception {
        Event.RunEnded end =
                interrupted(
                        """
                        - hosts: h1
                          tasks:
                            - keep: {key: a, value: one}
                            - keep: {key: b, value: one}
                        """);
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.INTERRUPTED);
        assertThat(trial.hosts.done()).containsExactly("h1 put a=one");
        assertThat(end.hosts())
                .containsExactly(new Event.HostSummary("h1", Event.HostStatus.PARTLY, 1, 0, 0));
        assertThat(end.next())
                .extracting(NextCommand::purpose)
                .containsExactly(NextCommand.Purpose.RESUME, NextCommand.Purpose.RUN_AGAIN);
        assertThat(end.next().getFirst().line()).isEqualTo("rappel resume " + end.run());
        assertThat(trial.all(Event.StopRequested.class)).hasSize(1);
        assertThat(end.failure().orElseThrow().why()).isEqualTo("partially changed: h1");
        assertThat(end.failure().orElseThrow().help()).contains("h1  \"keep\": a  → one");
    }

    @Test
    void a_stopped_run_tells_what_another_one_would_leave_out() throws Exception {
        Event.RunEnded end =
                interrupted(
                        """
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
                .endsWith(
                        "continue with `rappel resume`: a new run would find nothing changed and skip\n  h1  \"reload\"");
        assertThat(end.next())
                .extracting(NextCommand::purpose)
                .containsExactly(NextCommand.Purpose.RESUME);
    }

    @Test
    void what_a_roll_did_not_reach_of_an_earlier_play_is_done_when_it_is_resumed()
            throws Exception {
        String playbook =
                """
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
        assertThat(trial.run(playbook).failure().orElseThrow().help())
                .endsWith("and skip\n  h2  \"Restart\"\n  h3  \"Restart\"");

        // Resumed twice, as the first time it fails in the same way.
        for (String mode : List.of("fails", "plain")) {
            trial.earlier = RecordedRun.read(trial.journal).orElseThrow().missed().changes();
            Files.delete(trial.journal);
            // The mistake is mended, and the tasks stand further down.
            Event.RunEnded _ = trial.run("# " + mode + "\n" + playbook.replace("fails", mode));
        }
        for (String host : List.of("h1", "h2", "h3")) {
            assertThat(trial.hosts.of(host)).as(host).containsEntry("b", "one");
        }
        assertThat(trial.hosts.done()).filteredOn("h1 put b=one"::equals).hasSize(1);
        assertThat(RecordedRun.read(trial.journal).orElseThrow().missed().tasks()).isEmpty();
    }

    @Test
    void a_condition_that_never_came_true_is_told_with_what_it_saw() throws Exception {
        Event.RunEnded end =
                trial.run(
                        """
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
                .containsExactly(
                        "attempt 1 of 2: condition not met yet: kept.text == wanted: " + seen);
    }

    @Test
    void half_done_is_only_what_is_being_done_or_taken_back() throws Exception {
        List<List<String>> half = new ArrayList<>();
        trial.hosts.onPut =
                (host, key) -> {
                    half.add(trial.halfDone());
                    if (key.equals("b")) {
                        trial.hosts.of(host).put(key, "spoilt");
                    }
                };
        trial.hosts.onDrop = () -> half.add(trial.halfDone());
        trial.run(
                """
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
        Thread runs = Thread.currentThread();
        trial.onPause =
                () -> {
                    runs.interrupt();
                    java.util.concurrent.locks.LockSupport.park();
                };
        Event.RunEnded end =
                trial.run(
                        """
                        - hosts: h1
                          tasks:
                            - keep: {key: a, value: one}
                            - keep: %s
                              retries: 3
                              delay: 1s
                        """
                                .formatted(task));
        assertThat(Thread.interrupted()).isTrue();
        return end;
    }

    @Test
    void an_act_that_failed_has_failed_when_its_next_try_is_not_wanted_any_more() throws Exception {
        Event.RunEnded end =
                interruptedWhileWaiting("{key: b, value: one, mode: fails}\n      until: 'true'");
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.PUT_BACK);
        assertThat(end.failure().orElseThrow().what()).isEqualTo("h1: keeping failed");
        assertThat(trial.all(Event.TaskFailed.class)).hasSize(1);
        assertThat(trial.hosts.of("h1")).isEmpty();
    }

    @Test
    void a_task_that_only_waits_for_something_is_stopped_and_nothing_has_failed() throws Exception {
        Event.RunEnded end =
                interruptedWhileWaiting(
                        "{key: counter}\n      until: 'false'\n      register: seen");
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.INTERRUPTED);
        assertThat(trial.hosts.of("h1")).containsOnlyKeys("a");
    }

    @Test
    void what_only_checks_is_asked_again_when_its_connection_broke() throws Exception {
        Event.RunEnded end =
                trial.run(
                        """
                        - hosts: h1
                          tasks:
                            - keep: {key: a, value: one}
                            - keep: {key: b, value: one, mode: proves}
                        """);
        assertThat(end.failure()).isEmpty();
        assertThat(trial.hosts.done()).containsExactly("h1 put a=one", "h1 put b=one");
    }

    @Test
    void the_journal_tells_each_act_before_and_after_and_bears_a_torn_last_line() throws Exception {
        trial.run(ONE);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(trial.journal)))
                .isEqualTo("rw-------");
        List<Event> events = JournalReader.read(trial.journal);
        assertThat(events)
                .filteredOn(event -> RecordedRunTest.isAbout(event, "h1"))
                .extracting(event -> event.getClass().getSimpleName())
                .containsExactly(
                        "TaskStarted",
                        "ChangeStarted",
                        "ActStarted",
                        "ActEnded",
                        "ResultKnown",
                        "TaskEnded");
        String text = Files.readString(trial.journal);
        Files.writeString(trial.journal, text.substring(0, text.length() - 10));
        assertThat(JournalReader.read(trial.journal))
                .isEqualTo(events.subList(0, events.size() - 1));
    }

    /** Changing a changes something else on the host too. */
    private void moves(String key, String value) {
        trial.hosts.onPut =
                (host, put) -> {
                    if (put.equals("a")) {
                        trial.hosts.of(host).put(key, value);
                    }
                };
    }

    @Test
    void what_depends_on_a_look_after_a_change_is_known_only_then() throws Exception {
        moves("old", "yes");
        Event.RunEnded end =
                trial.run(
                        """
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

    private static final String AFTER =
            """
            - hosts: h1
              tasks:
                - keep: {key: a, value: one, mode: %s}
                - keep: {key: b, value: one}
            """;

    @Test
    void after_what_may_change_anything_a_task_may_have_more_to_do_than_was_seen()
            throws Exception {
        trial.hosts.of("h1").put("b", "one");
        moves("b", "other");
        assertThat(trial.run(AFTER.formatted("anything")).failure()).isEmpty();
        assertThat(trial.hosts.of("h1")).containsEntry("b", "one");
    }

    @Test
    void after_what_changes_only_what_it_says_it_may_not() throws Exception {
        trial.hosts.of("h1").put("b", "one");
        moves("b", "other");
        Event.RunEnded end = trial.run(AFTER.formatted("plain"));
        assertThat(end.failure().orElseThrow().what()).contains("not in the plan");
    }

    @Test
    void each_turn_of_a_loop_begins_with_what_the_turns_before_it_told() throws Exception {
        Event.RunEnded end =
                trial.run(
                        """
                        - hosts: h1
                          tasks:
                            - keep: {key: any}
                            - keep: {key: "{{item}}", value: "{{keep.leads}}"}
                              loop: [first, leader, last]
                        """);
        assertThat(end.failure()).isEmpty();
        assertThat(trial.hosts.done())
                .containsExactly("h1 put first=false", "h1 put leader=false", "h1 put last=true");
    }
}
