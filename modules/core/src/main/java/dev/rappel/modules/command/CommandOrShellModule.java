package dev.rappel.modules.command;

import dev.rappel.engine.command.UserCommand;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.command.CommandState.Need;
import dev.rappel.modules.command.CommandState.Ran;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The native {@code command} and {@code shell}. A status outside {@code ok} or an unmet condition fails the task. */
public final class CommandOrShellModule<A extends Record & CommandOrShellArguments> extends CommandModule<A> {
    public CommandOrShellModule(ModuleSpec<A> spec) {
        super(spec, Set.of("rc", "stdout", "stderr", "stdout_lines", "stderr_lines", "start", "seconds"));
    }

    @Override
    protected CommandRequest request(ModuleCall<A> call) {
        A args = call.args();
        CommandOptions options = args.options();
        return new CommandRequest(
                args.commandLine().getFirst(),
                args.text(),
                call.secret().contains(args.source()),
                options.creates().map(options::resolve),
                options.removes().map(options::resolve),
                Optional.empty(),
                Optional.empty(),
                options.disrupts(),
                options.readOnly() && !disruptions(args, Optional.empty()).showsInterruption(),
                options.deadline(),
                options.ok().getFirst());
    }

    @Override
    protected CommandDisruptions disruptions(A args, Optional<LocalScript> script) {
        List<String> line = args.commandLine();
        UserCommand command = new UserCommand(line, args.options().stdin().orElse(""), "", Map.of());
        return CommandDisruptions.of(
                command, String.join(" ", line), script, args.options().disrupts());
    }

    @Override
    protected Optional<ObservationMethod.Scripted<Need>> conditionCheck(ModuleCall<A> call) {
        CommandOptions options = call.args().options();
        boolean unconditional = !options.conditional() && options.chdir().isEmpty();
        if (unconditional || request(call).readOnly()) {
            return Optional.empty();
        }
        return Optional.of(new ObservationMethod.Scripted<>(
                CommandScript.needed(call), reply -> CommandScript.read(options, reply)));
    }

    /** The check stops at its first finding, so a skip that was observed may be due to the path that changes. */
    @Override
    protected Need predictNeed(Need observed, A args, Optional<Boolean> creates, Optional<Boolean> removes) {
        if (creates.isEmpty() && removes.isEmpty()) {
            return observed;
        }
        boolean isSkipped = creates.orElse(false) || !removes.orElse(true);
        return isSkipped ? new Need.No() : new Need.Yes();
    }

    /** {@code unless} runs a user's command, which may depend on any state of the host. */
    @Override
    public boolean seesAnything(ModuleCall<A> call) {
        return super.seesAnything(call) || call.args().options().unless().isPresent();
    }

    @Override
    public List<String> removals(ModuleCall<A> call) {
        return pathKind(call).equals(Optional.of(Act.Kind.REMOVE))
                ? List.of(subject(call, Optional.empty()))
                : List.of();
    }

    @Override
    protected Optional<Act.Kind> pathKind(ModuleCall<A> call) {
        CommandOptions options = call.args().options();
        return options.creates()
                .map(_ -> Act.Kind.CREATE)
                .or(() -> options.removes().map(_ -> Act.Kind.REMOVE));
    }

    @Override
    public Change<CommandState> diff(CommandState state, ModuleCall<A> call) {
        if (state.ran().isEmpty()) {
            return super.diff(state, call);
        }
        Ran ran = state.ran().get();
        CommandOptions options = call.args().options();
        CommandRequest request = request(call);
        if (request.readOnly() && !options.ok().contains(ran.status())) {
            List<String> errors = CommandResultFormat.last(ran.err());
            return new Change.Blocked<>(
                    CommandResultFormat.ended(request.shown(), ran) + (errors.isEmpty() ? "" : ": " + errors.getLast()),
                    "if this status is not an error, add it to `ok`",
                    Change.Lifted.BY_ACTS);
        }
        // `removes` is not verified: many commands only need the file.
        boolean promises = options.creates().isPresent() || options.unless().isPresent();
        if (promises && state.need() instanceof Need.Yes) {
            String condition = options.creates().isPresent() ? "creates" : "unless";
            return new Change.Blocked<>(
                    "the command ran, but `" + condition + "` is still not satisfied",
                    "correct the condition, or every run of the playbook will repeat the command");
        }
        return new Change.None<>();
    }

    @Override
    protected List<Effect> effects(A args, CommandDisruptions disruptions) {
        return disruptions.nativeEffects();
    }

    @Override
    protected Script runScript(ModuleCall<A> call, Optional<LocalScript> script) {
        return CommandScript.run(call);
    }

    @Override
    protected Ran run(HostAccess host, Script script, List<Effect> effects, CommandDisruptions disruptions, int success)
            throws Failure, InterruptedException {
        boolean mayRebootMember = effects.contains(new Disruption.MayReboot()) && host.interruptsMembers();
        Ran ran = mayRebootMember || disruptions.awaitsRebootAnywhere()
                ? CommandRunner.runAndAwaitReboot(host, script, success, disruptions.rebootsLater())
                : CommandRunner.run(host, script);
        return CommandResultFormat.trimmed(ran);
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<A> call, Act act) throws Failure, InterruptedException {
        Value.MapValue result = super.act(host, call, act);
        Ran ran = CommandResultFormat.read(result);
        if (!call.args().options().ok().contains(ran.status())) {
            CommandRequest request = request(call);
            throw CommandResultFormat.failure(request.secret() ? "the command" : "`" + request.shown() + "`", ran);
        }
        return result;
    }

    @Override
    public boolean isRepeatable(ModuleCall<A> call) {
        return call.args().options().conditional() || call.args().options().repeatable();
    }

    @Override
    public Value.MapValue result(CommandState state, ModuleCall<A> call) {
        return CommandResultFormat.full(state.ran().orElse(new Ran(0, "", "", "", 0)));
    }

    @Override
    public Value.MapValue blockedResult(CommandState state, ModuleCall<A> call) {
        return state.ran().map(CommandResultFormat::full).orElseGet(ModuleCall::nothing);
    }
}
