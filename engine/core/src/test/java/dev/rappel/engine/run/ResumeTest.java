package dev.rappel.engine.run;

import static dev.rappel.engine.run.PlayYaml.RESTART;
import static dev.rappel.engine.run.PlayYaml.play;
import static dev.rappel.engine.run.PlayYaml.roll;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Invocation;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.RollbackScope;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.OnlyModule;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A resumed run does not repeat a finished act. */
final class ResumeTest {
    private static final String COMMAND = "name: Migrate, action: {key: ran}, register: ran";

    private static final String FAILS_ON_H2 =
            "keep: {key: check, value: ok, mode: fails_forever}, when: inventory_hostname == 'h2'";

    private static final String MAINTENANCE_ON = "action: {key: maintenance, value: enabled, kind: edit}";
    private static final String MAINTENANCE_OFF = "action: {key: maintenance, value: disabled, kind: edit}";

    @TempDir
    Path directory;

    private Trial trial;

    @BeforeEach
    void setUp() {
        trial = new Trial(directory);
        trial.modules = ActionModule.WITH_KEEP;
    }

    private void resume(String playbook) throws Exception {
        RecordedRun past = RecordedRun.read(trial.journal).orElseThrow();
        trial.resumed = past.ledger(trial.secrets);
        Files.delete(trial.journal);
        Event.RunEnded _ = trial.run(playbook);
    }

    /** Cuts the journal after the first event of this name, as if the run had been killed there. */
    private void killedAfter(String event) throws IOException {
        killedAfter(event, "");
    }

    /** Cuts the journal after the first event of this name that contains the text. */
    private void killedAfter(String event, String text) throws IOException {
        List<String> lines = Files.readAllLines(trial.journal);
        int end = (int) lines.stream()
                .takeWhile(line -> !line.contains("\"event\":\"" + event + "\"") || !line.contains(text))
                .count();
        Files.write(trial.journal, lines.subList(0, end + 1));
    }

    /** Removes what journals of format 1 lack. */
    private void dropReceipts() throws IOException {
        Files.writeString(
                trial.journal,
                Files.readString(trial.journal)
                        .replaceFirst("\"format\":\\d+", "\"format\":2")
                        .replaceAll("\"(arguments|call|ledger)\":", "\"ignored\":"));
    }

    private long timesOnAnyHost(String act) {
        return trial.hosts.done().stream()
                .filter(line -> line.endsWith(" " + act))
                .count();
    }

    /** Fails the next change on a host. */
    private void failOn(String host) {
        trial.hosts.onPut = (on, _) -> {
            if (on.equals(host)) {
                trial.hosts.onPut = (_, _) -> {};
                throw new IllegalStateException(host + " fails");
            }
        };
    }

    private void moveLeaderTo(String host) {
        List.of("h1", "h2", "h3").forEach(other -> trial.hosts.of(other).remove("leader"));
        trial.hosts.of(host).put("leader", "yes");
    }

    private int times(String act) {
        return Collections.frequency(trial.hosts.done(), act);
    }

    @Test
    void a_finished_command_is_skipped_and_keeps_its_result() throws Exception {
        String playbook = roll(COMMAND, "keep: {key: copy, value: '{{ran.output}}'}");
        assertThat(trial.run(playbook).failure()).isEmpty();
        killedAfter("act_ended");
        trial.hosts.of("h1").remove("copy");
        resume(playbook);
        assertThat(times("h1 put ran=done")).isEqualTo(1);
        assertThat(times("h2 put ran=done")).isEqualTo(2);
        assertThat(trial.hosts.of("h1")).containsEntry("copy", "output-of-h1");
    }

    @Test
    void a_command_that_was_only_started_is_planned_again() throws Exception {
        assertThat(trial.run(roll(COMMAND)).failure()).isEmpty();
        killedAfter("act_started");
        resume(roll(COMMAND));
        assertThat(times("h1 put ran=done")).isEqualTo(2);
    }

    @Test
    void a_resume_of_a_resume_that_did_nothing_still_skips_it() throws Exception {
        assertThat(trial.run(roll(COMMAND)).failure()).isEmpty();
        killedAfter("act_ended");
        resume(roll(COMMAND));
        killedAfter("run_started");
        resume(roll(COMMAND));
        assertThat(times("h1 put ran=done")).isEqualTo(1);
    }

