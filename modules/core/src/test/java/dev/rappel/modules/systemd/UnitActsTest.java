package dev.rappel.modules.systemd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ServiceInstance;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.UndoInspection;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Arguments;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.file.path.PlannedLink;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The planned acts for a unit, and their effects. */
final class UnitActsTest {
    private final SystemdModule module = new SystemdModule(SystemdSpec.SYSTEMD);

    private static UnitState unit(String active, String file, boolean differs) {
        Map<String, String> properties = Map.of("LoadState", "loaded", "ActiveState", active, "UnitFileState", file);
        return new UnitState("app.service", properties, differs, false, List.of("/opt/app"), Map.of(), false);
    }

    private static ModuleCall<SystemdArguments> call(
            SystemdArguments.State state, Optional<Boolean> enabled, Optional<Boolean> masked) {
        return ModuleCall.of(new SystemdArguments(
                Optional.of("app"), Optional.of(state), enabled, masked, Map.of(), List.of(), true, Optional.empty()));
    }

    private static final ModuleCall<SystemdArguments> RUNS =
            call(SystemdArguments.State.STARTED, Optional.of(true), Optional.of(false));
    private static final ModuleCall<SystemdArguments> RESTS =
            call(SystemdArguments.State.STOPPED, Optional.of(false), Optional.of(true));

    private Change.Some<UnitState> change(UnitState state, ModuleCall<SystemdArguments> call) {
        return (Change.Some<UnitState>) module.diff(state, call);
    }

    private static Stream<String> words(Change.Some<UnitState> change) {
        return change.acts().stream().map(Act::description);
    }

    @Test
    void a_plan_says_it_in_the_words_of_systemctl() {
        assertThat(words(change(unit("inactive", "masked", false), RUNS))).containsExactly("unmask", "enable", "start");
        assertThat(words(change(unit("active", "enabled", true), RUNS))).containsExactly("restart");
        assertThat(words(change(unit("active", "enabled", false), RESTS))).containsExactly("disable", "stop", "mask");
    }

    @Test
    void nothing_is_left_to_do_in_the_state_that_is_promised() {
        UnitState promised = change(unit("inactive", "masked", false), RUNS).promised();
        assertThat(module.diff(promised, RUNS)).isEqualTo(new Change.None<UnitState>());
    }

    @Test
    void the_result_of_a_stop_is_known_in_a_plan() {
        Change.Some<UnitState> stop = change(unit("active", "enabled", false), RESTS);
        assertThat(stop.unknown()).isEmpty();
        assertThat(module.result(stop.promised(), RESTS).fields()).containsEntry("sub_state", new Value.Text("dead"));
    }

    @Test
    void the_way_back_goes_from_the_last_to_the_first() {
        UnitState before = unit("active", "enabled", false);
        Undo.Steps back = (Undo.Steps) module.undo(before, RESTS, change(before, RESTS));
        assertThat(back.steps())
                .filteredOn(step -> !UndoInspection.isInspection(step))
                .extracting(UnitActsTest::lastWord)
                .containsExactly("mask", "disable");
        assertThat(back.then())
                .singleElement()
                .extracting(s -> ((Step.Run) s).script().text())
                .isEqualTo(UnitScripts.RESTORE_RUN_STATE);
    }

    private static String lastWord(Step step) {
        Script script = ((Step.Run) step).script();
        return ((Value.Text) script.parameters().getLast()).text();
    }

    @Test
    void acts_declare_what_they_interrupt_and_start() {
        Disruption.Unit app = new Disruption.Unit("app.service");
        Act restart = change(unit("active", "enabled", true), RUNS).acts().getFirst();
        Act stop = change(unit("active", "disabled", false), RESTS).acts().getFirst();
        Act start = change(unit("inactive", "enabled", false), RUNS).acts().getFirst();

        assertThat(restart.effects(Disruption.class)).containsExactly(new Disruption(app, Disruption.Extent.TEMPORARY));
        assertThat(stop.effects(Disruption.class)).containsExactly(new Disruption(app, Disruption.Extent.LASTING));
        assertThat(start.effects(ServiceStart.class)).containsExactly(new ServiceStart(app));
        assertThat(start.disrupts()).isFalse();
    }

    @Test
    void a_program_is_another_one_once_a_link_on_the_way_to_it_leads_elsewhere() {
        UnitState runs = unit("active", "enabled", false);
        Act link = Act.quiet(Act.Kind.CHANGE, "/opt", "").withEffects(List.of(new PlannedLink("/opt", "/b")));
        Act privileges = Act.quiet(Act.Kind.CHANGE, "/opt", "0755 → 0700");
        assertThat(module.predict(runs, RUNS, List.of(link)).differs()).isTrue();
        assertThat(module.predict(runs, RUNS, List.of(privileges)).differs()).isFalse();
    }

    @Test
    void the_process_that_a_task_keeps_running_is_named_and_may_still_be_starting() {
        UnitState runs = unit("active", "enabled", false).with("MainPID", "812");
        assertThat(module.service(runs.with("InvocationID", "5a").with("NRestarts", "2"), RUNS))
                .contains(new ServiceInstance(Optional.of("app.service"), "5a", OptionalInt.of(2), true, List.of()));
        assertThat(module.service(runs, RESTS)).isEmpty();
        UnitState forked = runs.with("MainPID", "0");
        assertThat(module.service(forked, RUNS).orElseThrow().needsProcess()).isFalse();
        assertThat(module.service(forked.with("ActiveState", "inactive"), RUNS)).isEmpty();
        assertThat(module.settlingTime(runs, RUNS)).isZero();
        assertThat(module.settlingTime(runs.with("ActiveState", "activating"), RUNS))
                .isEqualTo(Duration.ofMinutes(3));
        assertThat(module.settlingTime(runs.with("ActiveState", "inactive").with("Job", "7"), RUNS))
                .isPositive();
    }

