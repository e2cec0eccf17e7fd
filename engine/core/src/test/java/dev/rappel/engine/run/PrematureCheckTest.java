package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.AwaitsHosts;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.OnlyModule;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.Acceptances;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A check in a roll that awaits other hosts. */
final class PrematureCheckTest {
    private static final String RESTART = "keep: {key: pid, value: new, mode: restarts}";
    private static final String CHECK = "verify: {awaits: h3}";

    private final Trial trial;

    PrematureCheckTest(@TempDir Path directory) {
        trial = new Trial(directory);
        trial.modules = Modules.from(List.of(new OnlyModule(new KeepModule()), new OnlyModule(new VerifyModule())));
    }

    @Test
    void a_check_that_awaits_a_later_batch_is_a_hazard() throws Exception {
        assertThat(trial.kindOf(PlayYaml.roll(RESTART, CHECK))).isEqualTo(Failure.Kind.REFUSED);

        assertThat(trial.plans.getFirst().openHazards())
                .extracting(Hazard::name)
                .containsOnly("premature-check");
        assertThat(trial.hosts.done()).isEmpty();
    }

    @Test
    void it_can_be_accepted() throws Exception {
        trial.accepted = Acceptances.of(List.of("premature-check"));

        assertThat(trial.run(PlayYaml.roll(RESTART, CHECK)).failure()).isEmpty();

        assertThat(trial.plans.getFirst().hazards()).isNotEmpty();
        assertThat(trial.hosts.done()).hasSize(3);
    }

    @ParameterizedTest
    @MethodSource
    void a_check_that_can_pass_or_may_fail_is_none(String playbook) throws Exception {
        assertThat(trial.run(playbook).failure()).isEmpty();

        assertThat(trial.plans.getFirst().hazards()).isEmpty();
    }

    static List<String> a_check_that_can_pass_or_may_fail_is_none() {
        return List.of(
                PlayYaml.roll(RESTART, "verify: {awaits: h1}"),
                PlayYaml.roll(RESTART, "block: [{" + CHECK + "}], rescue: [{keep: {key: pid}}]"),
                PlayYaml.roll(RESTART) + PlayYaml.roll(CHECK));
    }

    /** Plans a check that awaits a host. The check itself always passes. */
    static final class VerifyModule implements Module<VerifyModule.Arguments, Boolean> {
        record Arguments(String awaits) {}

        @Override
        public ModuleSpec<Arguments> spec() {
            return ModuleSpec.of("verify", Arguments.class, "Checks the cluster.", "");
        }

        @Override
        public ObservationMethod<Boolean> observe(ModuleCall<Arguments> call) {
            return new ObservationMethod.Direct<>(_ -> call.done().isPresent());
        }

        @Override
        public Change<Boolean> diff(Boolean checked, ModuleCall<Arguments> call) {
            if (checked) {
                return new Change.None<>();
            }
            Act check = Act.quiet(Act.Kind.CHECK, "cluster", "")
                    .withEffects(List.of(new AwaitsHosts(List.of(call.args().awaits()))));
            return new Change.Some<>(List.of(check), true, Set.of());
        }

        @Override
        public Value.MapValue act(HostAccess host, ModuleCall<Arguments> call, Act act) {
            return ModuleCall.nothing();
        }

        @Override
        public Undo undo(Boolean before, ModuleCall<Arguments> call, Change.Some<Boolean> change) {
            return new Undo.Nothing();
        }

        @Override
        public Value.MapValue result(Boolean checked, ModuleCall<Arguments> call) {
            return ModuleCall.nothing();
        }
    }
}
