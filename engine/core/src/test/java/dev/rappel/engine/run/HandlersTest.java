package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Handlers and blocks of native playbooks, on hosts in memory. */
final class HandlersTest {
    private static final String CONFIGURE = "name: Configure, keep: {key: conf, value: new}, notify: Restart";
    private static final String FLUSH = "meta: flush_handlers";
    private static final String RESTART = "name: Restart, action: {key: restarted, kind: restart}";
    private static final String CONFIGURED = "h1 put conf=new";
    private static final String RESTARTED = "h1 put restarted=done";

    @TempDir
    Path directory;

    private Trial trial;

    @BeforeEach
    void setUp() {
        trial = new Trial(directory);
        trial.modules = ActionModule.WITH_KEEP;
    }

    /** Returns a play on h1 with the handler {@link #RESTART}. */
    private static String play(String... tasks) {
        return play("h1", List.of(RESTART), tasks);
    }

    private static String play(String hosts, List<String> handlers, String... tasks) {
        return "- hosts: " + hosts + "\n  tasks:\n" + items(Stream.of(tasks)) + "  handlers:\n"
                + items(handlers.stream());
    }

    private static String items(Stream<String> tasks) {
        return tasks.map(task -> "    - {" + task + "}\n").collect(Collectors.joining());
    }

    private List<String> run(String playbook) throws Exception {
        int before = trial.hosts.done().size();
        Files.deleteIfExists(trial.journal);
        assertThat(trial.run(playbook).failure()).isEmpty();
        return trial.hosts.done().stream().skip(before).toList();
    }

    private List<String> resume(String playbook) throws Exception {
        RecordedRun past = RecordedRun.read(trial.journal).orElseThrow();
        trial.resumed = past.ledger(trial.secrets);
        return run(playbook);
    }

    /** Cuts the journal after the first event of this name that contains the text, as a kill would. */
    private void killedAfter(String event, String text) throws IOException {
        List<String> lines = Files.readAllLines(trial.journal);
        int end = (int) lines.stream()
                .takeWhile(line -> !line.contains("\"event\":\"" + event + "\"") || !line.contains(text))
                .count();
        Files.write(trial.journal, lines.subList(0, end + 1));
    }

    private List<String> missed() throws Exception {
        return RecordedRun.read(trial.journal).orElseThrow().missedFollowUps().tasks();
    }

    @Test
    void handlers_run_once_after_the_tasks_in_the_order_of_their_definition() throws Exception {
        String playbook = play(
                "h1",
                List.of("name: First, action: {key: first}, listen: app", RESTART, "name: Idle, action: {key: idle}"),
                CONFIGURE,
                "keep: {key: unit, value: new}, notify: [Restart, app]",
                "keep: {key: conf}, notify: Idle");

        assertThat(run(playbook)).containsExactly(CONFIGURED, "h1 put unit=new", "h1 put first=done", RESTARTED);
        assertThat(run(playbook)).isEmpty();
    }

    @Test
    void a_handler_runs_only_on_the_hosts_that_notified_it() throws Exception {
        trial.hosts.of("h2").put("conf", "new");

        assertThat(run(play("all", List.of(RESTART), CONFIGURE + ", when: inventory_hostname != 'h3'")))
                .containsExactly(CONFIGURED, RESTARTED);
    }

    @Test
    void a_rolling_play_runs_the_handlers_of_a_batch_before_the_next() throws Exception {
        assertThat(run(play("h1,h2\n  serial: 1", List.of(RESTART), CONFIGURE)))
                .containsExactly(CONFIGURED, RESTARTED, "h2 put conf=new", "h2 put restarted=done");
    }

    @Test
    void a_flush_runs_pending_handlers_and_a_later_change_notifies_again() throws Exception {
        assertThat(run(play(CONFIGURE, FLUSH, "keep: {key: unit, value: new}, notify: Restart")))
                .containsExactly(CONFIGURED, RESTARTED, "h1 put unit=new", RESTARTED);
    }

    @Test
    void a_conditional_flush_runs_the_handler_either_there_or_at_the_end() throws Exception {
        String after = "keep: {key: after, value: new}";
        assertThat(run(play(CONFIGURE, FLUSH + ", when: cluster == 'green'", after)))
                .containsExactly(CONFIGURED, "h1 put after=new", RESTARTED);

        trial.hosts.of("h1").clear();
        assertThat(run(play(CONFIGURE, "block: [{" + FLUSH + "}], when: cluster == 'blue'", after)))
                .containsExactly(CONFIGURED, RESTARTED, "h1 put after=new");
    }

    @Test
    void a_handler_does_not_run_after_a_rollback_but_on_resume() throws Exception {
        Event.RunEnded end = trial.run(play(CONFIGURE, "keep: {key: check, value: ok, mode: fails}"));

        assertThat(end.failure()).isPresent();
        assertThat(trial.hosts.of("h1")).doesNotContainKeys("conf", "restarted");
        assertThat(missed()).isEmpty();
        assertThat(resume(play(CONFIGURE))).containsExactly(CONFIGURED, RESTARTED);
    }

    @Test
    void a_change_that_could_not_be_rolled_back_still_notifies_on_resume() throws Exception {
        String irreversible = "name: Configure, keep: {key: conf, value: new, mode: forever}, notify: Restart";
        assertThat(trial.run(play(irreversible, "keep: {key: check, value: ok, mode: fails}"))
                        .failure())
                .isPresent();

        assertThat(resume(play(irreversible))).containsExactly(RESTARTED);
    }

