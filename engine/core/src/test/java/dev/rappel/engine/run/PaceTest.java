package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.run.control.Pace;
import dev.rappel.engine.text.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code --confirm}, {@code --soak} and {@code --stop-after}. The simulator adds kills and faults. */
final class PaceTest {
    private static final String RESTART = "keep: {key: pid, value: new, mode: restarts}";
    private static final String EDIT = "keep: {key: conf, value: new, mode: shown}";
    private static final Pace CONFIRM = new Pace(true, Optional.empty(), OptionalInt.empty(), false);

    private final Trial trial;

    PaceTest(@TempDir Path directory) {
        trial = new Trial(directory);
        trial.modules = KeepModule.ALL.guardedBy(List.of(new MemoryGuard(trial.hosts)));
        trial.putEverywhere("member", "a");
        trial.hosts.of("h1").put("leader", "yes");
    }

    private static Pace stopAfter(int members) {
        return new Pace(false, Optional.empty(), OptionalInt.of(members), false);
    }

    private List<String> restarted() {
        return trial.hosts.done().stream()
                .filter(line -> line.endsWith(" put pid=new"))
                .map(line -> line.substring(0, 2))
                .toList();
    }

    private Event.RunEnded resume(String playbook, Pace pace) throws Exception {
        trial.resumed = RecordedRun.read(trial.journal).orElseThrow().ledger(trial.secrets);
        Files.delete(trial.journal);
        trial.pace = pace;
        return trial.run(playbook);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "  serial: 1\n", "  serial: 2\n", "  serial: 100%\n"})
    void each_run_changes_one_member_and_the_new_leader_goes_last(String strategy) throws Exception {
        String playbook = PlayYaml.play(strategy, RESTART);
        trial.pace = stopAfter(1);

        Event.RunEnded paused = trial.run(playbook);

        assertThat(paused.failure().map(Failure::kind)).contains(Failure.Kind.PAUSED);
        assertThat(paused.next())
                .extracting(NextCommand::purpose)
                .contains(NextCommand.Purpose.RESUME, NextCommand.Purpose.UNDO);
        assertThat(restarted()).containsExactly("h2");

        trial.hosts.of("h1").remove("leader");
        trial.hosts.of("h3").put("leader", "yes");
        assertThat(resume(playbook, stopAfter(1)).failure().map(Failure::kind)).contains(Failure.Kind.PAUSED);
        assertThat(resume(playbook, Pace.NONE).failure()).isEmpty();
        assertThat(restarted()).containsExactly("h2", "h1", "h3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "  serial: 1\n"})
    void a_resume_keeps_the_soak_after_a_pause_for_the_remaining_members(String strategy) throws Exception {
        String playbook = PlayYaml.play(strategy, "keep: {key: unit, value: new, mode: restarts_watched}");
        trial.putEverywhere("pid", "7");
        trial.pace = new Pace(false, Optional.of(Duration.ofSeconds(5)), OptionalInt.of(1), false);
        assertThat(trial.kindOf(playbook)).isEqualTo(Failure.Kind.PAUSED);
        trial.pauses.clear();

        Pace kept = Pace.NONE.orContinuing(RecordedRun.read(trial.journal), trial.plans.getFirst());

        assertThat(kept.options()).containsExactly("--soak 5s");
        assertThat(resume(playbook, kept).failure()).isEmpty();
        assertThat(trial.pauses).containsExactly(Duration.ofSeconds(5), Duration.ofSeconds(5));
    }

    @Test
    void parallel_partitions_share_the_count() throws Exception {
        trial.pace = stopAfter(1);

        assertThat(trial.kindOf(PlayYaml.play("  strategy: {serial: 1, partition: cluster, parallel: 2}\n", RESTART)))
                .isEqualTo(Failure.Kind.PAUSED);
        assertThat(restarted()).hasSize(1);
    }

    @Test
    void a_pause_at_the_end_of_a_play_precedes_the_next_play() throws Exception {
        trial.pace = stopAfter(3);
        String between = PlayYaml.play("", "keep: {key: between, value: x}");

        assertThat(trial.kindOf(PlayYaml.roll(RESTART) + between + PlayYaml.roll(EDIT)))
                .isEqualTo(Failure.Kind.PAUSED);
        assertThat(restarted()).hasSize(3);
        assertThat(trial.hosts.of("h1")).doesNotContainKey("between");
    }

    @Test
    void a_resumed_run_neither_asks_about_nor_soaks_a_finished_member() throws Exception {
        String playbook = PlayYaml.play("  strategy: {serial: 1, confirm: true, soak: 5s}\n", RESTART);
        trial.answer = Optional.of("y");
        trial.pace = stopAfter(2);
        assertThat(trial.kindOf(playbook)).isEqualTo(Failure.Kind.PAUSED);
        trial.questions.clear();
        trial.pauses.clear();

        assertThat(resume(playbook, Pace.NONE).failure()).isEmpty();

        assertThat(trial.questions).allMatch(question -> question.contains("h1"));
        assertThat(trial.pauses).containsExactly(Duration.ofSeconds(5));
    }

    @ParameterizedTest
    @CsvSource({"'', INTERRUPTED", "'  serial: 1\n', PAUSED"})
    void declining_ends_the_run_after_showing_the_cluster(String strategy, Failure.Kind end) throws Exception {
        trial.pace = CONFIRM;
        trial.answer = Optional.of("n");

        assertThat(trial.kindOf(PlayYaml.play(strategy, RESTART))).isEqualTo(end);

        assertThat(trial.questions).containsExactly("Continue with h3? [y/N]");
        assertThat(restarted()).containsExactly("h2");
        assertThat(trial.all(Event.Message.class))
                .extracting(message -> message.place().host() + ": " + message.text())
                .containsExactly("h1: db serves, leader", "h2: db serves", "h3: db serves");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "  strategy: {serial: 1, soak: 9s}\n", "  serial: 2\n"})
    void the_soak_follows_each_member_once(String strategy) throws Exception {
        trial.pace = new Pace(false, Optional.of(Duration.ofSeconds(4)), OptionalInt.empty(), false);

        assertThat(trial.run(PlayYaml.play(strategy, RESTART)).failure()).isEmpty();

        assertThat(trial.all(Event.SoakStarted.class))
                .extracting(Event.SoakStarted::time)
                .hasSize(3)
                .containsOnly(Duration.ofSeconds(4));
    }

    private void assertRefused(Pace pace, String playbook, String text) throws Exception {
        trial.pace = pace;
        Failure refusal = trial.run(playbook).failure().orElseThrow();
        Files.delete(trial.journal);

        assertThat(refusal.kind()).isEqualTo(Failure.Kind.REFUSED);
        assertThat(refusal.getMessage()).contains(text);
        assertThat(trial.hosts.done()).isEmpty();
    }

    @Test
    void an_option_without_an_effect_is_refused() throws Exception {
        assertRefused(CONFIRM, PlayYaml.roll(RESTART), "needs a terminal");
        trial.answer = Optional.of("y");
        assertRefused(stopAfter(1), PlayYaml.play("", EDIT), "no play changes its hosts one after the other");
        assertRefused(stopAfter(3), PlayYaml.roll(RESTART), "only 3 members left");
        assertRefused(CONFIRM, PlayYaml.play("  serial: 3\n", EDIT), "changed in one step");
    }

    @Test
    void a_pause_that_would_leave_unloaded_edits_is_refused() throws Exception {
        assertRefused(stopAfter(1), PlayYaml.play("", EDIT, RESTART), "has not loaded");
        assertRefused(stopAfter(1), PlayYaml.play("", EDIT) + PlayYaml.roll(RESTART), "has not loaded");
        assertRefused(stopAfter(1), PlayYaml.roll(EDIT) + PlayYaml.roll(RESTART), "has not loaded");

        assertThat(trial.kindOf(PlayYaml.roll(EDIT, RESTART))).isEqualTo(Failure.Kind.PAUSED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_canary_that_fails_its_soak_stays_the_only_changed_member_after_a_resume(boolean rollsBack) throws Exception {
        String playbook = PlayYaml.play("", RESTART, "keep: {key: second, value: new, mode: restarts}");
        trial.rollsBack = rollsBack;
        trial.pace = new Pace(false, Optional.of(Duration.ofSeconds(4)), OptionalInt.of(1), false);
        trial.onPause = () -> trial.hosts.isGone("h2");
        assertThat(trial.kindOf(playbook)).isEqualTo(Failure.Kind.UNREACHABLE);
        trial.onPause = () -> {};
        trial.hosts.isBack("h2");
        Optional<RecordedRun> failed = RecordedRun.read(trial.journal);
        trial.afterPlan = () -> trial.pace = Pace.NONE.orContinuing(failed, trial.plans.getLast());

        assertThat(resume(playbook, Pace.NONE).failure().map(Failure::kind)).contains(Failure.Kind.PAUSED);

        assertThat(restarted()).containsOnly("h2");
    }

    @ParameterizedTest
    @CsvSource({"'', true", "'', false", "'  serial: 1\n', true", "'  serial: 1\n', false"})
    void a_failed_soak_is_repeated_before_the_next_member(String strategy, boolean rollsBack) throws Exception {
        String playbook = PlayYaml.play(strategy, RESTART);
        trial.rollsBack = rollsBack;
        trial.pace = new Pace(false, Optional.of(Duration.ofSeconds(4)), OptionalInt.empty(), false);
        trial.onPause = () -> trial.hosts.isGone("h2");
        assertThat(trial.kindOf(playbook)).isEqualTo(Failure.Kind.UNREACHABLE);
        trial.hosts.isBack("h2");

        assertThat(watchedInResumedRun(playbook)).containsExactly("h2", "h3", "h1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "  serial: 1\n"})
    void a_canary_that_has_crashed_is_watched_again(String strategy) throws Exception {
        String playbook = PlayYaml.play(strategy, "keep: {key: pid, value: new, mode: restarts_watched}");
        trial.rollsBack = false;
        trial.pace = new Pace(false, Optional.of(Duration.ofSeconds(4)), OptionalInt.empty(), false);
        trial.onPause = () -> trial.hosts.of("h2").put("pid", "other");
        assertThat(trial.kindOf(playbook)).isEqualTo(Failure.Kind.STUCK);
        trial.hosts.of("h2").put("pid", "new");

        assertThat(watchedInResumedRun(playbook)).containsExactly("h2", "h3", "h1");
    }

    /** Returns the member that was restarted last, at each soak. */
    private List<String> watchedInResumedRun(String playbook) throws Exception {
        List<String> watched = new ArrayList<>();
        trial.onPause = () -> watched.add(restarted().getLast());
        Optional<RecordedRun> failed = RecordedRun.read(trial.journal);
        trial.afterPlan = () -> trial.pace = Pace.NONE.orContinuing(failed, trial.plans.getLast());
        assertThat(resume(playbook, Pace.NONE).failure()).isEmpty();
        return watched;
    }

    @Test
    void a_further_option_keeps_the_pace_of_a_failed_run_and_a_zero_soak_drops_it() throws Exception {
        Optional<Duration> minute = Optional.of(Duration.ofMinutes(1));
        trial.pace = new Pace(false, minute, OptionalInt.empty(), false);
        trial.run(PlayYaml.roll(RESTART, "keep: {key: last, value: x, mode: fails}"));
        Optional<RecordedRun> failed = RecordedRun.read(trial.journal);
        Plan plan = failed.orElseThrow().plan();

        assertThat(CONFIRM.orContinuing(failed, plan).options()).containsExactly("--confirm", "--soak 1m");
        assertThat(new Pace(false, Optional.of(Duration.ZERO), OptionalInt.empty(), false)
                        .orContinuing(failed, plan)
                        .slowsDown())
                .isFalse();
    }
}
