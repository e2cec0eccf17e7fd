package dev.rappel.ansible.fallback;

import dev.rappel.ansible.bridge.InstalledModule;
import dev.rappel.ansible.vars.HostScope;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.CommandLike;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HiddenContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Remover;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.resolve.RegisteredResultBuilder;
import dev.rappel.engine.plan.resolve.ResultJudge;
import dev.rappel.engine.plan.resolve.VariableReader;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * One task's module, executed by ansible-core. To the engine it is a command: it may change anything, takes turns on
 * the members of a cluster, and cannot be rolled back.
 *
 * @param preview Rappel's own implementation, if the task has only an argument that it lacks
 * @param variables present during a call
 */
public record FallbackModule(
        InstalledModule installed, Optional<NativePreview<?, ?>> preview, Optional<HostScope> variables)
        implements CommandLike<FallbackArguments, FallbackState>,
                Remover<FallbackArguments, FallbackState>,
                VariableReader {

    static final ModuleSpec<FallbackArguments> SIGNATURE =
            ModuleSpec.of("fallback", FallbackArguments.class, "Runs a module of the installed ansible-core.", "");

    /** The modules that execute what the user has written, instead of ensuring a state. */
    private static final Pattern COMMAND_NAME =
            Pattern.compile("(.*[._])?(command|shell|raw|script|expect|exec|query|uri)");

    public FallbackModule(InstalledModule installed, Optional<NativePreview<?, ?>> preview) {
        this(installed, preview, Optional.empty());
    }

    @Override
    public ModuleSpec<FallbackArguments> spec() {
        return SIGNATURE.implementedBy(installed.specName(), () -> this);
    }

    @Override
    public Module<?, ?> withVariables(NameBindings bindings) {
        return new FallbackModule(installed, preview, Optional.of((HostScope) bindings));
    }

    @Override
    public ObservationMethod<FallbackState> observe(ModuleCall<FallbackArguments> call) {
        if (call.done().isPresent()) {
            return new ObservationMethod.Known<>(
                    new FallbackState.Done(call.done().get()));
        } else if (preview.isPresent()) {
            return new ObservationMethod.Direct<>(
                    host -> new FallbackState.Previewed(preview.get().observe(host, call.args())));
        } else if (usesCheckMode()) {
            return new ObservationMethod.Direct<>(host -> {
                Value.MapValue result = execution(host, call).check();
                return new FallbackState.Checked(result, DiffPrivacy.isPrivate(host, call.args(), result));
            });
        }
        return new ObservationMethod.Known<>(new FallbackState.Unknown());
    }

    private boolean usesCheckMode() {
        return installed.resolve() instanceof InstalledModule.Found found && found.hasSafeCheckMode();
    }

    @Override
    public FallbackState predict(FallbackState observed, ModuleCall<FallbackArguments> call, List<Act> earlier) {
        return switch (observed) {
            case FallbackState.Previewed(var own) -> new FallbackState.Previewed(own.after(earlier));
            case FallbackState.Checked _
            when earlier.stream().anyMatch(act -> act.kind().changes()) -> new FallbackState.Unknown();
            default -> observed;
        };
    }

    @Override
    public Change<FallbackState> diff(FallbackState state, ModuleCall<FallbackArguments> call) {
        FallbackActs acts = new FallbackActs(installed.name(), call.args());
        return switch (state) {
            case FallbackState.Done _ -> new Change.None<>();
            case FallbackState.Unknown _ -> change(usesCheckMode() ? acts.unchecked() : acts.unknown(), state);
            // Some modules fail only in check mode, so the real run decides.
            case FallbackState.Checked(var result, var _)
            when RegisteredResultBuilder.isTrue(result, ResultJudge.FAILED) ->
                change(acts.unchecked().withNote("its check mode fails: " + firstLine(result.fields())), state);
            case FallbackState.Checked(var result, var isPrivate) ->
                RegisteredResultBuilder.isTrue(result, ResultJudge.CHANGED)
                                && !call.args().checkMode()
                        ? new Change.Some<>(List.of(acts.checked(result, isPrivate)), state, Set.of("the result"))
                        : new Change.None<>();
            case FallbackState.Previewed(var own) ->
                switch (own.change()) {
                    case Change.Blocked<?> blocked ->
                        new Change.Blocked<>(blocked.why(), blocked.help(), blocked.lifted());
                    case Change.Some<?> some
                    when !changing(some).isEmpty() -> change(acts.previewed(changing(some)), state);
                    default -> change(acts.unknown(), state);
                };
        };
    }

    private static String firstLine(Map<String, Value> result) {
        return result.get("msg") instanceof Value.Text(String text)
                ? text.lines().findFirst().orElse("")
                : "";
    }

    private static List<Act> changing(Change.Some<?> change) {
        return change.acts().stream().filter(act -> act.kind().changes()).toList();
    }

    private static Change<FallbackState> change(Act act, FallbackState state) {
        return new Change.Some<>(List.of(act), state, Set.of(ResultJudge.CHANGED));
    }

    @Override
    public GuardVerdict guard(HostAccess host, ModuleCall<FallbackArguments> call, Act act)
            throws Failure, InterruptedException {
        return preview.isPresent() ? preview.get().guard(host, call.args(), act) : GuardVerdict.UNCONDITIONAL;
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<FallbackArguments> call, Act act)
            throws Failure, InterruptedException {
        Value.MapValue result = execution(host, call).run();
        host.reportOutcome(new FallbackActs(installed.name(), call.args()).outcome(HiddenContent.hidesFile(act)));
        return result;
    }

    private TaskExecution execution(HostAccess host, ModuleCall<FallbackArguments> call) {
        return new TaskExecution(installed, host, call, variables.orElseThrow());
    }

    /** Any module but a command is expected to be idempotent, as in Ansible. */
    @Override
    public boolean isRepeatable(ModuleCall<FallbackArguments> call) {
        Map<String, Value> arguments = call.args().arguments();
        if (!COMMAND_NAME.matcher(installed.name()).matches() || call.args().checkMode()) {
            return true;
        } else if (arguments.containsKey("creates") || arguments.containsKey("removes")) {
            return true;
        }
        return installed.name().matches("(.*[._])?uri")
                && arguments.getOrDefault("method", new Value.Text("GET")) instanceof Value.Text(String method)
                && method.matches("(?i)GET|HEAD|OPTIONS");
    }

    @Override
    public Undo undo(FallbackState before, ModuleCall<FallbackArguments> call, Change.Some<FallbackState> change) {
        return new Undo.Impossible(PlannedOutcome.EXECUTED_BY_ANSIBLE);
    }

    @Override
    public Value.MapValue result(FallbackState state, ModuleCall<FallbackArguments> call) {
        return switch (state) {
            case FallbackState.Done(var result) -> result;
            case FallbackState.Checked(var result, var _) -> result;
            default -> ModuleCall.nothing();
        };
    }

    /** Shows the module's warnings and deprecation notices. */
    @Override
    public Optional<Message> message(FallbackState state, ModuleCall<FallbackArguments> call) {
        return ModuleWarnings.of(result(state, call)).map(text -> new Message(text, 0));
    }

    @Override
    public List<String> removals(ModuleCall<FallbackArguments> call) {
        return preview.map(own -> own.removals(call.args())).orElse(List.of());
    }

    @Override
    public boolean seesAnything(ModuleCall<FallbackArguments> call) {
        return usesCheckMode();
    }

    @Override
    public boolean changesAnything(ModuleCall<FallbackArguments> call, List<Act> acts) {
        return true;
    }

    @Override
    public boolean mayDisrupt(Map<String, String> arguments) {
        return preview.filter(NativePreview::mayDisrupt).isPresent()
                || (arguments.containsKey("disrupts") && mayDisruptAnything(arguments));
    }

    @Override
    public boolean mayDisruptAnything(Map<String, String> arguments) {
        return !arguments.getOrDefault("disrupts", "").matches("[\"']?" + FallbackArguments.NONE + "[\"']?");
    }
}