    @Test
    void a_rollback_that_was_killed_is_finished_before_the_change_is_made_again() throws Exception {
        assertThat(trial.run(play(CONFIGURE, "keep: {key: check, value: ok, mode: fails}"))
                        .failure())
                .isPresent();
        killedAfter("undo_started", "");
        trial.hosts.of("h1").put("conf", "new");
        trial.resumed = RecordedRun.read(trial.journal).orElseThrow().ledger(trial.secrets);
        Files.delete(trial.journal);

        assertThat(trial.kindOf(play(CONFIGURE, "keep: {key: check, value: ok, mode: fails}")))
                .isEqualTo(Failure.Kind.PUT_BACK);
        assertThat(trial.hosts.of("h1")).isEmpty();
        assertThat(resume(play(CONFIGURE))).containsExactly(CONFIGURED, RESTARTED);
    }

    @Test
    void a_handler_is_known_later_if_its_notifier_is() throws Exception {
        List<String> done = run(play(
                "action: {key: ran}, register: ran", "keep: {key: conf, value: '{{ran.output}}'}, notify: Restart"));

        assertThat(trial.plans
                        .getFirst()
                        .plays()
                        .getFirst()
                        .tasks()
                        .getLast()
                        .hostPlans()
                        .getFirst()
                        .iterations())
                .singleElement()
                .isInstanceOf(PlannedOutcome.Later.class);
        assertThat(done).endsWith(RESTARTED);
    }

    @Test
    void resume_runs_the_handler_of_a_killed_run_exactly_once() throws Exception {
        for (String event : List.of("act_started", "act_ended", "task_ended")) {
            trial = new Trial(directory);
            trial.modules = ActionModule.WITH_KEEP;
            run(play(CONFIGURE));
            killedAfter(event, "Configure");

            assertThat(missed()).as(event).containsExactly("h1  \"Restart\"");
            assertThat(resume(play(CONFIGURE))).as(event).containsExactly(RESTARTED);
            assertThat(resume(play(CONFIGURE))).as(event).isEmpty();
        }
    }

    @Test
    void a_notification_survives_further_kills() throws Exception {
        run(play(CONFIGURE));
        killedAfter("task_ended", "Configure");
        resume(play(CONFIGURE));
        killedAfter("run_started", "");
        resume(play(CONFIGURE));
        killedAfter("task_ended", "Configure");

        assertThat(resume(play(CONFIGURE))).containsExactly(RESTARTED);
    }

    @Test
    void a_finished_handler_is_not_repeated() throws Exception {
        run(play(CONFIGURE));
        killedAfter("act_ended", "Restart");

        assertThat(resume(play(CONFIGURE))).isEmpty();
    }

    @Test
    void a_notifier_that_is_skipped_on_resume_still_notifies() throws Exception {
        String playbook = play("keep: {key: conf}, register: old", CONFIGURE + ", when: old.text != 'new'");
        run(playbook);
        killedAfter("task_ended", "Configure");

        assertThat(resume(playbook)).containsExactly(RESTARTED);
    }

    @Test
    void a_notification_survives_an_inserted_task() throws Exception {
        String unnamed = "keep: {key: conf, value: new}, notify: Restart";
        for (String notifier : List.of(CONFIGURE, unnamed)) {
            for (String inserted : List.of("name: New, keep: {key: other}", "keep: {key: other}")) {
                trial = new Trial(directory);
                trial.modules = ActionModule.WITH_KEEP;
                run(play("keep: {key: conf}", notifier));
                killedAfter("act_ended", "");

                assertThat(resume(play(inserted, "keep: {key: conf}", notifier)))
                        .as("%s before %s", inserted, notifier)
                        .containsExactly(RESTARTED);
            }
        }
    }

    @Test
    void resume_continues_a_chain_of_handlers() throws Exception {
        String playbook =
                play("h1", List.of(RESTART + ", notify: Verify", "name: Verify, action: {key: verified}"), CONFIGURE);
        assertThat(run(playbook)).containsExactly(CONFIGURED, RESTARTED, "h1 put verified=done");
        killedAfter("task_ended", "Restart");

        assertThat(resume(playbook)).containsExactly("h1 put verified=done");
    }

    @Test
    void tasks_inherit_the_keywords_of_their_blocks() throws Exception {
        String playbook = """
            - hosts: all
              tasks:
                - when: inventory_hostname == 'h1'
                  vars: {value: outer}
                  notify: Restart
                  block:
                    - keep: {key: a, value: "{{value}}"}
                    - vars: {value: inner}
                      delegate_to: h3
                      notify: []
                      block:
                        - keep: {key: b, value: "{{value}}"}
                        - keep: {key: c, value: "{{value}}"}
                          delegate_to: h2
              handlers:
                - {%s}
            """.formatted(RESTART);

        assertThat(run(playbook)).containsExactly("h1 put a=outer", "h3 put b=inner", "h2 put c=inner", RESTARTED);
        trial.hosts.of("h3").clear();
        assertThat(run(playbook)).containsExactly("h3 put b=inner");
    }

    @Test
    void the_condition_of_a_block_is_evaluated_before_each_task() throws Exception {
        assertThat(run(play(
                        "keep: {key: a}, register: seen",
                        "when: seen.text == '', block: [{keep: {key: a, value: new}, register: seen}, {" + CONFIGURE
                                + "}]")))
                .containsExactly("h1 put a=new");
    }

    @Test
    void an_included_file_is_one_handler() throws Exception {
        Path file = Files.writeString(directory.resolve("both.yml"), "- action: {key: one}\n- action: {key: two}\n");

        assertThat(run(play("h1", List.of("listen: Restart, include_tasks: '" + file + "'"), CONFIGURE)))
                .containsExactly(CONFIGURED, "h1 put one=done", "h1 put two=done");
    }
}
