package dev.rappel.ansible.modules.systemd;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.UnitController;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.systemd.DaemonReload;
import dev.rappel.modules.systemd.SettledUnitReader;
import dev.rappel.modules.systemd.SystemdArguments;
import dev.rappel.modules.systemd.SystemdModule;
import dev.rappel.modules.systemd.UnitAction;
import dev.rappel.modules.systemd.UnitChangePlanner;
import dev.rappel.modules.systemd.UnitName;
import dev.rappel.modules.systemd.UnitRollback;
import dev.rappel.modules.systemd.UnitState;
import dev.rappel.modules.systemd.UnitTimeouts;
import dev.rappel.modules.systemd.UnitWatch;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Ansible's {@code systemd_service}, {@code systemd} and {@code service}. Unlike {@link SystemdModule}, it never
 * restarts a unit or reloads systemd unasked, and a job has succeeded when systemctl says so.
 */
public final class AnsibleSystemdModule implements UnitController<AnsibleSystemdArguments, AnsibleUnitState> {
    public static final ModuleSpec<AnsibleSystemdArguments> SPEC = ModuleSpec.of(
            "ansible.builtin.systemd_service", AnsibleSystemdArguments.class, "Manages a systemd unit.", """
            - systemd_service:
                name: app
                state: restarted
            """);

    @Override
    public ModuleSpec<AnsibleSystemdArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<AnsibleUnitState> observe(ModuleCall<AnsibleSystemdArguments> call) {
        AnsibleSystemdArguments args = call.args();
        boolean leavesJobRunning = args.noBlock() && call.done().isPresent();
        return new SettledUnitReader<>(
                        AnsibleUnitState.observe(args),
                        AnsibleUnitState::unit,
                        args.state().filter(_ -> !leavesJobRunning),
                        unit -> Collections.min(List.of(args.deadline(), UnitTimeouts.of(unit.properties()))))
                .observation();
    }

    @Override
    public AnsibleUnitState predict(
            AnsibleUnitState observed, ModuleCall<AnsibleSystemdArguments> call, List<Act> earlier) {
        UnitState unit = call.args().name().isEmpty()
                ? observed.unit()
                : AnsibleUnitState.afterLinks(SystemdModule.predict(observed.unit(), List.of(), earlier), earlier);
        boolean predicted = !unit.equals(observed.unit());
        return new AnsibleUnitState(DaemonReload.predict(unit, earlier), observed.status(), predicted, false);
    }

    @Override
    public boolean changesAnything(ModuleCall<AnsibleSystemdArguments> call, List<Act> acts) {
        return acts.stream().anyMatch(UnitChangePlanner::affectsProcess);
    }

    @Override
    public Change<AnsibleUnitState> diff(AnsibleUnitState state, ModuleCall<AnsibleSystemdArguments> call) {
        return new AnsibleUnitPlanner(state, call).plan();
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<AnsibleSystemdArguments> call, Act act)
            throws Failure, InterruptedException {
        Optional<UnitAction> found = UnitAction.of(act);
        if (found.isEmpty()) {
            StepRunner.run(host, act.description() + " failed", act.steps());
            return new ResultBuilder()
                    .put(AnsibleUnitPlanner.MANAGER_RELOADED, true)
                    .fields();
        }
        UnitAction action = found.get();
        AnsibleSystemdArguments args = call.args();
        boolean noBlock = args.noBlock() && action.isAboutProcess() && !host.interruptsMembers();
        Countdown time = Countdown.stopwatch(host);
        ScriptResult reply = noBlock
                ? host.run(AnsibleUnitPlanner.jobScript(args, action, true))
                : StepRunner.run(host, act.steps().getFirst());
        if (!reply.ok()) {
            Failure failure = StepRunner.failure(
                    "Unable to " + action.word() + " service " + args.name().orElseThrow(), reply);
            throw action.isAboutProcess() && failure.help().isEmpty()
                    ? failure.why(reply.lines().stream().findFirst().orElse(""))
                            .help("journalctl -u " + act.subject())
                            .evidence(UnitWatch.journal(host, act.subject(), time.elapsed()))
                    : failure;
        }
        return new ResultBuilder()
                .put(action.word(), true)
                .put(
                        StatusBefore.FIELD,
                        act.effects(StatusBefore.class)
                                .findFirst()
                                .orElseThrow()
                                .properties())
                .fields();
    }

    @Override
    public Undo undo(
            AnsibleUnitState before, ModuleCall<AnsibleSystemdArguments> call, Change.Some<AnsibleUnitState> change) {
        UnitState unit = before.unit();
        return call.args().name().isEmpty()
                ? DaemonReload.UNDO
                : UnitRollback.of(unit, ModuleCall.of(SystemdArguments.of(unit.unit())), change.acts());
    }

    @Override
    public Duration settlingTime(AnsibleUnitState state, ModuleCall<AnsibleSystemdArguments> call) {
        return state.unit().underWay() ? UnitTimeouts.of(state.unit().properties()) : Duration.ZERO;
    }

    @Override
    public Optional<String> runningInvocation(AnsibleUnitState state) {
        return state.unit().runningInvocation();
    }

    @Override
    public Value.MapValue result(AnsibleUnitState state, ModuleCall<AnsibleSystemdArguments> call) {
        AnsibleSystemdArguments args = call.args();
        Value.MapValue done = call.done().orElseGet(ModuleCall::nothing);
        ResultBuilder result = new ResultBuilder()
                .put("name", args.name().map(name -> call.text("name", name)).orElse(new Value.Nothing()))
                .put("status", StatusBefore.restore(state.status(), done));
        if (args.reloadsManager() && !state.changed() && !done.fields().containsKey(StatusBefore.FIELD)) {
            result.put("changed", false);
        }
        args.enabled().ifPresent(enabled -> result.put("enabled", enabled));
        args.state()
                .ifPresent(wanted ->
                        result.put("state", wanted == SystemdArguments.State.STOPPED ? "stopped" : "started"));
        return result.fields();
    }

    @Override
    public List<String> startedUnits(ModuleCall<AnsibleSystemdArguments> call) {
        return call
                .args()
                .name()
                .filter(_ -> !call.args().wants(SystemdArguments.State.STOPPED))
                .map(UnitName::withType)
                .stream()
                .toList();
    }

    @Override
    public boolean mayDisrupt(Map<String, String> arguments) {
        return arguments.containsKey("state");
    }

    @Override
    public boolean mayInterruptUnit(Map<String, String> arguments) {
        return !"started".equals(arguments.get("state"));
    }
}
