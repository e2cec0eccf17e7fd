package dev.rappel.modules.systemd;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ServiceInstance;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.UnitController;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.file.path.PlannedLink;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Brings a systemd unit into the desired state. */
public record SystemdModule(ModuleSpec<SystemdArguments> spec) implements UnitController<SystemdArguments, UnitState> {
    private static final Duration QUERY_TIMEOUT = Duration.ofMinutes(2);

    private static String unit(ModuleCall<SystemdArguments> call) {
        return UnitChangePlanner.unit(call.args());
    }

    @Override
    public ObservationMethod<UnitState> observe(ModuleCall<SystemdArguments> call) {
        if (call.args().name().isEmpty()) {
            return DaemonReload.observe();
        }
        List<Value> parameters = new ArrayList<>();
        parameters.add(new Value.Text(unit(call)));
        call.args().dropIns().keySet().stream().sorted().forEach(n -> parameters.add(new Value.Text(n)));
        Script script = new Script(
                        UnitQuery.OBSERVE, parameters, UnitChangePlanner.environment(call.args()), QUERY_TIMEOUT)
                .withImpact(Script.Impact.NONE);
        var query = new ObservationMethod.Scripted<>(script, reply -> UnitStateReader.read(unit(call), reply, call));
        return new SettledUnitReader<>(
                        query,
                        unit -> unit,
                        call.args().state(),
                        unit -> UnitTimeouts.of(unit, call.args().deadline()))
                .observation();
    }

    /**
     * Predicts the unit's state after earlier tasks. If they change a file that the unit's process was started from,
     * the process is marked as outdated.
     */
    @Override
    public UnitState predict(UnitState observed, ModuleCall<SystemdArguments> call, List<Act> earlier) {
        if (call.args().name().isEmpty()) {
            return DaemonReload.predict(observed, earlier);
        }
        return predict(observed, call.args().reads(), earlier);
    }

    /** Predicts a unit's state; {@code reads} lists further files that its process is started from. */
    public static UnitState predict(UnitState observed, List<String> reads, List<Act> earlier) {
        UnitState state = observed;
        for (Act act : earlier) {
            if (act.kind() == Act.Kind.CHECK) {
                continue;
            }
            String path = state.named(act);
            Optional<Boolean> running = PlannedUnitState.runsAfter(List.of(act), state.id());
            String names = state.unit() + " " + state.get("Names");
            if (UnitFileMatcher.isFile(path, names)) {
                if (act.kind() == Act.Kind.CREATE && !state.known()) {
                    state = state.with("LoadState", "loaded")
                            .with("ActiveState", "inactive")
                            .with("UnitFileState", "disabled");
                }
                state = StartCommands.withWritten(withChangedUnitFile(state), act);
                if (act.kind() == Act.Kind.REMOVE) {
                    state = state.with("FragmentPath", "");
                }
            } else if (UnitFileMatcher.isDropIn(path, names) || path.equals(state.get("SourcePath"))) {
                state = withChangedUnitFile(state);
            } else if (Stream.concat(state.files().stream(), reads.stream())
                            .anyMatch(file -> file.equals(path) || redirectsPath(file, act))
                    || reads.stream().anyMatch(files -> matchesPath(files, path))) {
                state = state.differs(true);
            } else if (running.isPresent()) {
                state = UnitChangePlanner.after(state, running.get() ? UnitAction.START : UnitAction.STOP);
            } else if (path.equals(state.unit())) {
                state = UnitChangePlanner.after(state, act);
            } else if (PlannedUnitState.runsAfter(List.of(act), path).equals(Optional.of(false))) {
                state = state.without(path);
            } else if (!state.needsDaemonReload()
                    && (UnitFileMatcher.isFile(path, state.get("Triggers"))
                            || UnitFileMatcher.isDropIn(path, state.get("Triggers")))) {
                state = state.with("NeedDaemonReload", "triggered");
            }
        }
        return state;
    }

    private static UnitState withChangedUnitFile(UnitState state) {
        return state.with("NeedDaemonReload", "yes")
                .with(UnitReload.CAN_RELOAD, "unknown")
                .differs(true);
    }

    /**
     * Whether an act retargets or removes a link or directory in the file's path. Creating a
     * directory or changing its permissions does not affect the file.
     */
    private static boolean redirectsPath(String file, Act act) {
        return (act.kind() == Act.Kind.REMOVE
                        || act.effects(PlannedLink.class).findAny().isPresent())
                && (file.startsWith(act.subject() + "/") || file.startsWith(act.place() + "/"));
    }

