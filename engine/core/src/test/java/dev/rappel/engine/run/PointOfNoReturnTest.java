package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rollback stops where an irreversible act relies on a service that was serving with the play's changes. */
final class PointOfNoReturnTest {
    private static final String BINARY = "keep: {key: binary, value: new}";
    private static final String RESTART = "keep: {key: pid, value: new, mode: restarts}";
    private static final String CHECK = "keep: {key: pid}, register: seen, until: seen.text == 'new', retries: 1";
    private static final String MIGRATE = "name: Migrate, action: {key: schema}";
    private static final String FAIL = "keep: {key: last, value: x, mode: fails_forever}";

    private final Trial trial;

    PointOfNoReturnTest(@TempDir Path directory) {
        this.trial = new Trial(directory);
        trial.modules = ActionModule.WITH_KEEP;
    }

    private Event.RunEnded run(String... tasks) throws Exception {
        return trial.run(PlayYaml.roll(tasks).replace("hosts: all", "hosts: h1"));
    }

    private List<String> marked() {
        return trial.plans.getLast().plays().getFirst().tasks().stream()
                .filter(task -> task.iterations("h1").stream()
                        .flatMap(outcome -> outcome.changingActs().stream())
                        .anyMatch(act -> act.description().contains("point of no return")))
                .map(TaskPlan::title)
                .toList();
    }

    @Test
    void the_changes_before_it_stay_and_undo_is_offered() throws Exception {
        Event.RunEnded end = run(BINARY, RESTART, CHECK, MIGRATE, FAIL);

        assertThat(marked()).containsExactly("Migrate");
        assertThat(trial.hosts.of("h1")).containsKeys("binary", "pid");
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.STUCK);
        assertThat(end.failure().orElseThrow().why()).contains("point of no return", "Migrate");
        assertThat(end.next()).extracting(NextCommand::purpose).contains(NextCommand.Purpose.UNDO);
    }

    @Test
    void a_guard_that_sees_the_member_back_counts_as_a_check() throws Exception {
        trial.modules = trial.modules.guardedBy(List.of(new MemoryGuard(trial.hosts)));
        trial.putEverywhere("member", "a");

        run(BINARY, RESTART, MIGRATE, FAIL);

        assertThat(marked()).containsExactly("Migrate");
        assertThat(trial.hosts.of("h1")).containsKeys("binary", "pid");
    }

    @Test
    void a_service_that_was_never_seen_to_serve_is_rolled_back() throws Exception {
        Event.RunEnded end = run(BINARY, RESTART, MIGRATE, FAIL);

        assertThat(marked()).isEmpty();
        assertThat(trial.hosts.of("h1")).doesNotContainKeys("binary", "pid");
        assertThat(end.next()).extracting(NextCommand::purpose).doesNotContain(NextCommand.Purpose.UNDO);
    }

    @Test
    void an_irreversible_act_that_fails_does_not_pass_it() throws Exception {
        Event.RunEnded end = run(BINARY, RESTART, CHECK, FAIL);

        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.PUT_BACK);
        assertThat(trial.hosts.of("h1")).doesNotContainKeys("binary", "pid");
    }

    @Test
    void an_edit_that_nothing_has_loaded_is_restored_behind_it() throws Exception {
        run(BINARY, RESTART, CHECK, "keep: {key: conf, value: bad}", MIGRATE, FAIL);

        assertThat(trial.hosts.of("h1")).containsKeys("binary", "pid").doesNotContainKey("conf");
    }

    @Test
    void an_edit_that_a_restart_after_it_has_loaded_stays() throws Exception {
        run(BINARY, RESTART, CHECK, "keep: {key: conf, value: new}", MIGRATE, RESTART.replace("new", "newer"), FAIL);

        assertThat(trial.hosts.of("h1")).containsKeys("binary", "conf").containsEntry("pid", "newer");
    }
}