    @Test
    void what_followed_a_change_that_was_rolled_back_is_done_again() throws Exception {
        String config = "keep: {key: conf, value: new}";
        assertThat(trial.run(roll(COMMAND, config, RESTART, FAILS_ON_H2)).failure())
                .isPresent();
        resume(roll(COMMAND, config, RESTART));
        assertThat(times("h1 put restarted=done")).isEqualTo(1);
        assertThat(times("h2 put restarted=done")).isEqualTo(2);
        assertThat(times("h2 put ran=done")).isEqualTo(1);
    }

    @Test
    void a_command_is_recognized_after_the_playbook_was_edited_unless_its_arguments_changed() throws Exception {
        assertThat(trial.run(roll(COMMAND, FAILS_ON_H2)).failure()).isPresent();
        resume(roll("keep: {key: fix, value: one}", COMMAND, FAILS_ON_H2.replace("ok", "still")));
        assertThat(times("h1 put ran=done")).isEqualTo(1);
        resume(roll(COMMAND.replace("key: ran", "key: other")));
        assertThat(times("h1 put other=done")).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {RESTART, "action: {key: restarted, kind: revive}"})
    void a_restart_is_repeated_if_the_host_is_modified_before_it_again(String restart) throws Exception {
        assertThat(trial.run(roll("action: {key: conf, value: one}", restart)).failure())
                .isEmpty();
        resume(roll("action: {key: conf, value: two}", restart));
        assertThat(times("h1 put restarted=done")).isEqualTo(2);
    }

    @Test
    void the_journal_keeps_what_an_act_does_to_a_service() throws Exception {
        trial.run(roll("action: {key: unit, value: down, kind: outage}"));

        assertThat(RecordedRun.read(trial.journal).orElseThrow().events())
                .filteredOn(Event.ActStarted.class::isInstance)
                .isNotEmpty()
                .allMatch(event -> ((Event.ActStarted) event).act().causesOutage());
    }

    @Test
    void a_resumed_run_does_not_miss_a_task_that_it_skips_for_another_reason() throws Exception {
        String playbook = roll(
                "action: {key: conf, value: one}, register: conf",
                COMMAND,
                "action: {key: loaded}, when: 'conf.changed && 1 > 2'");
        trial.run(playbook);
        killedAfter("task_ended");
        resume(playbook);
        killedAfter("run_started");

        assertThat(RecordedRun.read(trial.journal)
                        .orElseThrow()
                        .missedFollowUps()
                        .tasks())
                .isEmpty();
    }

    @Test
    void a_stop_that_a_later_task_reversed_is_not_repeated() throws Exception {
        String playbook = roll(
                "action: {key: unit, value: down, kind: stop}", COMMAND, "action: {key: unit, value: up, kind: start}");
        trial.putEverywhere("unit", "up");
        assertThat(trial.run(playbook).failure()).isEmpty();
        killedAfter("host_done");
        resume(playbook);
        assertThat(times("h1 put unit=down")).isEqualTo(1);
        assertThat(times("h2 put unit=down")).isEqualTo(2);
        assertThat(trial.hosts.of("h1")).containsEntry("unit", "up");
    }

    @Test
    void the_plan_says_that_a_reboot_whose_end_was_not_recorded_is_repeated() throws Exception {
        String playbook = roll("keep: {key: boot, value: new, mode: reboots}");
        assertThat(trial.run(playbook).failure()).isEmpty();
        Files.write(
                trial.journal,
                Files.readAllLines(trial.journal).stream()
                        .takeWhile(line -> !line.contains("\"act_ended\""))
                        .toList());
        trial.hosts.of("h1").remove("boot");

        resume(playbook);

        assertThat(plannedDescriptions().getFirst()).contains("runs again: its end was not recorded");
    }

    @Test
    void a_journal_without_receipts_is_resumed_from_its_results() throws Exception {
        assertThat(trial.run(roll(COMMAND, FAILS_ON_H2)).failure()).isPresent();
        dropReceipts();
        resume(roll(COMMAND));
        assertThat(times("h1 put ran=done")).isEqualTo(1);
        assertThat(times("h3 put ran=done")).isEqualTo(1);
    }

