package dev.rappel.engine.run;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.OnlyModule;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ServiceCluster;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.UndoInspection;
import dev.rappel.engine.module.UnitController;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A service on {@link KeyValueHosts} that, like Redis, rewrites its file on every member when the leader changes. The
 * key {@code conf} is the file, {@code memory} is what the process has loaded, and {@code leader} marks the leader.
 */
final class RewritingService implements ServiceGuard {
    static final List<String> HOSTS = List.of("h1", "h2", "h3");

    private static final Act HAND_OVER = Act.quiet(Act.Kind.CHANGE, "leadership", "hand over");
    private static final Disruption.Unit UNIT = new Disruption.Unit("db");

    /** The edits, restarts and handovers, such as {@code h1 edit}, in order. */
    final List<String> history = Collections.synchronizedList(new ArrayList<>());

    /** Receives each entry of the {@link #history} once it has taken effect. */
    Consumer<String> afterStep = _ -> {};

    boolean handoverFails;

    private final KeyValueHosts hosts;

    RewritingService(KeyValueHosts hosts) {
        this.hosts = hosts;
        for (String host : HOSTS) {
            hosts.of(host).putAll(Map.of("conf", "size=1\n", "memory", "size=1\n"));
        }
        hosts.of("h1").put("leader", "yes");
        hosts.onPut = (host, key) -> {
            if (key.equals("db") && !isDown(host)) {
                hosts.of(host).put("memory", value(host, "conf"));
            }
            if (key.equals("db") || key.equals("conf")) {
                step(host + " " + (key.equals("conf") ? "edit" : value(host, "db")));
            }
        };
    }

    Modules modules() {
        return Modules.from(List.of(
                        new OnlyModule(new KeepModule()),
                        new OnlyModule(new LineModule()),
                        new OnlyModule(new ControlModule())))
                .guardedBy(List.of(this));
    }

    String value(String host, String key) {
        return hosts.of(host).getOrDefault(key, "");
    }

    /** Moves the leadership, and writes every member's settings and the new leader's name to its file. */
    void failOverTo(String successor) {
        for (String host : HOSTS) {
            hosts.of(host).remove("leader");
            hosts.of(host).put("conf", withLine(value(host, "memory"), "leader=" + successor));
        }
        hosts.of(successor).put("leader", "yes");
    }

    private void step(String text) {
        history.add(text);
        afterStep.accept(text);
    }

    private boolean isDown(String host) {
        return value(host, "db").equals("stop");
    }

    private static String withLine(String file, String line) {
        String name = line.substring(0, line.indexOf('=') + 1);
        return file.contains(name) ? file.replaceAll(name + ".*", line) : file + line + "\n";
    }

    private static Step put(String key, String value) {
        return new Step.Run(Script.of("put", Duration.ofSeconds(5), new Value.Text(key), new Value.Text(value)));
    }

    private static String read(HostAccess host, String key) throws Failure, InterruptedException {
        return new String(host.read(key, 1000).orElse(new byte[0]), StandardCharsets.UTF_8);
    }

    @Override
    public String service() {
        return "db";
    }

    @Override
    public boolean mayRewriteConfig() {
        return true;
    }

    @Override
    public Script detection(String host, List<Disruption.Target> targets, GuardSettings settings) {
        return Script.of(":", Duration.ofMinutes(1));
    }

    @Override
    public List<ServiceMember> affectedMembers(
            HostAccess host, List<Disruption.Target> targets, GuardSettings settings, ScriptResult detected) {
        boolean affected = targets.contains(UNIT) || targets.contains(new Disruption.WholeHost());
        return affected && !isDown(host.name()) ? List.of(new Member()) : List.of();
    }

    private final class Member implements ServiceMember {
        @Override
        public Optional<String> clusterId() {
            return Optional.of("a");
        }

        @Override
        public Optional<ServiceCluster> cluster(HostAccess host) {
            return Optional.of(ServiceCluster.UNSHARED);
        }

        @Override
        public String unit() {
            return UNIT.name();
        }

        @Override
        public boolean isLeader(HostAccess host) {
            return hosts.of(host.name()).containsKey("leader");
        }

        @Override
        public boolean handoverRewritesConfig() {
            return true;
        }

        @Override
        public boolean isStartedBy(Disruption.Target target) {
            return target.equals(UNIT);
        }

        @Override
        public GuardVerdict canSpare(HostAccess host, Situation situation) {
            if (situation.purpose() != Purpose.PLAN && HOSTS.stream().anyMatch(RewritingService.this::isDown)) {
                return new GuardVerdict.Denied("a member is down", "", ModuleCall.nothing());
            }
            return isLeader(host)
                    ? new GuardVerdict.Denied(
                            GuardVerdict.Reason.LEADER, "it leads", "", ModuleCall.nothing(), Optional.of(HAND_OVER))
                    : new GuardVerdict.Allowed(ModuleCall.nothing());
        }

        @Override
        public void prepare(HostAccess host, Act remedy) throws Failure {
            if (handoverFails) {
                throw Failure.of(Failure.Kind.FAILED, "the handover failed");
            }
            failOverTo(host.name().equals("h2") ? "h3" : "h2");
            step(host.name() + " handover");
        }

