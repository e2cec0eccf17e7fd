package dev.rappel.modules.systemd;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.HiddenContent;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.path.BackupScripts;
import dev.rappel.modules.file.path.HostPath;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Plans the acts that bring a unit into the desired state. */
public final class UnitChangePlanner {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** The key of the property that holds the name of a socket unit's running service. */
    static final String SERVED = "served";

    /** The name of the result field that is set when this task has stopped the unit. */
    static final String STOPPED = "stopped";

    private UnitChangePlanner() {}

    /** The full name of the unit. */
    static String unit(SystemdArguments args) {
        return UnitName.withType(args.name().orElseThrow());
    }

    static Change<UnitState> of(UnitState state, ModuleCall<SystemdArguments> call) {
        SystemdArguments args = call.args();
        SortedMap<String, String> dropIns = new TreeMap<>(args.dropIns());
        dropIns.entrySet().removeAll(state.dropIns().entrySet());
        Optional<UnitAction> job = neededJob(state, call, !dropIns.isEmpty());
        boolean loadsFiles = !dropIns.isEmpty() || state.needsDaemonReload();
        Optional<Change<UnitState>> blocked = UnitBlockers.ofDefinition(state, args)
                .or(() -> UnitBlockers.ofProcess(state, args, forcesRestart(call)))
                .or(() -> UnitBlockers.ofUnitFile(state, args))
                .or(() -> job.flatMap(action -> UnitBlockers.ofJob(state, call, action, loadsFiles)));
        if (blocked.isPresent()) {
            return blocked.get();
        }

        boolean starts = job.filter(action -> action == UnitAction.START || action == UnitAction.RESTART)
                .isPresent();
        List<Act> acts = new ArrayList<>();
        if (args.masked().equals(Optional.of(false)) && isMasked(state)) {
            acts.add(act(state, UnitAction.UNMASK, UnitFileActions.CHANGE));
        }
        dropIns.forEach((name, text) -> acts.add(dropIn(state, call, name, text)));
        if (loadsFiles && !starts) {
            acts.add(act(state, UnitAction.DAEMON_RELOAD, UnitScripts.RELOAD));
        }
        enablement(state, args).ifPresent(action -> acts.add(act(state, action, UnitFileActions.CHANGE)));
        job.ifPresent(action -> acts.add(
                action == UnitAction.RELOAD ? UnitReload.act(state, args.deadline()) : enqueue(state, action)));
        if (masks(state, args)) {
            acts.add(act(state, UnitAction.MASK, UnitFileActions.CHANGE));
        }
        return acts.isEmpty()
                ? new Change.None<>()
                : new Change.Some<>(
                        acts, after(state, dropIns, acts), starts ? SystemdModule.unknownUntilStarted() : Set.of());
    }

    /** Decides whether the unit must be restarted, started, reloaded or stopped. */
    private static Optional<UnitAction> neededJob(
            UnitState state, ModuleCall<SystemdArguments> call, boolean editsDropIns) {
        SystemdArguments args = call.args();
        if (args.state().isEmpty()) {
            return Optional.empty();
        }
        boolean runs = state.active() || state.starting();
        boolean isOutdated = editsDropIns ? runs || state.startQueued() : runs && state.differs();
        if (args.wants(SystemdArguments.State.STARTED) && isOutdated) {
            return Optional.of(UnitAction.RESTART);
        }
        // A restart or reload happens once per run; afterwards the unit only has to be up.
        if (args.wantsRunning() && (hasStarted(call) || UnitReload.isDone(call))) {
            return UnitAction.toReach(SystemdArguments.State.STARTED, state, state.active() || ran(state, call));
        }
        // A start waits for a process that is starting, whereas a restart must replace it.
        return UnitAction.toReach(args.state().get(), state, forcesRestart(call) ? runs : state.active());
    }

    private static boolean forcesRestart(ModuleCall<SystemdArguments> call) {
        return call.args().wants(SystemdArguments.State.RESTARTED) && !hasStarted(call);
    }

    private static Optional<UnitAction> enablement(UnitState state, SystemdArguments args) {
        return args.enabled()
                .filter(wanted ->
                        wanted ? !state.enabled() : state.get("UnitFileState").startsWith("enabled"))
                .map(wanted -> wanted ? UnitAction.ENABLE : UnitAction.DISABLE);
    }

    static boolean masks(UnitState state, SystemdArguments args) {
        return args.masked().equals(Optional.of(true)) && !isMasked(state);
    }

    private static boolean isMasked(UnitState state) {
        return state.get("UnitFileState").startsWith("masked");
    }

    private static UnitState after(UnitState state, Map<String, String> newDropIns, List<Act> acts) {
        Map<String, String> dropIns = new HashMap<>(state.dropIns());
        dropIns.putAll(newDropIns);
        UnitState expected = state.dropIns(dropIns);
        for (Act act : acts) {
            expected = after(expected, act);
        }
        return expected;
    }

