package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.ledger.UndoOptions;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.plan.Acceptances;
import dev.rappel.engine.plan.resume.ResumeHazards;
import dev.rappel.engine.run.control.Pace;
import dev.rappel.engine.text.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A crash during a pause. The service is a process without a unit, as that of a static pod is. */
final class CrashedCanaryTest {
    private static final String ROLL = PlayYaml.roll("keep: {key: unit, value: new, mode: runs}");
    private static final Acceptances ACCEPTED = Acceptances.of(List.of(ResumeHazards.CRASHED_CANARY.name()));
    private static final Pace ONE = new Pace(false, Optional.empty(), OptionalInt.of(1), false);

    private final Trial trial;

    CrashedCanaryTest(@TempDir Path directory) throws Exception {
        trial = new Trial(directory);
        trial.putEverywhere("pid", "7");
        trial.pace = ONE;
        assertThat(trial.kindOf(ROLL)).isEqualTo(Failure.Kind.PAUSED);
        prepareResume();
    }

    private void prepareResume() throws Exception {
        RecordedRun paused = RecordedRun.read(trial.journal).orElseThrow();
        trial.resumed = paused.ledger(trial.secrets);
        trial.accepted = paused.acceptances();
        trial.pace = Pace.NONE;
        Files.delete(trial.journal);
    }

    @Test
    void a_canary_that_still_runs_stops_nothing() throws Exception {
        assertThat(trial.run(ROLL).failure()).isEmpty();
    }

    @Test
    void a_crash_stops_the_roll() throws Exception {
        trial.hosts.of("h1").put("pid", "8");

        assertThat(trial.kindOf(ROLL)).isEqualTo(Failure.Kind.REFUSED);

        assertThat(trial.plans.getLast().openHazards()).extracting(Hazard::name).containsExactly("crashed-canary");
        assertThat(trial.hosts.done()).containsExactly("h1 put unit=new");
    }

    @Test
    void leaving_the_canary_out_does_not_hide_its_crash() throws Exception {
        trial.hosts.of("h1").put("pid", "8");
        trial.resumed = trial.resumed.leavingOut(List.of("h1"));

        assertThat(trial.kindOf(ROLL.replace("hosts: all", "hosts: all:!h1"))).isEqualTo(Failure.Kind.REFUSED);

        assertThat(trial.plans.getLast().openHazards()).extracting(Hazard::name).containsExactly("crashed-canary");
    }

    @ParameterizedTest
    @CsvSource({"8, false", "9, true"})
    void only_a_further_crash_is_asked_about_again(String process, boolean blocked) throws Exception {
        trial.hosts.of("h1").put("pid", "8");
        trial.accepted = ACCEPTED;
        trial.pace = ONE;
        assertThat(trial.kindOf(ROLL)).isEqualTo(Failure.Kind.PAUSED);
        prepareResume();
        trial.hosts.of("h1").put("pid", process);

        assertThat(trial.run(ROLL).failure().isPresent()).isEqualTo(blocked);
    }

    @Test
    void an_undo_is_not_stopped() throws Exception {
        trial.hosts.of("h1").put("pid", "8");
        trial.resumed = trial.resumed.undoing(List.of("h1"), UndoOptions.NONE);

        assertThat(trial.run(ROLL).failure()).isEmpty();
    }
}
