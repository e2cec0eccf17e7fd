package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.plan.Acceptances;
import dev.rappel.engine.text.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When the engine asks the guards about a start, and what it does with their answer. */
final class StartReviewTest {
    private static final String RESTART = "  - keep: {key: pid, value: new, mode: restarts}\n";
    private static final String STOP = "  - keep: {key: db, value: down, mode: stops}\n";
    private static final String START = "  - keep: {key: db, value: up, mode: starts}\n";
    private static final String COMMAND = "  - keep: {key: backup, value: x, mode: anything}\n";
    private static final String EDIT = "  - keep: {key: conf, value: new}\n";
    private static final String FIX = "  - keep: {key: fault, value: fixed}\n";
    private static final String FAIL = "  - keep: {key: last, value: x, mode: fails}\n";
    private static final String PLAY = "- hosts: h2\n  tasks:\n";

    private final Trial trial;

    StartReviewTest(@TempDir Path directory) {
        trial = new Trial(directory);
        trial.modules = KeepModule.ALL.guardedBy(List.of(new MemoryGuard(trial.hosts)));
        trial.putEverywhere("member", "a");
    }

    private void damage() {
        trial.hosts.of("h2").put("fault", "yes");
    }

    private Failure failureOf(String tasks) throws Exception {
        return trial.run(PLAY + tasks).failure().orElseThrow();
    }

    @Test
    void a_hazard_that_the_guard_refuses_by_itself_can_be_accepted() throws Exception {
        trial.hosts.of("h2").put("fault", "acceptable");
        var _ = failureOf(RESTART);
        assertThat(trial.plans.getLast().notices().hazards()).hasSize(1);
        assertThat(trial.hosts.done()).isEmpty();

        trial.accepted = Acceptances.of(List.of(MemoryGuard.RISK.name()));
        Files.deleteIfExists(trial.journal);

        assertThat(trial.run(PLAY + RESTART).failure()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {RESTART, STOP + EDIT + START, RESTART + "  allow_outage: true\n"})
    void a_fault_blocks_the_plan(String tasks) throws Exception {
        damage();
        var _ = failureOf(tasks);

        assertThat(trial.plans.getFirst().blocked()).isTrue();
        assertThat(trial.hosts.done()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {RESTART, STOP + START, STOP + PLAY + START, STOP + START + "  allow_outage: true\n"})
    void a_fault_after_the_plan_leaves_the_member_running_and_reverts_the_edit(String tasks) throws Exception {
        trial.afterPlan = this::damage;

        assertThat(failureOf(EDIT + tasks).why()).contains("it would not start");
        assertThat(trial.hosts.done()).contains("h2 put conf=new").noneMatch(step -> step.matches(".*(pid|db).*"));
        assertThat(trial.hosts.of("h2")).doesNotContainKey("conf");
    }

    @Test
    void a_task_between_the_stop_and_the_start_may_fix_it() throws Exception {
        damage();

        assertThat(trial.run(PLAY + STOP + FIX + START).failure()).isEmpty();
        assertThat(trial.plans.getFirst().plays().getFirst().warnings()).contains("h2: it may not start");
        assertThat(trial.plans.getFirst().outcomes().flatMap(outcome -> outcome.changingActs().stream()))
                .filteredOn(act -> act.description().endsWith("a note"))
                .singleElement()
                .matches(Act::startsService);
    }

    @Test
    void a_stop_that_no_start_follows_is_allowed() throws Exception {
        damage();

        assertThat(trial.run(PLAY + STOP).failure()).isEmpty();
    }

    @Test
    void neither_the_start_nor_the_rollback_starts_a_member_that_a_command_has_not_fixed() throws Exception {
        damage();

        assertThat(failureOf(STOP + COMMAND + START).kind()).isEqualTo(Failure.Kind.STUCK);
        assertThat(trial.hosts.of("h2")).containsEntry("db", "down");
    }

    @Test
    void a_rollback_that_would_not_start_restores_nothing() throws Exception {
        trial.hosts.onPut = (_, _) -> {
            if (trial.hosts.of("h2").containsKey("pid")) {
                damage();
            }
        };

        assertThat(failureOf(EDIT + RESTART + "  - keep: {key: other, value: x}\n" + FAIL)
                        .kind())
                .isEqualTo(Failure.Kind.STUCK);
        assertThat(trial.hosts.of("h2")).containsEntry("conf", "new");
    }
}
