package dev.rappel.modules.command;

import dev.rappel.engine.command.ServiceControl;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.CommandLike;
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
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.UnitController;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.command.CommandState.Need;
import dev.rappel.modules.command.CommandState.Ran;
import dev.rappel.modules.host.EarlierReboot;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Plans, runs and resumes a user's command. A subclass is the dialect of one language: it supplies the request, the
 * scripts, its own refusals and the result.
 */
public abstract class CommandModule<A extends Record>
        implements CommandLike<A, CommandState>, Remover<A, CommandState>, UnitController<A, CommandState> {
    private final ModuleSpec<A> spec;

    /** The result fields that are known only after the command has run. */
    private final Set<String> unknown;

    protected CommandModule(ModuleSpec<A> spec, Set<String> unknown) {
        this.spec = spec;
        this.unknown = unknown;
    }

    protected abstract CommandRequest request(ModuleCall<A> call);

    protected abstract CommandDisruptions disruptions(A args, Optional<LocalScript> script);

    /** Returns how to check whether the command is needed; empty if nothing is checked. */
    protected abstract Optional<ObservationMethod.Scripted<Need>> conditionCheck(ModuleCall<A> call);

    /** Combines an observation with whether each path will exist, which is empty if no earlier task affects it. */
    protected abstract Need predictNeed(Need observed, A args, Optional<Boolean> creates, Optional<Boolean> removes);

    protected abstract Script runScript(ModuleCall<A> call, Optional<LocalScript> script);

    /** Returns what the act does to the path in {@code creates} or {@code removes}, if it is about one. */
    protected abstract Optional<Act.Kind> pathKind(ModuleCall<A> call);

    protected abstract List<Effect> effects(A args, CommandDisruptions disruptions);

    /** Runs the script, and waits for a reboot that its act may cause. */
    protected abstract Ran run(
            HostAccess host, Script script, List<Effect> effects, CommandDisruptions disruptions, int success)
            throws Failure, InterruptedException;

    @Override
    public ModuleSpec<A> spec() {
        return spec;
    }

    @Override
    public ObservationMethod<CommandState> observe(ModuleCall<A> call) {
        boolean mayHaveRebooted = call.resumed().isPresent()
                && disruptions(call.args(), Optional.empty())
                        .onlyReboots(request(call).text());
        return mayHaveRebooted
                ? EarlierReboot.observe(call, CommandState.REBOOT_BEGUN, observeCommand(call))
                : observeCommand(call);
    }

    private ObservationMethod<CommandState> observeCommand(ModuleCall<A> call) {
        Optional<Ran> ran = call.done().map(CommandResultFormat::read);
        if (ran.isEmpty() && observesDirectly(call)) {
            return new ObservationMethod.Direct<>(host -> observeDirectly(host, call));
        }
        Optional<ObservationMethod.Scripted<Need>> check = conditionCheck(call);
        if (check.isEmpty()) {
            return new ObservationMethod.Known<>(new CommandState(new Need.Yes(), ran, Optional.empty()));
        }
        return new ObservationMethod.Scripted<>(
                check.get().script(),
                reply -> new CommandState(check.get().reader().read(reply), ran, Optional.empty()));
    }

    /** Whether the observation takes more than the {@link #conditionCheck}. */
    protected boolean observesDirectly(ModuleCall<A> call) {
        CommandRequest request = request(call);
        return request.readOnly()
                || request.script().isPresent()
                || CommandDisruptions.unit(request.disrupts()).isPresent();
    }

    private CommandState observeDirectly(HostAccess host, ModuleCall<A> call) throws Failure, InterruptedException {
        CommandRequest request = request(call);
        Optional<ObservationMethod.Scripted<Need>> check = conditionCheck(call);
        Need need = check.isPresent() ? check.get().at(host) : new Need.Yes();
        Optional<LocalScript> script = request.readScript();
        CommandState state = new CommandState(need, Optional.empty(), script);
        if (!(need instanceof Need.Yes) || state.lacksScript(request)) {
            return state;
        }
        Optional<String> unit = CommandDisruptions.unit(request.disrupts());
        if (unit.isPresent() && DisruptedUnitCheck.isMissingEverywhere(host, unit.get())) {
            return state.with(new Need.MissingUnit(unit.get()));
        }
        boolean scriptDisrupts =
                script.isPresent() && !script.get().disruptingCommands().isEmpty();
        if (!request.readOnly() || scriptDisrupts) {
            return state;
        }
        Ran ran = run(host, runScript(call, script), List.of(), disruptions(call.args(), script), request.success());
        return new CommandState(need, Optional.of(ran), script);
    }

    @Override
    public CommandState predict(CommandState observed, ModuleCall<A> call, List<Act> earlier) {
        CommandRequest request = request(call);
        if (request.readOnly() || observed.need() instanceof Need.RebootBegun) {
            return observed;
        }
        Need need = observed.need();
        if (need instanceof Need.MissingDirectory(String directory)
                && PlannedPathCheck.willExist(directory, earlier).orElse(false)) {
            need = new Need.Yes();
        }
        return observed.with(predictNeed(
                need,
                call.args(),
                request.creates().flatMap(path -> PlannedPathCheck.willExist(path, earlier)),
                request.removes().flatMap(path -> PlannedPathCheck.mayExist(path, earlier))));
    }

    @Override
    public boolean seesAnything(ModuleCall<A> call) {
        return request(call).readOnly();
    }

    @Override
    public boolean mayChangeHost(ModuleCall<A> call) {
        CommandRequest request = request(call);
        // The text of a local script may still show an interruption.
        return !request.readOnly() || request.script().isPresent();
    }

    @Override
    public boolean changesAnything(ModuleCall<A> call, List<Act> acts) {
        return !acts.isEmpty() || !request(call).readOnly();
    }

    @Override
    public Change<CommandState> diff(CommandState state, ModuleCall<A> call) {
        if (state.ran().isPresent()) {
            return new Change.None<>();
        }
        CommandRequest request = request(call);
        return switch (state.need()) {
            case Need.No _ -> new Change.None<>();
            case Need.MissingDirectory(String directory) ->
                new Change.Blocked<>(
                        "the working directory " + directory + " does not exist",
                        "create it first, or correct `chdir`",
                        Change.Lifted.BY_ACTS);
            case Need.MissingUnit(String unit) ->
                new Change.Blocked<>(
                        "`disrupts` names " + unit + ", but no host in the play has that unit, so no guard would apply",
                        "correct the name; if the command interrupts something that is not a unit, use `disrupts: host`",
                        Change.Lifted.BY_ACTS);
            case Need.RebootBegun _ -> change(EarlierReboot.FINISH, state);
            case Need.Yes _ ->
                state.lacksScript(request)
                        ? new Change.Blocked<>(
                                "the script " + request.script().orElseThrow().path() + " does not exist",
                                "correct the path, or put the script into the role's files directory",
                                Change.Lifted.BY_ACTS)
                        : change(plan(call, state.script()), state);
        };
    }

    private Change<CommandState> change(Act act, CommandState before) {
        return new Change.Some<>(List.of(act), before.with(new Need.No()), unknown);
    }

    private Act plan(ModuleCall<A> call, Optional<LocalScript> file) {
        CommandRequest request = request(call);
        List<Effect> effects = effects(call.args(), disruptions(call.args(), file));
        String interrupted = effects.stream()
                .filter(Disruption.class::isInstance)
                .map(effect ->
                        ((Disruption) effect).target() instanceof Disruption.Unit(String unit) ? unit : "the host")
                .collect(Collectors.joining(", "));
        Act.Kind kind = pathKind(call).orElse(interrupted.isEmpty() ? Act.Kind.CHANGE : Act.Kind.INTERRUPT);
        String description = (request.job().isPresent() ? "starts in the background: " : "runs ")
                + request.shown()
                + (interrupted.isEmpty() ? "" : "\nmay interrupt " + interrupted);
        Script script = runScript(call, file);
        Step step = new Step.Run(request.job().map(job -> job.start(script)).orElse(script));
        return Act.quiet(kind, subject(call, file), description, step)
                .withEffects(kind == Act.Kind.REMOVE ? List.of(new PlannedPathCheck.PossibleRemoval()) : List.of())
                .withAddedEffects(List.of(HiddenContent.ARGUMENTS))
                .withAddedEffects(effects);
    }

    final String subject(ModuleCall<A> call, Optional<LocalScript> file) {
        CommandRequest request = request(call);
        String program = file.map(LocalScript::name).orElse(request.program());
        return unlessSecret(call, "creates", request.creates())
                .or(() -> unlessSecret(call, "removes", request.removes()))
                .orElse(request.secret() ? "a command" : program);
    }

    protected static Optional<String> unlessSecret(ModuleCall<?> call, String argument, Optional<String> path) {
        return call.secret().contains(argument) ? Optional.empty() : path;
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<A> call, Act act) throws Failure, InterruptedException {
        CommandRequest request = request(call);
        if (EarlierReboot.isFinishedBy(act)) {
            return CommandResultFormat.write(
                    CommandRunner.finishReboot(host, call, request.deadline(), request.success()));
        }
        Script script = ((Step.Run) act.steps().getFirst()).script();
        CommandDisruptions disruptions = disruptions(call.args(), request.readScript());
        InterruptionWatch watch = InterruptionWatch.before(host, act, disruptions, script.deadline());
        Ran ran = run(host, script, act.effects(), disruptions, request.success());
        watch.await();
        return CommandResultFormat.write(ran);
    }

    @Override
    public ObservationMethod<Optional<ResumePoint>> resumePoint(ModuleCall<A> call, Act act) {
        return EarlierReboot.resumePoint(act, request(call).deadline());
    }

    @Override
    public List<String> startedUnits(ModuleCall<A> call) {
        return disruptions(call.args(), Optional.empty()).units();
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
    public boolean onlyControlsServices(ModuleCall<A> call) {
        return request(call).script().isEmpty()
                && ServiceControl.isAllThatRuns(
                        disruptions(call.args(), Optional.empty()).command().arguments());
    }

    @Override
    public Undo undo(CommandState before, ModuleCall<A> call, Change.Some<CommandState> change) {
        return new Undo.Impossible("the effects of a command are unknown");
    }
}
