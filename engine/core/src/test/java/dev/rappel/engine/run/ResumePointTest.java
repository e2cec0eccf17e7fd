package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.OnlyModule;
import dev.rappel.engine.module.ResumePoint;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.value.Value;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run is killed during a reboot. */
final class ResumePointTest {
    private static final String PLAYBOOK =
            "- {hosts: h1, tasks: [{keep: {key: conf, value: new, mode: carries}}, {boot: {kernel: new}}]}";

    private final Trial trial;
    private final List<String> performed = new ArrayList<>();
    private int boot;

    record Arguments(String kernel) {}

    private final class BootModule implements Module<Arguments, Integer> {
        @Override
        public ModuleSpec<Arguments> spec() {
            return ModuleSpec.of("boot", Arguments.class, "Reboots.", "");
        }

        @Override
        public ObservationMethod<Integer> observe(ModuleCall<Arguments> call) {
            return new ObservationMethod.Direct<>(_ -> boot);
        }

        @Override
        public Change<Integer> diff(Integer now, ModuleCall<Arguments> call) {
            Disruption disruption = new Disruption(new Disruption.WholeHost(), Disruption.Extent.TEMPORARY);
            Act act = call.resumedText("boot")
                            .filter(id -> !id.equals(now.toString()))
                            .isPresent()
                    ? Act.quiet(Act.Kind.CHANGE, "host", "check")
                    : Act.quiet(Act.Kind.INTERRUPT, "host", "reboot").withAddedEffects(List.of(disruption));
            return call.done().isPresent() ? new Change.None<>() : new Change.Some<>(List.of(act), now, Set.of());
        }

        @Override
        public ObservationMethod<Optional<ResumePoint>> resumePoint(ModuleCall<Arguments> call, Act act) {
            ResumePoint point = new ResumePoint(Map.of("boot", Integer.toString(boot)), Duration.ofMinutes(1));
            return new ObservationMethod.Known<>(Optional.of(point).filter(_ -> act.reboots()));
        }

        @Override
        public Value.MapValue act(HostAccess host, ModuleCall<Arguments> call, Act act) {
            performed.add(act.description());
            boot += act.reboots() ? 1 : 0;
            return ModuleCall.nothing();
        }

        @Override
        public Undo undo(Integer before, ModuleCall<Arguments> call, Change.Some<Integer> change) {
            return new Undo.Steps(List.of());
        }

        @Override
        public Value.MapValue result(Integer state, ModuleCall<Arguments> call) {
            return ModuleCall.nothing();
        }
    }

    ResumePointTest(@TempDir Path directory) throws Exception {
        trial = new Trial(directory);
        trial.modules = Modules.from(List.of(new OnlyModule(new KeepModule()), new OnlyModule(new BootModule())));
        assertThat(trial.run(PLAYBOOK).failure()).isEmpty();
        killDuringLastAct();
    }

    private void killDuringLastAct() throws Exception {
        List<String> lines = new ArrayList<>(Files.readAllLines(trial.journal));
        while (!lines.getLast().contains("\"act_started\"")) {
            lines.removeLast();
        }
        Files.write(trial.journal, lines);
    }

    private void resume(String playbook) throws Exception {
        trial.resumed = RecordedRun.read(trial.journal).orElseThrow().ledger(trial.secrets);
        Files.delete(trial.journal);
        assertThat(trial.run(playbook).failure()).isEmpty();
    }

    @Test
    void a_reboot_that_has_happened_is_only_checked_however_often_the_run_is_killed() throws Exception {
        resume(PLAYBOOK);
        killDuringLastAct();
        resume(PLAYBOOK);
        resume(PLAYBOOK);

        assertThat(performed).containsExactly("reboot", "check", "check");
    }

    @Test
    void a_reboot_that_has_not_happened_is_repeated() throws Exception {
        boot = 0;

        resume(PLAYBOOK);

        assertThat(performed).containsExactly("reboot", "reboot");
    }

    @Test
    void a_reboot_is_repeated_after_an_edit_that_it_cannot_have_picked_up() throws Exception {
        trial.hosts.of("h1").remove("conf");

        resume(PLAYBOOK);

        assertThat(performed).containsExactly("reboot", "reboot");
    }

    @Test
    void a_reboot_with_other_arguments_is_repeated() throws Exception {
        resume(PLAYBOOK.replace("kernel: new", "kernel: newer"));

        assertThat(performed).containsExactly("reboot", "reboot");
    }
}
