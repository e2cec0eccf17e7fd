package dev.rappel.engine.run;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Approval;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.MachineIdentity;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.OnlyModule;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ServiceClient;
import dev.rappel.engine.module.ServiceIdentity;
import dev.rappel.engine.module.ServiceReplacement;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A module whose act cannot be observed as done, like a command or a forced restart. */
final class ActionModule implements Module<ActionModule.Arguments, Boolean> {
    private static final Disruption OUTAGE = new Disruption(new Disruption.WholeHost(), Disruption.Extent.OUTAGE);

    /** Reads the identity of a service from the key {@code cluster}. */
    public record Client(@DefaultValue("db") String service) implements ServiceClient {
        @Override
        public ServiceIdentity identify(HostAccess host) throws Failure, InterruptedException {
            byte[] id = host.read("cluster", 100).orElseThrow(() -> Failure.of(Failure.Kind.FAILED, "down"));
            return new ServiceIdentity(service, new String(id, StandardCharsets.UTF_8), true);
        }

        /** Reads an ID and an address from the key {@code machine}. */
        @Override
        public Optional<MachineIdentity> machine(HostAccess host) throws Failure, InterruptedException {
            return host.read("machine", 100)
                    .map(bytes -> new String(bytes, StandardCharsets.UTF_8).split(" ", -1))
                    .map(words -> new MachineIdentity(words[0], Set.of(words[1])));
        }
    }

    /**
     * @param kind {@code command}, {@code restart}, {@code revive} (the restart of a stopped unit), {@code stop}, {@code start}, {@code edit}, {@code outage},
     *     {@code restore} (an irreversible outage) or
     *     {@code role}; the last acts only where the key {@code leader} is set
     */
    public record Arguments(
            String key,
            @DefaultValue("done") String value,
            @DefaultValue("command") String kind,
            @FlattenedRecord Client client) {}

    private static final ModuleSpec<Arguments> SPEC = ModuleSpec.of("action", Arguments.class, "An action is done.", "")
            .results(new DeclaredOutput("output", ValueType.Simple.TEXT, "What it returned."));

    static final Modules WITH_KEEP =
            Modules.from(List.of(new OnlyModule(new KeepModule()), new OnlyModule(new ActionModule())));

    @Override
    public ModuleSpec<Arguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<Boolean> observe(ModuleCall<Arguments> call) {
        if (isObservable(call.args())) {
            return new ObservationMethod.Direct<>(host -> !Arrays.equals(
                    host.read(call.args().key(), 100).orElseThrow(),
                    call.args().value().getBytes(StandardCharsets.UTF_8)));
        }
        return new ObservationMethod.Direct<>(host -> call.done().isEmpty()
                && (!call.args().kind().equals("role")
                        || host.read("leader", 100).isPresent()));
    }

    @Override
    public Change<Boolean> diff(Boolean needed, ModuleCall<Arguments> call) {
        Arguments args = call.args();
        Act act = Act.quiet(
                args.kind().matches("restart|stop") ? Act.Kind.INTERRUPT : Act.Kind.CHANGE,
                isObservable(args) ? args.key() : args.kind(),
                "runs",
                put(args, args.value()));
        List<Effect> effects = switch (args.kind()) {
            case "role" -> List.of(Approval.FOLLOWS_ROLE);
            case "revive" -> List.of(new ServiceStart(new Disruption.Unit(args.key())));
            case "outage" -> List.of(OUTAGE);
            case "restore" -> List.of(OUTAGE, new ServiceReplacement());
            case "stop" -> List.of(new Disruption(new Disruption.Unit(args.key()), Disruption.Extent.LASTING));
            default -> List.of();
        };
        return needed
                ? new Change.Some<>(List.of(act.withAddedEffects(effects)), false, Set.of("output"))
                : new Change.None<>();
    }

    private static boolean isObservable(Arguments args) {
        return args.kind().matches("stop|start|edit");
    }

    private static Step put(Arguments args, String value) {
        return new Step.Run(Script.of("put", Duration.ofSeconds(5), new Value.Text(args.key()), new Value.Text(value)));
    }

    @Override
    public boolean mayDisrupt(Map<String, String> arguments) {
        return arguments.getOrDefault("kind", "").matches("restart|stop");
    }

    @Override
    public boolean changesAnything(ModuleCall<Arguments> call, List<Act> acts) {
        return !call.args().kind().equals("role");
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<Arguments> call, Act act)
            throws Failure, InterruptedException {
        StepRunner.run(host, "it failed", act.steps());
        return output("output-of-" + host.name());
    }

    @Override
    public Undo undo(Boolean before, ModuleCall<Arguments> call, Change.Some<Boolean> change) {
        return call.args().kind().matches("command|restore")
                ? new Undo.Impossible("it is a " + call.args().kind())
                : new Undo.Nothing();
    }

    @Override
    public Value.MapValue result(Boolean state, ModuleCall<Arguments> call) {
        return call.done().orElseGet(() -> output(""));
    }

    private static Value.MapValue output(String text) {
        return new Value.MapValue(new LinkedHashMap<>(Map.of("output", new Value.Text(text))));
    }
}