    @Test
    void a_service_that_is_starting_from_old_files_is_restarted() {
        UnitState starts = unit("activating", "enabled", true).with("SubState", "start");
        assertThat(words(change(starts, RUNS))).containsExactly("restart");
        assertThat(words(change(starts.differs(false), RUNS))).containsExactly("start");
        // No process has read them yet, and a backup that is being made is not broken off.
        assertThat(words(change(starts.with("SubState", "auto-restart"), RUNS))).containsExactly("start");
        assertThat(words(change(starts.with("Type", "oneshot"), RUNS))).containsExactly("start");
    }

    @Test
    void a_service_that_a_socket_starts_may_end_when_it_is_idle() {
        ModuleCall<SystemdArguments> done =
                RUNS.done(new ResultBuilder().put("started", true).fields());
        UnitState runs = unit("active", "enabled", false)
                .with("TriggeredBy", "app.socket")
                .with("Result", "success")
                .with("MainPID", "812");
        UnitState idle = runs.with("ActiveState", "inactive").with("MainPID", "0");
        assertThat(module.diff(idle, done)).isEqualTo(new Change.None<UnitState>());
        assertThat(module.service(idle, done)).isPresent();
        UnitState failed = idle.with("ActiveState", "failed").with("Result", "exit-code");
        assertThat(module.diff(failed, done)).isInstanceOf(Change.Blocked.class);
        assertThat(module.service(failed, done)).isEmpty();
    }

    @Test
    void a_socket_that_starts_a_stopped_service_again_is_named() {
        UnitState runs = unit("active", "disabled", false).with("TriggeredBy", "app.socket");
        assertThat(words(change(runs, RESTS))).contains("stop");
        assertThat(module.diff(
                        runs,
                        RESTS.done(new ResultBuilder().put("stopped", true).fields())))
                .isInstanceOfSatisfying(
                        Change.Blocked.class,
                        blocked -> assertThat(blocked.why()).startsWith("app.socket has started"));
    }

    @Test
    void what_has_ended_right_after_its_start_is_not_started_once_more() {
        UnitState ended =
                unit("failed", "enabled", false).with("ExecMainCode", "2").with("ExecMainStatus", "9");
        assertThat(words(change(ended, RUNS))).containsExactly("start");
        assertThat(module.diff(
                        ended,
                        RUNS.done(new ResultBuilder().put("started", true).fields())))
                .isInstanceOfSatisfying(
                        Change.Blocked.class,
                        blocked -> assertThat(blocked.why())
                                .isEqualTo("app.service has exited since it was started: signal 9"
                                        + " killed its main process"));
    }

    private static ModuleCall<SystemdArguments> call(String yaml) {
        return Arguments.call(SystemdArguments.class, yaml);
    }

    @Test
    void a_forced_restart_happens_once_and_starts_a_stopped_unit() {
        ModuleCall<SystemdArguments> restarted = call("{name: app, state: restarted}");
        ModuleCall<SystemdArguments> done =
                restarted.done(new ResultBuilder().put("restarted", true).fields());
        UnitState active = unit("active", "enabled", false);
        UnitState inactive = unit("inactive", "enabled", false);

        assertThat(words(change(active, restarted))).containsExactly("restart");
        assertThat(module.diff(active, done)).isInstanceOf(Change.None.class);
        assertThat(words(change(inactive, restarted))).containsExactly("start");
        assertThat(module.diff(inactive, done)).isInstanceOf(Change.Blocked.class);
    }

    @Test
    void a_reload_is_blocked_without_exec_reload_unless_an_earlier_task_changes_the_unit() {
        ModuleCall<SystemdArguments> reloaded = call("{name: app, state: reloaded}");
        UnitState cannot = unit("active", "enabled", false).with("CanReload", "no");
        Act dropIn = Act.quiet(Act.Kind.CREATE, "/etc/systemd/system/app.service.d/reload.conf", "new");

        assertThat(module.diff(cannot, reloaded)).isInstanceOf(Change.Blocked.class);
        Change.Some<UnitState> change = change(module.predict(cannot, reloaded, List.of(dropIn)), reloaded);
        assertThat(words(change)).containsExactly("daemon-reload", "reload");
        assertThat(change.acts().getLast().effects(Disruption.class)).hasSize(1);
    }

    @Test
    void a_stop_by_another_module_is_predicted_under_any_name_of_the_unit() {
        UnitState alias = unit("active", "enabled", false).with("Id", "real.service");
        Act stop = Act.quiet(Act.Kind.INTERRUPT, "real.service", "")
                .withAddedEffects(List.of(new PlannedUnitState("real.service", false)));

        assertThat(words(change(module.predict(alias, RUNS, List.of(stop)), RUNS)))
                .containsExactly("start");
    }

    @Test
    void only_daemon_reload_goes_without_a_name() {
        assertThat(call("{daemon_reload: true}").args().name()).isEmpty();
        assertThatThrownBy(() -> call("{state: started}")).hasStackTraceContaining("`name` is required");
    }
}
