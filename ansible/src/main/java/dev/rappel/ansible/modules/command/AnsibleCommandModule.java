package dev.rappel.ansible.modules.command;

import dev.rappel.engine.command.DisruptingCommand;
import dev.rappel.engine.command.UserCommand;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Detachable;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.UndeclaredDisruption;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.command.BackgroundJob;
import dev.rappel.modules.command.CommandDisruptions;
import dev.rappel.modules.command.CommandModule;
import dev.rappel.modules.command.CommandRequest;
import dev.rappel.modules.command.CommandResultFormat;
import dev.rappel.modules.command.CommandRunner;
import dev.rappel.modules.command.CommandState;
import dev.rappel.modules.command.CommandState.Need;
import dev.rappel.modules.command.CommandState.Ran;
import dev.rappel.modules.command.LocalScript;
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
public final class AnsibleCommandModule<A extends Record & AnsibleCommand> extends CommandModule<A>
        implements Detachable, UserCommand.Source<A, CommandState> {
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

    /** Present if the module only starts the command. */
    private final Optional<BackgroundJob> job;

    public AnsibleCommandModule(ModuleSpec<A> spec) {
        this(spec, Optional.empty());
    }

    private AnsibleCommandModule(ModuleSpec<A> spec, Optional<BackgroundJob> job) {
        super(spec, AnsibleCommandResult.UNKNOWN);
        this.job = job;
    }

    @Override
    public AnsibleCommandModule<A> detached(Duration limit) {
        return new AnsibleCommandModule<>(spec(), Optional.of(new BackgroundJob(limit)));
    }

    @Override
    public boolean isDetached() {
        return job.isPresent();
    }

    @Override
    protected CommandRequest request(ModuleCall<A> call) {
        A args = call.args();
        String program = args.commandLine().getFirst();
        return new CommandRequest(
                program.isEmpty() ? "the login shell" : program,
                args.text(),
                AnsibleCommandScript.isSecret(call),
                args.context().resolve(args.context().creates()),
                args.context().resolve(args.context().removes()),
                args instanceof AnsibleScriptArguments script ? Optional.of(script.source()) : Optional.empty(),
                job,
                args.safety().disrupts(),
                isReadOnly(args),
                args.safety().deadline(),
                0);
    }

    /** Unlike a native command, one that only starts a unit is not read-only either. */
    private boolean isReadOnly(A args) {
        return args.safety().readOnly()
                && job.isEmpty()
                && !args.safety().declaresInterruption()
                && disruptions(args, Optional.empty()).found().isEmpty();
    }

    @Override
    protected boolean observesDirectly(ModuleCall<A> call) {
        AnsibleCommand.Safety safety = call.args().safety();
        return super.observesDirectly(call) || safety.readOnly() || safety.declaresInterruption();
    }

    @Override
    protected CommandDisruptions disruptions(A args, Optional<LocalScript> script) {
        CommandDisruptions disruptions = CommandDisruptions.of(
                userCommand(args), args.text(), script, args.safety().disrupts());
        return job.isPresent() ? disruptions.asJob() : disruptions;
    }

    private static UserCommand userCommand(AnsibleCommand args) {
        return new UserCommand(
                args.style() == AnsibleCommand.Style.COMMAND ? args.commandLine() : List.of("sh", "-c", args.text()),
                args.streams().stdin(),
                args.context().chdir(),
                args.context().environment());
    }

    @Override
    public List<UserCommand> userCommands(ModuleCall<A> call) {
        UserCommand line = userCommand(call.args());
        List<UserCommand> commands = new ArrayList<>(List.of(line));
        try {
            request(call)
                    .readScript()
                    .ifPresent(script ->
                            commands.add(UserCommand.ofScript(script.text(), line.directory(), line.environment())));
        } catch (Failure unreadable) {
            // The task's observation reports it.
        }
        return commands;
    }

    @Override
    protected Optional<ObservationMethod.Scripted<Need>> conditionCheck(ModuleCall<A> call) {
        // Ansible does not verify the conditions afterwards.
        if (call.done().isPresent() || !call.args().context().isConditional()) {
            return Optional.empty();
        }
        return Optional.of(new ObservationMethod.Scripted<>(AnsibleCommandScript.check(call), reply -> {
            Map<String, String> paths =
                    ScriptFactory.parseOutput(reply, "cannot determine whether the command is needed");
            return paths.containsKey("creates") || paths.containsKey("removes")
                    ? new Need.No(Optional.ofNullable(paths.get("creates")), Optional.ofNullable(paths.get("removes")))
                    : new Need.Yes();
        }));
    }

    /** The check reports both paths, so each is predicted on its own. */
    @Override
    protected Need predictNeed(Need observed, A args, Optional<Boolean> creates, Optional<Boolean> removes) {
        Need.No found = observed instanceof Need.No skipped ? skipped : new Need.No();
        Optional<String> existing = found.existing();
        if (creates.isPresent()) {
            existing = creates.get() ? Optional.of(args.context().creates()) : Optional.empty();
        }
        Optional<String> absent = found.absent();
        if (removes.isPresent()) {
            absent = removes.get()
                    ? Optional.empty()
                    : Optional.of(args.context().removes());
        }
        if (existing.isPresent() || absent.isPresent()) {
            return new Need.No(existing, absent);
        }
        return observed instanceof Need.No ? new Need.Yes() : observed;
    }

    @Override
    public List<String> removals(ModuleCall<A> call) {
        return unlessSecret(call, "removes", request(call).removes()).stream().toList();
    }

    @Override
    protected Optional<Act.Kind> pathKind(ModuleCall<A> call) {
        if (unlessSecret(call, "creates", request(call).creates()).isPresent()) {
            return Optional.of(Act.Kind.CREATE);
        }
        return removals(call).isEmpty() ? Optional.empty() : Optional.of(Act.Kind.REMOVE);
    }

    @Override
    protected List<Effect> effects(A args, CommandDisruptions disruptions) {
        List<Effect> effects = new ArrayList<>(disruptions.ansibleEffects());
        if (disruptions.declared().isEmpty() && !args.safety().readOnly()) {
            effects.add(new UndeclaredDisruption());
        }
        if (job.isPresent() && !disruptions.targets().isEmpty()) {
            effects.add(new Disruption.Detached());
        }
        return effects;
    }

    @Override
    protected Script runScript(ModuleCall<A> call, Optional<LocalScript> file) {
        return AnsibleCommandScript.run(call, file);
    }

    @Override
    protected Ran run(HostAccess host, Script script, List<Effect> effects, CommandDisruptions disruptions, int success)
            throws Failure, InterruptedException {
        // The gate refuses a detached reboot on the host of a member that serves.
        boolean detached = effects.contains(new Disruption.Detached()) && host.interruptsMembers();
        return effects.contains(new Disruption.MayReboot())
                ? CommandRunner.runAndAwaitReboot(host, script, success, detached)
                : CommandRunner.run(host, script);
    }

    /**
     * Judges a command that the plan cannot evaluate by its source text. Assuming the worst would reorder the hosts
     * for every such command; one that interrupts a member unexpectedly is guarded all the same.
     */
    @Override
    public boolean mayDisrupt(Map<String, String> arguments) {
        return super.mayDisrupt(arguments)
                || Stream.of("cmd", "argv")
                        .anyMatch(name -> !DisruptingCommand.inSource(arguments.getOrDefault(name, ""))
                                .isEmpty());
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
    public Value.MapValue result(CommandState state, ModuleCall<A> call) {
        return job.isPresent() ? BackgroundJob.result(state.ran()) : AnsibleCommandResult.of(state, call);
    }

    @Override
    public Value.MapValue checkModeResult(CommandState state, ModuleCall<A> call) {
        return state.ran().isPresent() ? result(state, call) : AnsibleCommandResult.ofCheckMode(state, call);
    }
}
