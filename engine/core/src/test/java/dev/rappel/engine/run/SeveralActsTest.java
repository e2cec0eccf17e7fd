package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.OnlyModule;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first act of a change starts or stops a member, and the second restarts a unit. */
final class SeveralActsTest {
    private final Trial trial;

    /** @param db {@code up} or {@code down} */
    record Arguments(String db, String restart) {}

    private static final class TwoActsModule implements Module<Arguments, Boolean> {
        @Override
        public ModuleSpec<Arguments> spec() {
            return ModuleSpec.of("two", Arguments.class, "Performs two acts.", "");
        }

        @Override
        public ObservationMethod<Boolean> observe(ModuleCall<Arguments> call) {
            return new ObservationMethod.Known<>(call.done().isPresent());
        }

        @Override
        public Change<Boolean> diff(Boolean done, ModuleCall<Arguments> call) {
            Act first = put("db", call.args().db());
            List<Act> acts = List.of(
                    call.args().db().equals("up") ? first : disrupting(first, "db", Disruption.Extent.LASTING),
                    disrupting(put("pid", "new"), call.args().restart(), Disruption.Extent.TEMPORARY));
            return done ? new Change.None<>() : new Change.Some<>(acts, true, Set.of());
        }

        private static Act put(String key, String value) {
            Script script = Script.of("put", Duration.ofSeconds(5), new Value.Text(key), new Value.Text(value));
            return Act.quiet(Act.Kind.CHANGE, key, value, new Step.Run(script));
        }

        private static Act disrupting(Act act, String unit, Disruption.Extent extent) {
            return act.withAddedEffects(List.of(new Disruption(new Disruption.Unit(unit), extent)));
        }

        @Override
        public Undo undo(Boolean before, ModuleCall<Arguments> call, Change.Some<Boolean> change) {
            return new Undo.Impossible("a test");
        }

        @Override
        public Value.MapValue result(Boolean state, ModuleCall<Arguments> call) {
            return ModuleCall.nothing();
        }
    }

    SeveralActsTest(@TempDir Path directory) {
        trial = new Trial(directory);
        trial.modules = OnlyModule.of(new TwoActsModule()).guardedBy(List.of(new MemoryGuard(trial.hosts)));
        trial.putEverywhere("member", "a");
    }

    @Test
    void a_member_that_has_come_back_since_the_first_act_is_guarded() throws Exception {
        trial.hosts.of("h1").put("db", "down");
        trial.hosts.of("h2").put("db", "down");

        Failure failure = trial.run("- {hosts: h1, tasks: [{two: {db: up, restart: db}}]}")
                .failure()
                .orElseThrow();

        assertThat(failure.getMessage()).contains("no quorum would remain");
        assertThat(trial.hosts.of("h1")).doesNotContainKey("pid");
    }

    @Test
    void a_member_still_counts_as_down_after_the_host_has_refused_a_later_act() throws Exception {
        trial.hosts.of("h1").put("twin", "b");
        trial.hosts.asleep.addAll(List.of(0, 10));

        var _ = trial.run("- {hosts: h1, tasks: [{two: {db: down, restart: twin}}]}");

        assertThat(trial.all(Event.ActRefused.class)).hasSize(1);
        assertThat(RecordedRun.read(trial.journal)
                        .orElseThrow()
                        .ledger(trial.secrets)
                        .entries())
                .singleElement()
                .matches(Entry::leavesMemberDown);
    }
}
