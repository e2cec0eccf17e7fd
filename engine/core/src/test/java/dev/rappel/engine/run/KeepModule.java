package dev.rappel.engine.run;

import dev.rappel.engine.command.BackgroundWork;
import dev.rappel.engine.command.InferredEffects;
import dev.rappel.engine.command.ProcessSelector;
import dev.rappel.engine.command.SuspectedInterruption;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.CommandOutline;
import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.OnlyModule;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.module.SlowCheck;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.UndeclaredDisruption;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Stores a value under a key on an in-memory host; without a value it only reads. The mode selects
 * a fault to inject.
 */
final class KeepModule implements Module<KeepModule.Arguments, KeepModule.State> {
    record Arguments(
            String key,
            Optional<String> value,
            @DefaultValue("plain") String mode) {}

    record State(Optional<String> value, boolean leads, Optional<String> pid) {}

    private static final Act OUST = Act.quiet(Act.Kind.CHANGE, "guest", "asked to leave");

    /** A large upload whose file is never read. */
    static final Upload LARGE =
            new Upload(new FileContent.Local(Path.of("large"), "5a", 5_000_000), "/opt/large", "644", Optional.empty());

    private static final Duration SOON = Duration.ofSeconds(5);

    static final ModuleSpec<Arguments> SPEC = ModuleSpec.of("keep", Arguments.class, "A value is kept.", "")
            .results(new DeclaredOutput("text", ValueType.Simple.TEXT, "What it is."))
            .publishes(new DeclaredOutput("keep.leads", ValueType.Simple.BOOL, "Whether it leads."));

    static final Modules ALL = OnlyModule.of(new KeepModule());