    /** Whether the path is below the given directory or matches the given glob. */
    private static boolean matchesPath(String files, String path) {
        return path.startsWith(files + "/")
                || FileSystems.getDefault()
                        .getPathMatcher("glob:" + files.replaceAll("[{}\\\\]", "\\\\$0"))
                        .matches(Path.of(path));
    }

    /**
     * Starting a service can have arbitrary side effects, because it may create files and start or stop other units
     * through its dependencies.
     */
    @Override
    public boolean changesAnything(ModuleCall<SystemdArguments> call, List<Act> acts) {
        return acts.stream().anyMatch(UnitChangePlanner::affectsProcess);
    }

    @Override
    public Change<UnitState> diff(UnitState state, ModuleCall<SystemdArguments> call) {
        return call.args().name().isEmpty() ? DaemonReload.diff(state, call) : UnitChangePlanner.of(state, call);
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<SystemdArguments> call, Act act)
            throws Failure, InterruptedException {
        Countdown time = Countdown.stopwatch(host);
        StepRunner.run(
                host,
                call.args().name().map(UnitName::withType).orElse(act.subject()) + ": " + act.description() + " failed",
                act.steps());
        Optional<UnitAction> verb = UnitAction.of(act);
        if (verb.isEmpty()) {
            return ModuleCall.nothing();
        }
        return switch (verb.get()) {
            case START -> {
                UnitWatch.until(host, call.args(), "active", time);
                yield new ResultBuilder().put("started", true).fields();
            }
            case RESTART -> {
                UnitWatch.until(host, call.args(), "active", time);
                yield new ResultBuilder().put("restarted", true).fields();
            }
            case RELOAD -> new ResultBuilder().put(UnitReload.RELOADED, true).fields();
            case STOP -> {
                UnitWatch.until(host, call.args(), "inactive", time);
                yield new ResultBuilder().put(UnitChangePlanner.STOPPED, true).fields();
            }
            case ENABLE, DISABLE, MASK, UNMASK, DAEMON_RELOAD -> ModuleCall.nothing();
        };
    }

    @Override
    public Undo undo(UnitState before, ModuleCall<SystemdArguments> call, Change.Some<UnitState> change) {
        return call.args().name().isEmpty() ? DaemonReload.UNDO : UnitRollback.of(before, call, change.acts());
    }

    @Override
    public Duration settlingTime(UnitState state, ModuleCall<SystemdArguments> call) {
        return isStarted(call) && state.underWay()
                ? UnitTimeouts.of(state, call.args().deadline())
                : Duration.ZERO;
    }

    /** A service that a socket or a timer starts may be idle. */
    @Override
    public Optional<ServiceInstance> service(UnitState state, ModuleCall<SystemdArguments> call) {
        boolean idle = state.onDemand() && state.get("Result").equals("success");
        return isStarted(call) && (state.alive() || idle)
                ? Optional.of(ServiceInstance.ofUnit(state.id(), state::get))
                : Optional.empty();
    }

    @Override
    public Optional<String> runningInvocation(UnitState state) {
        return state.runningInvocation();
    }

    private static boolean isStarted(ModuleCall<SystemdArguments> call) {
        return call.args().wantsRunning();
    }

    @Override
    public Value.MapValue result(UnitState state, ModuleCall<SystemdArguments> call) {
        String pid = state.get("MainPID");
        ResultBuilder status = new ResultBuilder();
        SystemdSpec.PROPERTIES.forEach(name -> status.put(name, state.get(name)));
        return new ResultBuilder()
                .put("name", state.unit())
                .put("active_state", state.get("ActiveState"))
                .put("sub_state", state.get("SubState"))
                .put("main_pid", pid.matches("[0-9]{1,9}") ? Long.parseLong(pid) : 0)
                .put("enabled", state.enabled())
                .put("restarted", state.restarted())
                .put("status", status.fields())
                .fields();
    }

    @Override
    public List<String> startedUnits(ModuleCall<SystemdArguments> call) {
        return call.args().name().filter(_ -> isStarted(call)).map(UnitName::withType).stream()
                .toList();
    }

    @Override
    public boolean mayDisrupt(Map<String, String> arguments) {
        return arguments.containsKey("state");
    }

    /** The result fields that are unknown until the unit has started. */
    static Set<String> unknownUntilStarted() {
        return Set.of("main_pid", "sub_state", "status");
    }
}
