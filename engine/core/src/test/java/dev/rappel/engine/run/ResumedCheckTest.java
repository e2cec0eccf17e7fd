package dev.rappel.engine.run;

import static dev.rappel.engine.run.PlayYaml.roll;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.OnlyModule;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.value.Value;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Resumes a roll that ends with a check of each host, whose result a later play may invalidate. */
final class ResumedCheckTest {
    /** Counts its observations of h1. */
    private record CheckModule(AtomicInteger observations) implements Module<CheckModule.Arguments, Boolean> {
        record Arguments() {}

        @Override
        public ModuleSpec<Arguments> spec() {
            return ModuleSpec.of("check", Arguments.class, "Checks a host.", "");
        }

        @Override
        public ObservationMethod<Boolean> observe(ModuleCall<Arguments> call) {
            return new ObservationMethod.Direct<>(
                    host -> host.name().equals("h1") && observations.incrementAndGet() > 0);
        }

        @Override
        public boolean isReadOnly() {
            return true;
        }

        @Override
        public Change<Boolean> diff(Boolean state, ModuleCall<Arguments> call) {
            return new Change.None<>();
        }

        @Override
        public Undo undo(Boolean before, ModuleCall<Arguments> call, Change.Some<Boolean> change) {
            return new Undo.Nothing();
        }

        @Override
        public Value.MapValue result(Boolean state, ModuleCall<Arguments> call) {
            return ModuleCall.nothing();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        action: {key: updated} | action: {key: switched}                | act_ended    | false
        action: {key: updated} | action: {key: switched, kind: restart} | act_ended    | false
        action: {key: updated} | action: {key: switched}                | task_started | true
        action: {key: updated} | keep: {key: file, value: new}          | act_ended    | true
        keep: {key: file}      | action: {key: switched}                | act_ended    | true
        """)
    void the_check_runs_again_unless_a_later_play_had_side_effects(
            String update, String later, String killedAfter, boolean repeated, @TempDir Path directory)
            throws Exception {
        AtomicInteger observations = new AtomicInteger();
        Trial trial = new Trial(directory);
        trial.modules = Modules.from(List.of(
                new OnlyModule(new KeepModule()),
                new OnlyModule(new ActionModule()),
                new OnlyModule(new CheckModule(observations))));
        String playbook = roll(update, "check: {}") + "- {hosts: h3, tasks: [{name: Later, " + later + "}]}\n";
        assertThat(trial.run(playbook).failure()).isEmpty();
        List<String> lines = Files.readAllLines(trial.journal);
        long kept = lines.stream()
                .takeWhile(line -> !(line.contains("\"" + killedAfter + "\"") && line.contains("Later")))
                .count();
        Files.write(trial.journal, lines.subList(0, (int) kept + 1));
        trial.resumed = RecordedRun.read(trial.journal).orElseThrow().ledger(trial.secrets);
        Files.delete(trial.journal);
        observations.set(0);

        Event.RunEnded resumed = trial.run(playbook);

        assertThat(resumed.failure()).isEmpty();
        assertThat(observations.get() > 0).isEqualTo(repeated);
    }
}