    @Override
    public ModuleSpec<Arguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<Arguments> call) {
        return new ObservationMethod.Direct<>(host ->
                new State(read(host, call.args().key()), read(host, "leader").isPresent(), read(host, "pid")));
    }

    private static Optional<String> read(HostAccess host, String key) throws Failure, InterruptedException {
        return host.read(key, 1000).map(b -> new String(b, StandardCharsets.UTF_8));
    }

    @Override
    public Change<State> diff(State state, ModuleCall<Arguments> call) {
        Optional<String> wanted = call.args().value();
        if (wanted.isEmpty() || wanted.equals(state.value())) {
            return new Change.None<>();
        }
        String mode = call.args().mode();
        Act act = new Act(
                switch (mode) {
                    case "proves", "checks_slowly", "fails_slowly" -> Act.Kind.CHECK;
                    case "waits" -> Act.Kind.ASK;
                    default -> Act.Kind.CHANGE;
                },
                call.args().key(),
                "→ " + wanted.get(),
                mode.equals("shown")
                        ? Optional.of(new Act.Difference(
                                new Value.Text(state.value().orElse("")), new Value.Text(wanted.get())))
                        : Optional.empty(),
                mode.equals("guarded") || mode.equals("meets") || mode.equals("away") || mode.equals("ousts"),
                mode.equals("carries") ? List.of(new Step.Put(LARGE)) : List.of());
        // A mode such as "stops storage" names another unit than db.
        String[] verbAndUnit = mode.split(" ", 2);
        Disruption.Target unit = new Disruption.Unit(verbAndUnit.length == 2 ? verbAndUnit[1] : "db");
        act = switch (verbAndUnit[0]) {
            case "restarts", "restarts_watched", "fails_restart" ->
                act.withAddedEffects(List.of(new Disruption(unit, Disruption.Extent.TEMPORARY)));
            case "reboots" ->
                act.withAddedEffects(List.of(new Disruption(new Disruption.WholeHost(), Disruption.Extent.TEMPORARY)));
            case "reloads" ->
                act.withAddedEffects(
                        List.of(new Disruption(unit, Disruption.Extent.TEMPORARY), new Disruption.Reload()));
            case "checks_slowly", "fails_slowly" -> act.withAddedEffects(List.of(new SlowCheck()));
            case "stops" -> act.withAddedEffects(List.of(new Disruption(unit, Disruption.Extent.LASTING)));
            case "starts" -> act.withAddedEffects(List.of(new ServiceStart(unit)));
            case "secretly", "fails_secretly", "meets_secretly" ->
                act.withAddedEffects(List.of(new UndeclaredDisruption()));
            case "seems_to_restart_later" ->
                act.withAddedEffects(List.of(
                        new UndeclaredDisruption(),
                        new InferredEffects(
                                List.of(new Disruption(unit, Disruption.Extent.UNKNOWN), new Disruption.Detached()))));
            case "kills" -> act.withAddedEffects(kill(List.of(verbAndUnit).subList(1, verbAndUnit.length)));
            case "daemonizes" -> act.withAddedEffects(List.of(new UndeclaredDisruption(), BackgroundWork.DAEMON));
            case "seems_to_restart" ->
                act.withAddedEffects(List.of(
                        new UndeclaredDisruption(),
                        new InferredEffects(List.of(new Disruption(unit, Disruption.Extent.UNKNOWN)))));
            default -> act;
        };
        boolean leads = state.leads() || call.args().key().equals("leader");
        return new Change.Some<>(List.of(act), new State(wanted, leads, state.pid()), Set.of());
    }

    /** Without a name it may kill anything. The key {@code selected} has the output of its query. */
    private static List<Effect> kill(List<String> names) {
        ProcessSelector processes =
                names.isEmpty() ? ProcessSelector.ANY : new ProcessSelector(ProcessSelector.Kind.PIDOF, names);
        return List.of(
                new UndeclaredDisruption(),
                new CommandOutline("kill", false, false),
                new SuspectedInterruption(processes, Script.of("selected", Duration.ofMinutes(1)), false, false));
    }

    /** Overwriting the value {@code precious} is a hazard. */
    @Override
    public Notices notices(State state, ModuleCall<Arguments> call) {
        boolean loses = state.value().equals(Optional.of("precious"))
                && !call.args().value().equals(state.value());
        return loses
                ? Notices.of(
                        MemoryGuard.RISK.of("it is precious").about(call.args().key()))
                : Notices.NONE;
    }

    @Override
    public boolean seesAnything(ModuleCall<Arguments> call) {
        return call.args().mode().equals("looks");
    }

    @Override
    public boolean changesAnything(ModuleCall<Arguments> call, List<Act> acts) {
        return call.args().mode().equals("anything");
    }

    @Override
    public boolean mayDisruptAnything(Map<String, String> arguments) {
        return arguments.getOrDefault("mode", "").matches(".*secretly|seems_to_restart.*");
    }

    /** Returns the value stored under {@code pid}. */
    @Override
    public Optional<String> process(State state, ModuleCall<Arguments> call) {
        return call.args().mode().matches("runs|boots|restarts_watched")
                ? state.pid().map(pid -> "process " + pid)
                : Optional.empty();
    }

    @Override
    public Duration settlingTime(State state, ModuleCall<Arguments> call) {
        return call.args().mode().equals("boots") ? Duration.ofMinutes(1) : Duration.ZERO;
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<Arguments> call, Act act)
            throws Failure, InterruptedException {
        String mode = call.args().mode();
        if (act.equals(OUST)) {
            host.run(script("drop", "guest", ""));
            return ModuleCall.nothing();
        }
        if (mode.equals("asks")) {
            host.run(script(
                    "put",
                    call.args().key(),
                    host.ask("What is kept?", Optional.empty()).orElse("")));
            return ModuleCall.nothing();
        }
        if (mode.equals("tells")) {
            host.reportProgress(call.on("h3").value().orElse(""));
        }
        if (mode.startsWith("meets")) {
            host.run(script("meet", "", ""));
        }
        if (mode.equals("proves")) {
            host.run(script("flicker", "", ""));
        }
        if (mode.equals("away")) {
            host.run(script("put", "down", "yes"));
            Thread.sleep(50);
            host.run(script("drop", "down", ""));
        }
        if (mode.equals("lost") || mode.equals("lost_forever") || mode.equals("boots")) {
            host.run(script("lose", "", ""));
        }
        if (!mode.equals("idle")) {
            host.run(script("put", call.args().key(), call.args().value().orElse("")));
        }
        if (mode.equals("lost_after")) {
            host.run(script("lose", "", ""));
        }
        if (mode.startsWith("fails")) {
            throw Failure.of(Failure.Kind.FAILED, "keeping failed")
                    .why("it was told to")
                    .help("tell it otherwise");
        }
        return ModuleCall.nothing();
    }

    private static Script script(String verb, String key, String value) {
        return Script.of(verb, SOON, new Value.Text(key), new Value.Text(value));
    }

    @Override
    public Undo undo(State before, ModuleCall<Arguments> call, Change.Some<State> change) {
        String key = call.args().key();
        Step back = new Step.Run(before.value().map(v -> script("put", key, v)).orElse(script("drop", key, "")));
        return switch (call.args().mode()) {
            case "forever", "fails_forever", "lost_forever" -> new Undo.Impossible("nobody can");
            case "then" -> new Undo.Steps(List.of(back), List.of(new Step.Run(script("again", key, ""))));
            case "stays" -> new Undo.Steps(List.of(new Step.Run(script("tidy", key, ""))));
            case "kept", "fails_kept" ->
                new Undo.Steps(List.of(back), List.of(), List.of(new Step.Run(script("tidy", key, ""))));
            case "fails_stuck" -> new Undo.Steps(List.of(new Step.Run(script("refuse", key, ""))));
            default -> new Undo.Steps(List.of(back));
        };
    }

    private static SequencedMap<String, Value> fields(String name, String text) {
        SequencedMap<String, Value> fields = new LinkedHashMap<>();
        fields.put(name, new Value.Text(text));
        return fields;
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<Arguments> call) {
        return new Value.MapValue(fields("text", state.value().orElse("")));
    }

    @Override
    public Value.MapValue facts(State state) {
        SequencedMap<String, Value> fields = new LinkedHashMap<>();
        fields.put("keep.leads", new Value.Bool(state.leads()));
        return new Value.MapValue(fields);
    }

    /** Requires all hosts of the partition to be up; a guest on this host has a remedy. */
    @Override
    public GuardVerdict guard(HostAccess host, ModuleCall<Arguments> call, Act act)
            throws Failure, InterruptedException {
        for (HostAccess other : host.partitionHosts()) {
            if (read(other, "down").isPresent()) {
                return new GuardVerdict.Denied(
                        other.name() + " is down", "mend it first", new Value.MapValue(fields("down", other.name())));
            }
        }
        if (call.args().mode().equals("ousts") && read(host, "guest").isPresent()) {
            return new GuardVerdict.Denied(
                    GuardVerdict.Reason.PRECONDITION,
                    "there is a guest",
                    "wait",
                    ModuleCall.nothing(),
                    Optional.of(OUST));
        }
        return call.args().mode().equals("away")
                ? new GuardVerdict.Allowed(new Value.MapValue(fields("down", "none")))
                : GuardVerdict.UNCONDITIONAL;
    }

    /** Refuses a rollback once the host has the key {@code migrated}. */
    @Override
    public GuardVerdict guardUndo(HostAccess host, ModuleCall<Arguments> call, Act act)
            throws Failure, InterruptedException {
        return read(host, "migrated").isPresent()
                ? new GuardVerdict.Denied("the data is too new", "finish the upgrade", ModuleCall.nothing())
                : guard(host, call, act);
    }

    @Override
    public boolean mayDisrupt(Map<String, String> arguments) {
        return arguments.containsKey("mode");
    }
}
