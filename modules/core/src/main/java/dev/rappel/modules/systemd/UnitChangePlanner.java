package dev.rappel.modules.systemd;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.value.Value;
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
import java.util.TreeMap;

/** Plans the acts that bring a unit into the desired state. */
final class UnitChangePlanner {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String ADMIN_UNIT_DIRECTORY = "/etc/systemd/system/";

    /** The key of the property that holds the name of a socket unit's running service. */
    static final String SERVED = "served";

    /** The key of the property that holds systemd's errors about the unit's files, separated by {@code |}. */
    private static final String LOAD_ERRORS = "bad";

    /** The name of the result field that is set when this task has stopped the unit. */
    static final String STOPPED = "stopped";

    private UnitChangePlanner() {}

    /** The full name of the unit. */
    static String unit(SystemdArguments args) {
        return UnitName.withType(args.name().orElseThrow());
    }

    static Change<UnitState> of(UnitState state, ModuleCall<SystemdArguments> call) {
        SystemdArguments args = call.args();
        boolean starts = args.wantsRunning();
        boolean forcesRestart = args.wants(SystemdArguments.State.RESTARTED) && !hasStarted(call);
        boolean unmasks = args.masked().equals(Optional.of(false));
        if (state.get("LoadState").equals("masked") && starts && !unmasks) {
            return new Change.Blocked<>(
                    state.unit() + " is masked", "set `masked: false` to allow it to run", Change.Lifted.BY_ACTS);
        }
        boolean wanted = starts
                || args.enabled().equals(Optional.of(true))
                || !args.dropIns().isEmpty();
        if (wanted && state.get("LoadState").equals("bad-setting")) {
            String errors = state.get(LOAD_ERRORS).replace("|", "; ");
            return new Change.Blocked<>(
                    "systemd rejects " + state.unit() + (errors.isEmpty() ? "" : ": " + errors),
                    "correct the unit; `systemd-analyze verify " + state.unit() + "` shows the details",
                    Change.Lifted.BY_ACTS);
        }
        if (wanted && !state.known() && !state.get("LoadState").equals("masked")) {
            return new Change.Blocked<>(
                    "systemd cannot load the unit " + state.unit() + " (" + state.get("LoadState") + ")",
                    "install the unit in an earlier task, or correct its name",
                    Change.Lifted.BY_ACTS);
        }
        if (starts && !forcesRestart && state.loops().isPresent() && !state.differs()) {
            String ended = state.get("ended");
            return new Change.Blocked<>(
                    "%s is in a restart loop: systemd has restarted it %s times%s"
                            .formatted(
                                    state.unit(),
                                    state.loops().get(),
                                    ended.isEmpty() ? "" : "; " + UnitProcessExit.of(ended)),
                    "journalctl -u " + state.unit() + " shows why",
                    Change.Lifted.BY_ACTS);
        }
        if (starts && state.active() && state.hidden()) {
            return new Change.Blocked<>(
                    "the task's user is not permitted to inspect which binary " + state.unit() + " runs",
                    "add `become: true` to the task");
        }
        if (args.enabled().equals(Optional.of(true))
                && state.get("UnitFileState").equals("static")
                && !state.enabled()) {
            return new Change.Blocked<>(
                    state.unit() + " has no [Install] section: it cannot be enabled",
                    "remove `enabled`, or add an [Install] section to the unit",
                    Change.Lifted.BY_ACTS);
        }
        boolean masks = args.masked().equals(Optional.of(true))
                && !state.get("UnitFileState").startsWith("masked");
        if (masks && state.get("FragmentPath").startsWith(ADMIN_UNIT_DIRECTORY)) {
            return new Change.Blocked<>(
                    state.unit() + " cannot be masked: the mask would overwrite its unit file",
                    "set `enabled: false`, or remove " + state.get("FragmentPath") + " first",
                    Change.Lifted.BY_ACTS);
        }
        List<Act> acts = new ArrayList<>();
        if (unmasks && state.get("UnitFileState").startsWith("masked")) {
            acts.add(file(state, UnitAction.UNMASK));
        }
        Map<String, String> texts = new HashMap<>(state.dropIns());
        boolean dropIns = false;
        for (var dropIn : new TreeMap<>(args.dropIns()).entrySet()) {
            String old = state.dropIns().getOrDefault(dropIn.getKey(), "");
            boolean there = state.dropIns().containsKey(dropIn.getKey());
            if (!there || !old.equals(dropIn.getValue())) {
                acts.add(dropIn(state, call, dropIn.getKey(), old, dropIn.getValue(), there));
                texts.put(dropIn.getKey(), dropIn.getValue());
                dropIns = true;
            }
        }
        boolean outdated = args.wants(SystemdArguments.State.STARTED) && (state.differs() || dropIns);
        boolean restart = ((state.active() || state.starting()) && (forcesRestart || outdated))
                || (state.startQueued() && (forcesRestart || (outdated && dropIns)));
        if (restart && !state.get(SERVED).isEmpty()) {
            return new Change.Blocked<>(
                    "systemd cannot restart a socket while its service " + state.get(SERVED) + " is running",
                    "stop " + state.get(SERVED) + " in an earlier task, and start it in a later one",
                    Change.Lifted.BY_ACTS);
        }
        boolean start = starts && !state.active() && !restart && !ran(state, call);
        if (start && !state.alive() && hasStarted(call)) {
            return new Change.Blocked<>(
                    state.unit()
                            + " has exited since it was started"
                            + UnitProcessExit.of(state.properties())
                                    .map(exit -> ": " + exit)
                                    .orElse(""),
                    "journalctl -u " + state.unit() + " shows why",
                    Change.Lifted.BY_ACTS);
        }
        boolean stops = args.wants(SystemdArguments.State.STOPPED) && (state.alive() || state.startQueued());
        if (stops
                && state.onDemand()
                && call.done().filter(UnitChangePlanner::stopped).isPresent()) {
            String by = state.get("TriggeredBy").replace(" ", " or ");
            return new Change.Blocked<>(
                    by + " has started " + state.unit() + " again",
                    "stop " + by + " in an earlier task",
                    Change.Lifted.BY_ACTS);
        }
        boolean daemonReload = dropIns || state.needsDaemonReload();
        boolean reload = args.wants(SystemdArguments.State.RELOADED)
                && state.active()
                && !hasStarted(call)
                && !UnitReload.isDone(call);
        // Files that systemd has not loaded yet may add ExecReload.
        if (reload && !daemonReload && state.get(UnitReload.CAN_RELOAD).equals("no")) {
            return new Change.Blocked<>(
                    state.unit() + " cannot be reloaded: it has no ExecReload",
                    "use `state: restarted`, or add ExecReload to the unit",
                    Change.Lifted.BY_PROGRAMS);
        }
        if (daemonReload && !restart && !start) {
            acts.add(act(Act.Kind.CHANGE, state, UnitAction.DAEMON_RELOAD, UnitScripts.RELOAD));
        }
        if (args.enabled().isPresent()) {
            if (args.enabled().get() && !state.enabled()) {
                acts.add(file(state, UnitAction.ENABLE));
            } else if (!args.enabled().get() && state.get("UnitFileState").startsWith("enabled")) {
                acts.add(file(state, UnitAction.DISABLE));
            }
        }
        if (restart) {
            acts.add(enqueue(state, UnitAction.RESTART));
        } else if (start) {
            acts.add(enqueue(state, UnitAction.START));
        } else if (reload) {
            acts.add(UnitReload.act(state, args.deadline()));
        } else if (stops) {
            acts.add(enqueue(state, UnitAction.STOP));
        }
        if (masks) {
            acts.add(file(state, UnitAction.MASK));
        }
        if (acts.isEmpty()) {
            return new Change.None<>();
        }
        UnitState expected = state.dropIns(texts);
        for (Act act : acts) {
            expected = after(expected, act);
        }
        return new Change.Some<>(acts, expected, restart || start ? SystemdModule.unknownUntilStarted() : Set.of());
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
    private static boolean hasStarted(ModuleCall<SystemdArguments> call) {
        return call.done()
                .filter(d -> d.fields().containsKey("started") || d.fields().containsKey("restarted"))
                .isPresent();
    }

    private static boolean stopped(Value.MapValue done) {
        return done.fields().containsKey(STOPPED);
    }

    /** Whether the act starts, restarts, reloads or stops a unit. */
    static boolean affectsProcess(Act act) {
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

    private static Act dropIn(
            UnitState state, ModuleCall<SystemdArguments> call, String name, String old, String text, boolean there) {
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
                                call.text("drop_ins", text))));
    }

    private static Act file(UnitState state, UnitAction verb) {
        return act(Act.Kind.CHANGE, state, verb, UnitFileActions.CHANGE);
    }

    private static Act act(Act.Kind kind, UnitState state, UnitAction verb, String script) {
        return Act.quiet(
                        kind,
                        state.unit(),
                        verb.word(),
                        run(script, new Value.Text(state.unit()), new Value.Text(verb.word())))
                .withEffects(List.of(verb));
    }

    private static Act enqueue(UnitState state, UnitAction verb) {
        return job(
                state, verb, run(UnitScripts.ENQUEUE_JOB, new Value.Text(state.unit()), new Value.Text(verb.word())));
    }

    /** Returns the act that starts, restarts or stops the unit with the given step. */
    static Act job(UnitState state, UnitAction verb, Step step) {
        Disruption.Unit unit = new Disruption.Unit(state.unit());
        PlannedUnitState after = new PlannedUnitState(state.id(), verb != UnitAction.STOP);
        if (verb == UnitAction.START) {
            return Act.quiet(Act.Kind.CHANGE, state.unit(), verb.word(), step)
                    .withEffects(List.of(verb, new ServiceStart(unit), after));
        }
        Disruption.Extent extent = after.running() ? Disruption.Extent.TEMPORARY : Disruption.Extent.LASTING;
        return Act.quiet(
                        Act.Kind.INTERRUPT,
                        state.unit(),
                        verb.word() + DependentUnits.describe(state.dependents()),
                        step)
                .withAddedEffects(List.of(verb, new Disruption(unit, extent), after));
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