    /**
     * Whether the unit completed successfully after this task started it: a oneshot that does not
     * remain active, or an on-demand service that exits when idle.
     */
    private static boolean ran(UnitState state, ModuleCall<SystemdArguments> call) {
        return hasStarted(call)
                && (state.get("Type").equals("oneshot") || state.onDemand())
                && state.get("Result").equals("success");
    }

    /** Whether this task has started or restarted the unit. */
    static boolean hasStarted(ModuleCall<SystemdArguments> call) {
        return call.done()
                .filter(d -> d.fields().containsKey("started") || d.fields().containsKey("restarted"))
                .isPresent();
    }

    /** Whether the act starts, restarts, reloads or stops a unit. */
    public static boolean affectsProcess(Act act) {
        return UnitAction.of(act).filter(UnitAction::isAboutProcess).isPresent();
    }

    /** Returns the unit's state after an action planned by this module. */
    static UnitState after(UnitState state, Act act) {
        return UnitAction.of(act).map(verb -> after(state, verb)).orElse(state);
    }

    static UnitState after(UnitState state, UnitAction verb) {
        return switch (verb) {
            case START ->
                state.with("ActiveState", "active")
                        .with("Job", "")
                        .with("NeedDaemonReload", "no")
                        .differs(false);
            case RESTART -> {
                UnitState now = after(state, UnitAction.START);
                yield new UnitState(
                        now.unit(), now.properties(), false, now.hidden(), now.files(), now.dropIns(), true);
            }
            case RELOAD -> state;
            case STOP ->
                state.with("ActiveState", "inactive")
                        .with("SubState", "dead")
                        .with("MainPID", "0")
                        .with("Job", "");
            case ENABLE -> state.with("UnitFileState", "enabled");
            case DISABLE, UNMASK -> state.with("UnitFileState", "disabled");
            case MASK -> state.with("UnitFileState", "masked");
            case DAEMON_RELOAD -> state.with("NeedDaemonReload", "no");
        };
    }

    private static Act dropIn(UnitState state, ModuleCall<SystemdArguments> call, String name, String text) {
        boolean there = state.dropIns().containsKey(name);
        String old = state.dropIns().getOrDefault(name, "");
        HostPath path = new HostPath("/etc/systemd/system/" + state.unit() + ".d/" + name);
        return new Act(
                        there ? Act.Kind.CHANGE : Act.Kind.CREATE,
                        path.text(),
                        there ? "content" : "new, 0644, root:root",
                        Optional.of(new Act.Difference(call.text("drop_ins", old), call.text("drop_ins", text))),
                        false,
                        List.of(
                                BackupScripts.backUpAndNote(path, Sha256.of(text.getBytes(StandardCharsets.UTF_8))),
                                run(
                                        UnitScripts.DROP_IN,
                                        new Value.Text(state.unit()),
                                        new Value.Text(name),
                                        call.text("drop_ins", text))))
                .withEffects(state.get("private:" + name).isEmpty() ? List.of() : List.of(HiddenContent.PRIVATE_FILE));
    }

    /** Returns an act that leaves the unit's process alone. */
    public static Act act(UnitState state, UnitAction verb, String script, String... options) {
        Stream<String> parameters = Stream.concat(Stream.of(state.unit(), verb.word()), Stream.of(options));
        return Act.quiet(Act.Kind.CHANGE, state.unit(), verb.word(), run(script, ScriptFactory.values(parameters)))
                .withEffects(List.of(verb));
    }

    private static Act enqueue(UnitState state, UnitAction verb) {
        return job(
                state, verb, run(UnitScripts.ENQUEUE_JOB, new Value.Text(state.unit()), new Value.Text(verb.word())));
    }

    /** Returns the act that starts, restarts or stops the unit with the given step. */
    public static Act job(UnitState state, UnitAction verb, Step step) {
        Disruption.Unit unit = new Disruption.Unit(state.unit());
        PlannedUnitState after = new PlannedUnitState(state.id(), verb != UnitAction.STOP);
        if (verb == UnitAction.START) {
            return Act.quiet(Act.Kind.CHANGE, state.unit(), verb.word(), step)
                    .withEffects(List.of(verb, new ServiceStart(unit), after))
                    .withAddedEffects(StartCommands.effects(state));
        }
        Disruption.Extent extent = after.running() ? Disruption.Extent.TEMPORARY : Disruption.Extent.LASTING;
        return Act.quiet(
                        Act.Kind.INTERRUPT,
                        state.unit(),
                        verb.word() + DependentUnits.describe(state.dependents()),
                        step)
                .withAddedEffects(List.of(verb, new Disruption(unit, extent), after))
                .withAddedEffects(after.running() ? StartCommands.effects(state) : List.of());
    }

    static Step run(String script, Value... parameters) {
        return new Step.Run(Script.of(script, TIMEOUT, parameters));
    }

    /** The environment for the scripts that inspect a unit's files. */
    static SequencedMap<String, Value> environment(SystemdArguments args) {
        SequencedMap<String, Value> environment = new LinkedHashMap<>();
        if (!args.reads().isEmpty()) {
            environment.put("READS", new Value.Text(String.join("\n", args.reads())));
        }
        return environment;
    }
}
