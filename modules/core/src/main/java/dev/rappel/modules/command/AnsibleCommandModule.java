package dev.rappel.modules.command;

import dev.rappel.engine.command.DisruptingCommand;
import dev.rappel.engine.command.ServiceControl;
import dev.rappel.engine.command.UserCommand;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.CommandLike;
import dev.rappel.engine.module.Detachable;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.HiddenContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Remover;
import dev.rappel.engine.module.ResumePoint;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.UndeclaredDisruption;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.command.CommandState.Ran;
import dev.rappel.modules.host.EarlierReboot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Ansible's {@code command}, {@code shell}, {@code raw} and {@code script}. A command that fails is a result, which
 * the task's conditions may accept. What the command line stops or restarts is guarded without being declared.
 */
public final class AnsibleCommandModule<A extends Record & AnsibleCommand>
        implements CommandLike<A, AnsibleCommandState>,
                Detachable,
                Remover<A, AnsibleCommandState>,
                UserCommand.Source<A, AnsibleCommandState> {
    public static final ModuleSpec<AnsibleCommandArguments> COMMAND = ModuleSpec.of(
            "ansible.builtin.command", AnsibleCommandArguments.class, "Runs a command without a shell.", """
            - command: appctl init
            """);

    public static final ModuleSpec<AnsibleShellArguments> SHELL =
            ModuleSpec.of("ansible.builtin.shell", AnsibleShellArguments.class, "Runs a shell script.", """
            - shell: dpkg -l > /srv/packages.txt
            """);

    public static final ModuleSpec<AnsibleRawArguments> RAW = ModuleSpec.of(
            "ansible.builtin.raw", AnsibleRawArguments.class, "Runs a command line in the login shell.", """
            - raw: uptime
            """);

    public static final ModuleSpec<AnsibleScriptArguments> SCRIPT = ModuleSpec.of(
            "ansible.builtin.script", AnsibleScriptArguments.class, "Runs a local script on the host.", """
            - script: setup.sh --all
            """);

    private final ModuleSpec<A> spec;

    /** Present if the module only starts the command. */
    private final Optional<BackgroundJob> job;

    public AnsibleCommandModule(ModuleSpec<A> spec) {
        this(spec, Optional.empty());
    }

    private AnsibleCommandModule(ModuleSpec<A> spec, Optional<BackgroundJob> job) {
        this.spec = spec;
        this.job = job;
    }

    @Override
    public AnsibleCommandModule<A> detached(Duration limit) {
        return new AnsibleCommandModule<>(spec, Optional.of(new BackgroundJob(limit)));
    }

    @Override
    public boolean isDetached() {
        return job.isPresent();
    }

    @Override
    public ModuleSpec<A> spec() {
        return spec;
    }

    @Override
    public ObservationMethod<AnsibleCommandState> observe(ModuleCall<A> call) {
        return call.resumed().isPresent()
                        && CommandDisruptions.of(call.args(), Optional.empty())
                                .onlyReboots(call.args().text())
                ? EarlierReboot.observe(call, AnsibleCommandState.REBOOT_BEGUN, observeCommand(call))
                : observeCommand(call);
    }

    private ObservationMethod<AnsibleCommandState> observeCommand(ModuleCall<A> call) {
        if (call.done().isPresent()) {
            return new ObservationMethod.Known<>(AnsibleCommandState.NEEDED.withResult(
                    CommandResultFormat.read(call.done().get())));
        }
        A args = call.args();
        if (args.safety().readOnly()
                || CommandDisruptions.interrupted(args.safety().disrupts()).isPresent()
                || args instanceof AnsibleScriptArguments) {
            return new ObservationMethod.Direct<>(host -> observe(host, call));
        }
        return args.context().isConditional()
                ? new ObservationMethod.Scripted<>(AnsibleCommandScript.check(call), AnsibleCommandModule::readPaths)
                : new ObservationMethod.Known<>(AnsibleCommandState.NEEDED);
    }

    private AnsibleCommandState observe(HostAccess host, ModuleCall<A> call) throws Failure, InterruptedException {
        A args = call.args();
        AnsibleCommandState paths = args.context().isConditional()
                ? readPaths(host.run(AnsibleCommandScript.check(call)))
                : AnsibleCommandState.NEEDED;
        Optional<LocalScript> script =
                args instanceof AnsibleScriptArguments local ? LocalScript.read(local) : Optional.empty();
        CommandDisruptions disruptions = CommandDisruptions.of(args, script);
        Optional<String> unit = disruptions.declaredUnit();
        boolean unitMissing =
                unit.isPresent() && !paths.isSkipped() && DisruptedUnitCheck.isMissingEverywhere(host, unit.get());
        AnsibleCommandState state = new AnsibleCommandState(
                paths.existing(), paths.absent(), script, unit.filter(_ -> unitMissing), Optional.empty(), false);
        boolean runsNow = isReadOnly(args, disruptions) && !state.isSkipped() && !lacksScript(state, args);
        return runsNow ? state.withResult(CommandRunner.run(host, AnsibleCommandScript.run(call, script))) : state;
    }

    private static AnsibleCommandState readPaths(ScriptResult reply) throws Failure {
        Map<String, String> paths = ScriptFactory.parseOutput(reply, "cannot determine whether the command is needed");
        return AnsibleCommandState.NEEDED.withPaths(
                Optional.ofNullable(paths.get("creates")), Optional.ofNullable(paths.get("removes")));
    }

    /** A command that starts or interrupts something never runs during planning, whatever the task says. */
    private boolean isReadOnly(AnsibleCommand args, CommandDisruptions disruptions) {
        return args.safety().readOnly()
                && job.isEmpty()
                && disruptions.found().isEmpty()
                && CommandDisruptions.interrupted(disruptions.declared()).isEmpty();
    }

    /** Returns whether the task is read-only, without the file of a {@code script} task at hand. */
    private boolean isReadOnly(ModuleCall<A> call) {
        return call.args().safety().readOnly()
                && isReadOnly(call.args(), CommandDisruptions.of(call.args(), Optional.empty()));
    }

    private static boolean lacksScript(AnsibleCommandState state, AnsibleCommand args) {
        return args instanceof AnsibleScriptArguments && state.script().isEmpty();
    }

    @Override
    public AnsibleCommandState predict(AnsibleCommandState observed, ModuleCall<A> call, List<Act> earlier) {
        AnsibleCommand.Context context = call.args().context();
        if (observed.ran().isPresent() || isReadOnly(call)) {
            return observed;
        }
        Optional<String> creates = Optional.of(context.creates()).filter(path -> !path.isEmpty());
        Optional<String> removes = Optional.of(context.removes()).filter(path -> !path.isEmpty());
        return observed.withPaths(
                creates.flatMap(path -> PlannedPathCheck.willExist(context.resolve(path), earlier))
                        .map(exists -> creates.filter(_ -> exists))
                        .orElse(observed.existing()),
                removes.flatMap(path -> PlannedPathCheck.mayExist(context.resolve(path), earlier))
                        .map(exists -> removes.filter(_ -> !exists))
                        .orElse(observed.absent()));
    }

    @Override
    public boolean seesAnything(ModuleCall<A> call) {
        return isReadOnly(call);
    }

    @Override
    public boolean mayChangeHost(ModuleCall<A> call) {
        return !isReadOnly(call) || call.args() instanceof AnsibleScriptArguments;
    }

    @Override
    public boolean changesAnything(ModuleCall<A> call, List<Act> acts) {
        return !acts.isEmpty() || !isReadOnly(call);
    }

    @Override
    public List<String> removals(ModuleCall<A> call) {
        AnsibleCommand.Context context = call.args().context();
        return context.removes().isEmpty() || call.secret().contains("removes")
                ? List.of()
                : List.of(context.resolve(context.removes()));
    }

    @Override
    public List<UserCommand> userCommands(ModuleCall<A> call) {
        A args = call.args();
        AnsibleCommand.Context context = args.context();
        List<String> arguments =
                args.style() == AnsibleCommand.Style.COMMAND ? args.commandLine() : List.of("sh", "-c", args.text());
        List<UserCommand> commands = new ArrayList<>();
        commands.add(new UserCommand(arguments, args.streams().stdin(), context.chdir(), context.environment()));
        if (args instanceof AnsibleScriptArguments local) {
            try {
                LocalScript.read(local)
                        .ifPresent(script -> commands.add(
                                UserCommand.ofScript(script.text(), context.chdir(), context.environment())));
            } catch (Failure unreadable) {
                // The task's observation reports it.
            }
        }
        return commands;
    }

    @Override
    public Change<AnsibleCommandState> diff(AnsibleCommandState state, ModuleCall<A> call) {
        if (state.rebootBegun()) {
            return new Change.Some<>(List.of(EarlierReboot.FINISH), state, AnsibleCommandResult.UNKNOWN);
        }
        if (state.ran().isPresent() || state.isSkipped()) {
            return new Change.None<>();
        }
        if (call.args() instanceof AnsibleScriptArguments local
                && state.script().isEmpty()) {
            return new Change.Blocked<>(
                    "the script " + local.path() + " does not exist",
                    "correct the path, or put the script into the role's files directory",
                    Change.Lifted.BY_ACTS);
        }
        if (state.missingUnit().isPresent()) {
            return DisruptedUnitCheck.blocked(state.missingUnit().get());
        }
        return new Change.Some<>(List.of(plan(state, call)), state, AnsibleCommandResult.UNKNOWN);
    }

    private Act plan(AnsibleCommandState state, ModuleCall<A> call) {
        A args = call.args();
        AnsibleCommand.Context context = args.context();
        CommandDisruptions disruptions = disruptions(args, state.script());
        boolean secret = AnsibleCommandScript.isSecret(call);
        List<Effect> effects = new ArrayList<>(disruptions.ansibleEffects());
        if (disruptions.declared().isEmpty() && !args.safety().readOnly()) {
            effects.add(new UndeclaredDisruption());
        }
        if (job.isPresent() && !disruptions.targets().isEmpty()) {
            effects.add(new Disruption.Detached());
        }
        Act.Kind kind = disruptions.targets().isEmpty() ? Act.Kind.CHANGE : Act.Kind.INTERRUPT;
        String subject = secret ? "a command" : subject(state, args);
        if (!context.creates().isEmpty() && !call.secret().contains("creates")) {
            kind = Act.Kind.CREATE;
            subject = context.resolve(context.creates());
        } else if (!context.removes().isEmpty() && !call.secret().contains("removes")) {
            kind = Act.Kind.REMOVE;
            subject = context.resolve(context.removes());
            effects.add(new PlannedPathCheck.PossibleRemoval());
        }
        String shown = secret
                ? "a command containing a secret, visible in the host's process list while it runs"
                : args.text().strip().replace("\n", "⏎");
        effects.add(HiddenContent.ARGUMENTS);
        Script script = AnsibleCommandScript.run(call, state.script());
        return Act.quiet(
                        kind,
                        subject,
                        (job.isPresent() ? "starts in the background: " : "runs ") + shown + disruptions.describe(),
                        new Step.Run(job.map(one -> one.start(script)).orElse(script)))
                .withAddedEffects(effects);
    }

    private CommandDisruptions disruptions(AnsibleCommand args, Optional<LocalScript> script) {
        CommandDisruptions disruptions = CommandDisruptions.of(args, script);
        return job.isPresent() ? disruptions.asJob() : disruptions;
    }

    private static String subject(AnsibleCommandState state, AnsibleCommand args) {
        String program = args.commandLine().getFirst();
        return state.script().map(LocalScript::name).orElse(program.isEmpty() ? "the login shell" : program);
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<A> call, Act act) throws Failure, InterruptedException {
        if (EarlierReboot.isFinishedBy(act)) {
            return CommandResultFormat.write(
                    CommandRunner.finishReboot(host, call, call.args().safety().deadline(), 0));
        }
        Script script = ((Step.Run) act.steps().getFirst()).script();
        // The gate refuses a detached reboot on the host of a member that serves.
        boolean detached = host.interruptsMembers() && act.effects().contains(new Disruption.Detached());
        Optional<LocalScript> file =
                call.args() instanceof AnsibleScriptArguments local ? LocalScript.read(local) : Optional.empty();
        InterruptionWatch watch =
                InterruptionWatch.before(host, act, disruptions(call.args(), file), script.deadline());
        Ran ran = act.effects().contains(new Disruption.MayReboot())
                ? CommandRunner.runAndAwaitReboot(host, script, 0, detached)
                : CommandRunner.run(host, script);
        watch.await();
        return CommandResultFormat.write(ran);
    }

    @Override
    public ObservationMethod<Optional<ResumePoint>> resumePoint(ModuleCall<A> call, Act act) {
        return EarlierReboot.resumePoint(act, call.args().safety().deadline());
    }

    /**
     * Judges a command that the plan cannot evaluate by its source text. Assuming the worst would reorder the hosts
     * for every such command; one that interrupts a member unexpectedly is guarded all the same.
     */
    @Override
    public List<String> startedUnits(ModuleCall<A> call) {
        return CommandDisruptions.of(call.args(), Optional.empty()).units();
    }

    @Override
    public boolean mayDisrupt(Map<String, String> arguments) {
        return CommandDisruptions.mayDeclare(arguments)
                || Stream.of("cmd", "argv")
                        .flatMap(name -> DisruptingCommand.inSource(arguments.getOrDefault(name, "")).stream())
                        .findAny()
                        .isPresent();
    }

    @Override
    public boolean mayDisruptAnything(Map<String, String> arguments) {
        return CommandDisruptions.declaresNothing(arguments);
    }

    @Override
    public boolean isRepeatable(ModuleCall<A> call) {
        return call.args().context().isConditional() || call.args().safety().readOnly();
    }

    @Override
    public boolean wasCutOff(ModuleCall<A> call, Value.MapValue done) {
        return CommandResultFormat.wasKilled(CommandResultFormat.read(done).status());
    }

    @Override
    public boolean onlyControlsServices(ModuleCall<A> call) {
        A args = call.args();
        return switch (args.style()) {
            case COMMAND -> ServiceControl.isAllThatRuns(args.commandLine());
            case SHELL, RAW -> ServiceControl.isAllThatRuns(List.of("sh", "-c", args.text()));
            case SCRIPT -> false;
        };
    }

    @Override
    public Undo undo(AnsibleCommandState before, ModuleCall<A> call, Change.Some<AnsibleCommandState> change) {
        return new Undo.Impossible("the effects of a command are unknown");
    }

    @Override
    public Value.MapValue result(AnsibleCommandState state, ModuleCall<A> call) {
        return job.isPresent() ? BackgroundJob.result(state.ran()) : AnsibleCommandResult.of(state, call);
    }

    @Override
    public Value.MapValue checkModeResult(AnsibleCommandState state, ModuleCall<A> call) {
        return state.ran().isPresent() ? result(state, call) : AnsibleCommandResult.ofCheckMode(state, call);
    }
}
