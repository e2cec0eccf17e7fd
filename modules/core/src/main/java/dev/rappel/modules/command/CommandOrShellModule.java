package dev.rappel.modules.command;

import dev.rappel.engine.command.ServiceControl;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.CommandLike;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.HiddenContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Remover;
import dev.rappel.engine.module.ResumePoint;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.UnitController;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.command.CommandState.Need;
import dev.rappel.modules.command.CommandState.Ran;
import dev.rappel.modules.host.EarlierReboot;
import dev.rappel.modules.systemd.UnitName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The common base of {@code command} and {@code shell}. */
public final class CommandOrShellModule<A extends Record & CommandOrShellArguments>
        implements CommandLike<A, CommandState>, Remover<A, CommandState>, UnitController<A, CommandState> {
    private static final Set<String> RESULT =
            Set.of("rc", "stdout", "stderr", "stdout_lines", "stderr_lines", "start", "seconds");
    private static final int MAX_OUTPUT_LINES = 20;

    private final ModuleSpec<A> spec;

    public CommandOrShellModule(ModuleSpec<A> spec) {
        this.spec = spec;
    }

    @Override
    public ModuleSpec<A> spec() {
        return spec;
    }

    @Override
    public ObservationMethod<CommandState> observe(ModuleCall<A> call) {
        return call.resumed().isPresent()
                        && CommandDisruptions.of(call.args())
                                .onlyReboots(call.args().text())
                ? EarlierReboot.observe(
                        call, new CommandState(new Need.RebootBegun(), Optional.empty()), observeCommand(call))
                : observeCommand(call);
    }

    private ObservationMethod<CommandState> observeCommand(ModuleCall<A> call) {
        CommandOptions args = call.args().options();
        if (isReadOnly(call.args())) {
            return new ObservationMethod.Direct<>(host -> new CommandState(
                    new Need.Yes(),
                    Optional.of(CommandResultFormat.trimmed(CommandRunner.run(host, CommandScript.run(call))))));
        }
        Optional<Ran> ran = call.done().map(CommandResultFormat::read);
        boolean unconditional = !args.conditional() && args.chdir().isEmpty();
        if (ran.isEmpty() && args.interrupted().isPresent() && !args.disruptsHost()) {
            String unit = UnitName.withType(args.interrupted().get());
            return new ObservationMethod.Direct<>(host -> {
                Need need =
                        unconditional ? new Need.Yes() : CommandScript.read(args, host.run(CommandScript.needed(call)));
                boolean missing = need instanceof Need.Yes && DisruptedUnitCheck.isMissingEverywhere(host, unit);
                return new CommandState(missing ? new Need.MissingUnit(unit) : need, ran);
            });
        }
        if (unconditional) {
            return new ObservationMethod.Known<>(new CommandState(new Need.Yes(), ran));
        }
        return new ObservationMethod.Scripted<>(
                CommandScript.needed(call), reply -> new CommandState(CommandScript.read(args, reply), ran));
    }

    @Override
    public CommandState predict(CommandState observed, ModuleCall<A> call, List<Act> earlier) {
        CommandOptions args = call.args().options();
        if (isReadOnly(call.args()) || observed.need() instanceof Need.RebootBegun) {
            return observed;
        }
        Need need = observed.need();
        if (need instanceof Need.MissingDirectory(String directory)
                && PlannedPathCheck.willExist(directory, earlier).orElse(false)) {
            need = new Need.Yes();
        }
        if (args.creates().isPresent()) {
            Optional<Boolean> made =
                    PlannedPathCheck.willExist(path(args, args.creates().get()), earlier);
            if (made.isPresent()) {
                need = made.get() ? new Need.No() : new Need.Yes();
            }
        }
        if (args.removes().isPresent()) {
            Optional<Boolean> made =
                    PlannedPathCheck.mayExist(path(args, args.removes().get()), earlier);
            if (made.isPresent()) {
                need = made.get() ? new Need.Yes() : new Need.No();
            }
        }
        return new CommandState(need, observed.ran());
    }

    /**
     * Whether the task may depend on arbitrary host state, as it does when {@code unless} runs a user-supplied
     * command.
     */
    @Override
    public boolean seesAnything(ModuleCall<A> call) {
        return isReadOnly(call.args()) || call.args().options().unless().isPresent();
    }

    @Override
    public boolean mayChangeHost(ModuleCall<A> call) {
        return !isReadOnly(call.args());
    }

    @Override
    public boolean changesAnything(ModuleCall<A> call, List<Act> acts) {
        return !isReadOnly(call.args());
    }

    @Override
    public List<String> removals(ModuleCall<A> call) {
        return kind(call.args().options()) == Act.Kind.REMOVE ? List.of(subject(call)) : List.of();
    }

    @Override
    public Change<CommandState> diff(CommandState state, ModuleCall<A> call) {
        CommandOptions args = call.args().options();
        if (isReadOnly(call.args())) {
            Ran ran = state.ran().orElseThrow();
            return args.ok().contains(ran.status())
                    ? new Change.None<>()
                    : new Change.Blocked<>(
                            CommandResultFormat.ended(shown(call), ran)
                                    + last(ran.err()).stream()
                                            .map(l -> ": " + l)
                                            .reduce("", (_, l) -> l),
                            "if this status is not an error, add it to `ok`",
                            Change.Lifted.BY_ACTS);
        }
        if (state.ran().isPresent()) {
            return verify(state, args);
        }
        return switch (state.need()) {
            case Need.No _ -> new Change.None<>();
            case Need.MissingDirectory(String directory) ->
                new Change.Blocked<>(
                        "the working directory " + directory + " does not exist",
                        "create it first, or correct `chdir`",
                        Change.Lifted.BY_ACTS);
            case Need.RebootBegun _ ->
                new Change.Some<>(List.of(EarlierReboot.FINISH), new CommandState(new Need.No(), state.ran()), RESULT);
            case Need.MissingUnit(String unit) -> DisruptedUnitCheck.blocked(unit);
            case Need.Yes _ -> {
                Act act = Act.quiet(
                        kind(args),
                        subject(call),
                        "runs "
                                + shown(call)
                                + args.interrupted()
                                        .map(name -> "\nmay interrupt "
                                                + (args.disruptsHost() ? "the host" : UnitName.withType(name)))
                                        .orElse(""),
                        new Step.Run(CommandScript.run(call)));
                if (act.kind() == Act.Kind.REMOVE) {
                    act = act.withEffects(List.of(new PlannedPathCheck.PossibleRemoval()));
                }
                yield new Change.Some<>(
                        List.of(act.withAddedEffects(List.of(HiddenContent.ARGUMENTS))
                                .withAddedEffects(args.disruption().stream().toList())
                                .withAddedEffects(
                                        CommandDisruptions.of(call.args()).nativeEffects())),
                        new CommandState(new Need.No(), state.ran()),
                        RESULT);
            }
        };
    }

    /** A command that interrupts something never runs during planning, whatever the task says. */
    private static boolean isReadOnly(CommandOrShellArguments command) {
        return command.options().readOnly() && !CommandDisruptions.of(command).showsInterruption();
    }

    /**
     * Verifies {@code creates} or {@code unless} after the command has run. {@code removes} is not
     * verified.
     */
    private static Change<CommandState> verify(CommandState state, CommandOptions args) {
        boolean promises = args.creates().isPresent() || args.unless().isPresent();
        return promises && state.need() instanceof Need.Yes
                ? new Change.Blocked<>(
                        "the command ran, but `"
                                + (args.creates().isPresent() ? "creates" : "unless")
                                + "` is still not satisfied",
                        "correct the condition, or every run of the playbook will repeat the command")
                : new Change.None<>();
    }

    private static Act.Kind kind(CommandOptions args) {
        if (args.creates().isPresent()) {
            return Act.Kind.CREATE;
        }
        if (args.removes().isPresent()) {
            return Act.Kind.REMOVE;
        }
        return args.interrupted().isPresent() ? Act.Kind.INTERRUPT : Act.Kind.CHANGE;
    }

    private static String subject(ModuleCall<? extends CommandOrShellArguments> call) {
        CommandOptions args = call.args().options();
        if (args.creates().isPresent() && !call.secret().contains("creates")) {
            return path(args, args.creates().get());
        }
        if (args.removes().isPresent() && !call.secret().contains("removes")) {
            return path(args, args.removes().get());
        }
        return isSecret(call) ? "a command" : call.args().commandLine().getFirst();
    }

    private static String path(CommandOptions args, String written) {
        return written.matches("(?s)~?/.*") || args.chdir().isEmpty()
                ? written
                : args.chdir().get() + "/" + written;
    }

    private static boolean isSecret(ModuleCall<? extends CommandOrShellArguments> call) {
        return call.secret().contains(call.args().source());
    }

    /** The command for display, or a placeholder if it contains a secret. */
    private static String shown(ModuleCall<? extends CommandOrShellArguments> call) {
        return isSecret(call)
                ? "a command containing a secret, visible in the host's process list while it runs"
                : call.args().text();
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<A> call, Act act) throws Failure, InterruptedException {
        CommandOptions options = call.args().options();
        Script script = CommandScript.run(call);
        int success = options.ok().getFirst();
        if (EarlierReboot.isFinishedBy(act)) {
            return CommandResultFormat.write(CommandRunner.finishReboot(host, call, script.deadline(), success));
        }
        CommandDisruptions disruptions = CommandDisruptions.of(call.args());
        boolean awaitsReboot = disruptions.awaitsRebootAnywhere()
                || (host.interruptsMembers() && act.effects().contains(new Disruption.MayReboot()));
        InterruptionWatch watch = InterruptionWatch.before(host, act, disruptions, script.deadline());
        Ran ran = CommandResultFormat.trimmed(
                awaitsReboot
                        ? CommandRunner.runAndAwaitReboot(host, script, success, disruptions.rebootsLater())
                        : CommandRunner.run(host, script));
        watch.await();
        if (!options.ok().contains(ran.status())) {
            throw CommandResultFormat.failure(isSecret(call) ? "the command" : "`" + shown(call) + "`", ran);
        }
        return CommandResultFormat.write(ran);
    }

    @Override
    public ObservationMethod<Optional<ResumePoint>> resumePoint(ModuleCall<A> call, Act act) {
        return EarlierReboot.resumePoint(act, CommandScript.run(call).deadline());
    }

    @Override
    public List<String> startedUnits(ModuleCall<A> call) {
        return CommandDisruptions.of(call.args()).units();
    }

    @Override
    public boolean mayDisrupt(Map<String, String> arguments) {
        return CommandDisruptions.mayDeclare(arguments);
    }

    @Override
    public boolean mayDisruptAnything(Map<String, String> arguments) {
        return CommandDisruptions.declaresNothing(arguments);
    }

    @Override
    public boolean isRepeatable(ModuleCall<A> call) {
        return call.args().options().conditional() || call.args().options().repeatable();
    }

    @Override
    public boolean onlyControlsServices(ModuleCall<A> call) {
        return ServiceControl.isAllThatRuns(call.args().commandLine());
    }

    @Override
    public Undo undo(CommandState before, ModuleCall<A> call, Change.Some<CommandState> change) {
        return new Undo.Impossible("the effects of a command are unknown");
    }

    @Override
    public Value.MapValue result(CommandState state, ModuleCall<A> call) {
        return CommandResultFormat.full(state.ran().orElse(new Ran(0, "", "", "", 0)));
    }

    /** Returns the last non-blank lines of a command's output. */
    static List<String> last(String output) {
        List<String> lines = output.lines().filter(l -> !l.isBlank()).toList();
        return lines.subList(Math.max(0, lines.size() - MAX_OUTPUT_LINES), lines.size());
    }

    @Override
    public Value.MapValue blockedResult(CommandState state, ModuleCall<A> call) {
        return state.ran().map(CommandResultFormat::full).orElseGet(ModuleCall::nothing);
    }
}