    @Test
    void a_secret_result_is_not_journalled_and_so_is_produced_again() throws Exception {
        String playbook = play("  secrets: [ran]\n", COMMAND, "keep: {key: copy, value: '{{ran.output}}'}");
        assertThat(trial.run(playbook).failure()).isEmpty();
        assertThat(Files.readString(trial.journal)).doesNotContain("output-of-");
        resume(playbook);
        assertThat(times("h1 put ran=done")).isEqualTo(2);
        assertThat(plannedDescriptions().getFirst()).contains("runs again", "secret result");
        assertThat(trial.hosts.of("h1")).containsEntry("copy", "output-of-h1");
    }

    @Test
    void a_run_resumes_in_its_phase_although_the_hosts_look_like_the_next_one() throws Exception {
        trial.modules = Modules.from(List.of(new OnlyModule(new KeepModule()), new OnlyModule(new PhaseModule())));
        String playbook = play("", "phase: {key: trusted}, run_once: true, register: chosen")
                + roll("keep: {key: trusted, value: '{{chosen.name}}'}");
        assertThat(trial.run(playbook).failure()).isEmpty();
        killedAfter("act_ended");
        trial.hosts.of("h3").remove("trusted");

        resume(playbook);

        assertThat(trial.hosts.of("h1")).containsEntry("trusted", "first");
        assertThat(trial.hosts.of("h3")).containsEntry("trusted", "first");
    }

    @Test
    void without_receipts_a_renamed_and_moved_restart_is_recognized() throws Exception {
        assertThat(trial.run(roll("name: Old, " + RESTART)).failure()).isEmpty();
        killedAfter("host_done");
        dropReceipts();

        resume(roll("keep: {key: conf}", "name: New, " + RESTART));

        assertThat(times("h1 put restarted=done")).isEqualTo(1);
        assertThat(times("h2 put restarted=done")).isEqualTo(2);
    }