        @Override
        public boolean awaitBack(HostAccess host) {
            return !isDown(host.name());
        }
    }

    /** Sets one line of the file. With {@code command}, it is a command that cannot be observed or rolled back. */
    static final class LineModule implements Module<LineModule.Line, String> {
        record Line(
                String text,
                @DefaultValue("false") boolean command,
                @DefaultValue("conf") String path) {}

        @Override
        public ModuleSpec<Line> spec() {
            return ModuleSpec.of("line", Line.class, "A line is set.", "")
                    .results(new DeclaredOutput(
                            "edited", ValueType.Simple.BOOL, "Whether the command changed the file."));
        }

        @Override
        public ObservationMethod<String> observe(ModuleCall<Line> call) {
            return new ObservationMethod.Direct<>(host -> read(host, "conf"));
        }

        @Override
        public String predict(String file, ModuleCall<Line> call, List<Act> earlier) {
            return earlier.stream()
                    .flatMap(act -> act.difference().stream())
                    .map(difference -> ((Value.Scalar) difference.after()).written())
                    .reduce(file, (_, later) -> later);
        }

        @Override
        public Change<String> diff(String file, ModuleCall<Line> call) {
            String edited = withLine(file, call.args().text());
            if (call.args().command()) {
                return call.done().isPresent()
                        ? new Change.None<>()
                        : new Change.Some<>(List.of(Act.quiet(Act.Kind.CHANGE, "sed", "runs")), file, Set.of("edited"));
            }
            Act.Difference difference = new Act.Difference(new Value.Text(file), new Value.Text(edited));
            Act act = new Act(
                    Act.Kind.CHANGE,
                    call.args().path(),
                    "",
                    Optional.of(difference),
                    false,
                    List.of(put("conf", edited)));
            return edited.equals(file) ? new Change.None<>() : new Change.Some<>(List.of(act), edited, Set.of());
        }

        @Override
        public boolean changesAnything(ModuleCall<Line> call, List<Act> acts) {
            return call.args().command();
        }

        @Override
        public Value.MapValue act(HostAccess host, ModuleCall<Line> call, Act act)
                throws Failure, InterruptedException {
            String file = read(host, "conf");
            String edited = withLine(file, call.args().text());
            if (!edited.equals(file)) {
                StepRunner.run(host, "cannot edit", List.of(put("conf", edited)));
            }
            return edited(!edited.equals(file));
        }

        @Override
        public Undo undo(String before, ModuleCall<Line> call, Change.Some<String> change) {
            return call.args().command()
                    ? new Undo.Impossible("it is a command")
                    : new Undo.Steps(List.of(
                            put("conf", before),
                            UndoInspection.step(Script.of(
                                    "inspect",
                                    Duration.ofSeconds(5),
                                    new Value.Text("conf"),
                                    new Value.Text(before)))));
        }

        @Override
        public Value.MapValue result(String file, ModuleCall<Line> call) {
            return call.done().orElseGet(() -> edited(false));
        }

        private static Value.MapValue edited(boolean edited) {
            return new Value.MapValue(new LinkedHashMap<>(Map.of("edited", new Value.Bool(edited))));
        }
    }

    /** Restarts, stops or starts a unit. */
    static final class ControlModule implements UnitController<ControlModule.Control, Boolean> {
        record Control(String verb, @DefaultValue("db") String unit) {}

        @Override
        public ModuleSpec<Control> spec() {
            return ModuleSpec.of("control", Control.class, "A unit is controlled.", "");
        }

        @Override
        public ObservationMethod<Boolean> observe(ModuleCall<Control> call) {
            return new ObservationMethod.Direct<>(_ -> call.done().isPresent());
        }

        @Override
        public Change<Boolean> diff(Boolean done, ModuleCall<Control> call) {
            Control args = call.args();
            Disruption.Unit unit = new Disruption.Unit(args.unit());
            Effect effect = switch (args.verb()) {
                case "start" -> new ServiceStart(unit);
                case "stop" -> new Disruption(unit, Disruption.Extent.LASTING);
                default -> new Disruption(unit, Disruption.Extent.TEMPORARY);
            };
            Act.Kind kind = effect instanceof Disruption ? Act.Kind.INTERRUPT : Act.Kind.CHANGE;
            Act act = Act.quiet(kind, args.unit(), args.verb(), put(args.unit(), args.verb()))
                    .withAddedEffects(List.of(effect));
            return done ? new Change.None<>() : new Change.Some<>(List.of(act), true, Set.of());
        }

        @Override
        public Value.MapValue act(HostAccess host, ModuleCall<Control> call, Act act)
                throws Failure, InterruptedException {
            StepRunner.run(host, "cannot control the unit", act.steps());
            return ModuleCall.nothing();
        }

        @Override
        public Undo undo(Boolean before, ModuleCall<Control> call, Change.Some<Boolean> change) {
            return new Undo.Steps(List.of(), List.of(put(call.args().unit(), "restart")));
        }

        @Override
        public Value.MapValue result(Boolean state, ModuleCall<Control> call) {
            return ModuleCall.nothing();
        }

        @Override
        public boolean mayDisrupt(Map<String, String> arguments) {
            return true;
        }
    }
}