    @Test
    void without_receipts_a_templated_name_is_recognized() throws Exception {
        String playbook = roll("name: 'Migrate {{inventory_hostname}}', action: {key: ran}");
        assertThat(trial.run(playbook).failure()).isEmpty();
        killedAfter("host_done");
        dropReceipts();
        // The first journal format has only the plan's titles.
        Files.writeString(
                trial.journal, Files.readString(trial.journal).replace("Migrate h1", "Migrate {{inventory_hostname}}"));

        resume(playbook);

        assertThat(times("h1 put ran=done")).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        name: Old, action: {key: ran}                | name: New, action: {key: other}
        name: Old, action: {key: ran, kind: restart} | name: New, action: {key: other, kind: outage}
        """)
    void without_receipts_a_different_task_in_the_same_position_is_run(String before, String after) throws Exception {
        assertThat(trial.run(roll(before)).failure()).isEmpty();
        dropReceipts();

        resume(roll(after));

        assertThat(times("h1 put other=done")).isEqualTo(1);
    }

    @Test
    void a_run_once_command_of_a_follower_that_ran_ahead_is_not_repeated() throws Exception {
        trial.modules = trial.modules.guardedBy(List.of(new MemoryGuard(trial.hosts)));
        trial.putEverywhere("member", "a");
        moveLeaderTo("h1");
        String playbook = play(
                "",
                "keep: {key: db, value: down, mode: stops}",
                "action: {key: ran}, run_once: true, register: ran",
                "keep: {key: db, value: up, mode: starts}",
                "keep: {key: copy, value: '{{ran.output}}'}");
        failOn("h3");
        assertThat(trial.run(playbook).failure()).isPresent();
        killedAfter("act_started", "\"host\":\"h3\"");

        resume(playbook);

        assertThat(trial.hosts.done())
                .filteredOn(line -> line.contains(" put ran="))
                .containsExactly("h2 put ran=done");
        assertThat(trial.hosts.of("h1")).containsEntry("copy", "output-of-h2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"h1", "h2", "h3"})
    void only_the_pending_batch_runs_a_run_once_command_after_the_leader_moved(String leader) throws Exception {
        String playbook = play("", "keep: {key: conf}")
                + play("  strategy: {serial: 2, last: keep.leads}\n", COMMAND + ", run_once: true");
        moveLeaderTo("h3");
        assertThat(trial.run(playbook).failure()).isEmpty();
        killedAfter("act_ended");
        trial.hosts.of("h3").remove("ran");
        moveLeaderTo(leader);

        resume(playbook);

        assertThat(timesOnAnyHost("put ran=done")).isEqualTo(3);
        assertThat(trial.hosts.of("h3")).containsKey("ran");
    }

    @ParameterizedTest
    @ValueSource(strings = {"h1", "h2"})
    void pending_tasks_delegated_to_a_finished_host_do_not_repeat_its_restart(String leader) throws Exception {
        String playbook = play("", "keep: {key: conf}")
                + play(
                        "  strategy: {serial: 1, last: keep.leads}\n",
                        "action: {key: drained, value: '{{inventory_hostname}}'}, delegate_to: h1",
                        RESTART);
        assertThat(trial.run(playbook).failure()).isEmpty();
        killedAfter("act_ended", "restart");
        moveLeaderTo(leader);

        resume(playbook);

        assertThat(trial.plans.getLast().plays().getLast().tasks().getLast().iterations("h1"))
                .noneMatch(PlannedOutcome::changes);
        assertThat(times("h1 put drained=h3")).isEqualTo(2);
        assertThat(times("h1 put restarted=done")).isEqualTo(1);
    }

    @Test
    void a_delegated_change_that_preceded_a_restart_and_is_repeated_repeats_the_restart() throws Exception {
        String playbook =
                roll("action: {key: conf, value: one}, delegate_to: h2, when: inventory_hostname == 'h1'", RESTART);
        assertThat(trial.run(playbook).failure()).isEmpty();

        resume(playbook.replace("one", "two"));

        assertThat(times("h1 put restarted=done")).isEqualTo(1);
        assertThat(times("h2 put restarted=done")).isEqualTo(2);
    }

    @Test
    void an_edit_that_a_later_task_reversed_repeats_neither_itself_nor_the_restart() throws Exception {
        String playbook = roll(MAINTENANCE_ON, RESTART, MAINTENANCE_OFF);
        trial.putEverywhere("maintenance", "disabled");
        assertThat(trial.run(playbook).failure()).isEmpty();
        killedAfter("host_done");
        resume(playbook);
        killedAfter("run_started");

        resume(playbook);

        assertThat(times("h1 put maintenance=enabled")).isEqualTo(1);
        assertThat(times("h1 put restarted=done")).isEqualTo(1);
        assertThat(times("h2 put restarted=done")).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"edit", "stop"})
    void a_reversed_change_is_repeated_around_new_work(String kind) throws Exception {
        String playbook =
                roll(MAINTENANCE_ON.replace("edit", kind), "action: {key: conf, value: one}", MAINTENANCE_OFF);
        trial.putEverywhere("maintenance", "disabled");
        assertThat(trial.run(playbook).failure()).isEmpty();

        resume(playbook.replace("one", "two"));

        assertThat(trial.hosts.done())
                .containsSequence("h1 put maintenance=enabled", "h1 put conf=two", "h1 put maintenance=disabled");
    }

    @ParameterizedTest
    @ValueSource(strings = {RESTART, "action: {key: restarted, kind: revive}"})
    void a_restart_is_still_due_if_the_resume_that_modified_the_host_was_killed(String restart) throws Exception {
        assertThat(trial.run(roll("action: {key: conf, value: one}", restart)).failure())
                .isEmpty();
        String edited = roll("action: {key: conf, value: two}", restart);
        resume(edited);
        killedAfter("act_ended");

        resume(edited);

        assertThat(times("h1 put conf=two")).isEqualTo(1);
        assertThat(times("h1 put restarted=done")).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_command_runs_again_if_the_task_that_it_follows_changes_again(boolean killedInBetween) throws Exception {
        String playbook = roll(
                "action: {key: conf, value: one, kind: edit}, register: conf",
                COMMAND,
                "name: Load, action: {key: loaded}, when: conf.changed");
        trial.putEverywhere("conf", "old");
        assertThat(trial.run(playbook).failure()).isEmpty();
        resume(playbook);
        assertThat(times("h1 put loaded=done")).isEqualTo(1);

        String edited = playbook.replace("value: one", "value: two");
        resume(edited);
        assertThat(trial.plans.getLast().outcomes())
                .anyMatch(outcome -> outcome instanceof PlannedOutcome.Later later
                        && later.because().contains("a task that triggers it"));
        if (killedInBetween) {
            killedAfter("act_ended");
            resume(edited);
        }

        assertThat(times("h1 put conf=two")).isEqualTo(1);
        assertThat(times("h1 put loaded=done")).isEqualTo(killedInBetween ? 3 : 2);
        assertThat(times("h1 put ran=done")).isEqualTo(1);
    }

    @Test
    void without_receipts_an_inserted_unnamed_command_is_refused() throws Exception {
        assertThat(trial.run(roll("action: {key: ran}")).failure()).isEmpty();
        dropReceipts();
        assertThatThrownBy(() -> resume(roll("action: {key: other}", "action: {key: ran}")))
                .isInstanceOfSatisfying(
                        Failure.class, refusal -> assertThat(refusal.kind()).isEqualTo(Failure.Kind.REFUSED));
    }

    private List<String> plannedDescriptions() {
        return trial.plans
                .getLast()
                .outcomes()
                .flatMap(outcome -> outcome.changingActs().stream())
                .map(Act::description)
                .toList();
    }

    @Test
    void the_plan_says_that_a_command_without_a_recorded_end_runs_again() throws Exception {
        assertThat(trial.run(roll(COMMAND)).failure()).isEmpty();
        killedAfter("act_started");

        resume(roll(COMMAND));

        assertThat(plannedDescriptions())
                .containsExactly(
                        "runs\nruns again: its end was not recorded; if it need not, resume with --done Migrate",
                        "runs",
                        "runs");
    }

    @Test
    void a_command_whose_secret_result_nothing_needs_is_not_repeated() throws Exception {
        String playbook = play("  secrets: [ran]\n", COMMAND, "keep: {key: conf, value: new}");
        assertThat(trial.run(playbook).failure()).isEmpty();

        resume(playbook);

        assertThat(times("h1 put ran=done")).isEqualTo(1);
    }

    @Test
    void a_loop_item_is_recognized_after_another_was_put_before_it() throws Exception {
        String playbook = roll("action: {key: '{{item}}'}, loop: [one, two]");
        assertThat(trial.run(playbook).failure()).isEmpty();

        resume(playbook.replace("[one", "[zero, one"));

        assertThat(trial.hosts.done())
                .filteredOn(line -> line.startsWith("h1"))
                .containsExactly("h1 put one=done", "h1 put two=done", "h1 put zero=done");
    }

    @Test
    void a_task_that_had_nothing_to_do_is_not_made_to_look_undone_by_a_later_one() throws Exception {
        String playbook = roll(MAINTENANCE_OFF, COMMAND, MAINTENANCE_ON);
        trial.putEverywhere("maintenance", "disabled");
        assertThat(trial.run(playbook).failure()).isEmpty();

        resume(playbook);

        assertThat(times("h1 put maintenance=disabled")).isZero();
    }

    @Test
    void a_failure_after_a_kill_rolls_back_what_the_killed_run_did() throws Exception {
        String config = "keep: {key: conf, value: new}";
        String failing = "keep: {key: check, value: ok, mode: fails}";
        trial.rollsBack = false;
        assertThat(trial.run(roll(config, failing)).failure()).isPresent();
        killedAfter("task_ended");
        trial.hosts.of("h1").remove("check");
        trial.rollsBack = true;

        resume(roll(config, failing));

        assertThat(trial.hosts.of("h1")).isEmpty();
        assertThat(trial.all(Event.RunEnded.class)
                        .getLast()
                        .failure()
                        .orElseThrow()
                        .kind())
                .isEqualTo(Failure.Kind.PUT_BACK);
    }

    @Test
    void what_an_older_version_created_before_a_command_is_not_removed() throws Exception {
        Act created = Act.quiet(Act.Kind.CREATE, "/backup", "new");
        Entry copy = new Entry(
                        0,
                        new Place(0, 0, 0, "h1", "copy"),
                        Invocation.unidentified(Optional.empty(), "h1", RunAs.LOGIN),
                        0,
                        new Entry.Intent(List.of(created), new Undo.Steps(List.of()), false, Optional.empty()),
                        Entry.Progress.NONE)
                .withStarted(1, List.of());
        Entry command = new Entry(
                1,
                copy.place(),
                copy.invocation(),
                0,
                new Entry.Intent(List.of(), new Undo.Impossible(""), true, Optional.empty()),
                Entry.Progress.NONE);

        assertThat(RollbackScope.of(List.of(copy), true).reverted()).containsExactly(copy);
        assertThat(RollbackScope.of(List.of(copy, command), true).kept()).containsExactly(copy);
    }
}
