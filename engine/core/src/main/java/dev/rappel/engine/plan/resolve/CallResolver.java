package dev.rappel.engine.plan.resolve;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.connection.ConnectionSettings;
import dev.rappel.engine.ledger.Alignment;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.InheritedChange;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.TaskIndex;
import dev.rappel.engine.module.LocalFileWriter;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ServiceClient;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.playbook.model.BecomeSettings;
import dev.rappel.engine.playbook.model.BuiltInNames;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Playbook;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.model.TemplatedValue;
import dev.rappel.engine.playbook.model.TemplatedValueEvaluator;
import dev.rappel.engine.registry.DeclaredGuard;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.NamedSecrets;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Resolves tasks into module calls without contacting any host. Thread-safe. */
public final class CallResolver {

    private static final String ROOT = "root";

    private final Modules modules;
    private final Map<String, ConnectionSettings> connections;
    private final boolean becomeByDefault;
    private final KnownSecrets secrets;

    private final List<Play> plays;
    private final IdentityHashMap<Task, String> playbookNames = new IdentityHashMap<>();

    private final Optional<Confinement> confinement;
    private final Optional<AnsibleSkips> ansibleSkips;

    private final LocalFileDigestCache contents = new LocalFileDigestCache();
    private final Map<String, Module<?, ?>> instances = new ConcurrentHashMap<>();
    private final Map<SourceSpan, CallBuilder.Decoded> decoded = new ConcurrentHashMap<>();

    private final ResumedTasks resumed;

    /**
     * @param connections the connection settings of every participating host, by name
     * @param becomeByDefault whether tasks without their own {@code become} setting escalate
     *     privileges
     * @param secrets receives every secret that goes into a call
     */
    public CallResolver(
            Modules modules,
            Map<String, ConnectionSettings> connections,
            boolean becomeByDefault,
            KnownSecrets secrets) {
        this(modules, connections, becomeByDefault, secrets, List.of(), Optional.empty());
    }

    /**
     * @param playbooks the playbooks to run
     * @param confinement present in a rehearsal
     */
    public CallResolver(
            Modules modules,
            Map<String, ConnectionSettings> connections,
            boolean becomeByDefault,
            KnownSecrets secrets,
            List<Playbook> playbooks,
            Optional<Confinement> confinement) {
        this.confinement = confinement;
        this.ansibleSkips = confinement.map(AnsibleSkips::new);

        this.plays = playbooks.stream()
                .flatMap(playbook -> playbook.plays().stream())
                .toList();
        for (Playbook playbook : playbooks) {
            String name = playbook.shortName();
            playbook.plays().forEach(play -> play.tasks().forEach(task -> playbookNames.put(task, name)));
        }
        this.modules = modules;
        this.connections = Map.copyOf(connections);
        this.becomeByDefault = becomeByDefault;
        this.secrets = secrets;
        this.resumed = new ResumedTasks(plays, Ledger.EMPTY, Set.of());
    }

    private CallResolver(CallResolver other, Ledger ledger, Set<Place> needed) {
        this.modules = other.modules;
        this.connections = other.connections;
        this.becomeByDefault = other.becomeByDefault;
        this.secrets = other.secrets;
        this.plays = other.plays;
        this.playbookNames.putAll(other.playbookNames);
        this.confinement = other.confinement;
        this.ansibleSkips = other.ansibleSkips;
        this.resumed = new ResumedTasks(plays, ledger, needed);
    }

    /**
     * Returns a resolver for a run that continues this ledger.
     *
     * @throws Failure of kind REFUSED if the playbooks have been edited so that its tasks cannot be identified,
     *     or if a guard that it needs is no longer enabled
     */
    public CallResolver resuming(Ledger ledger) throws Failure {
        Ledger aligned = Alignment.align(ledger, Outlines.of(plays, secrets.key()));
        RecordedGuards.requireEnabled(aligned, plays, this);
        return new CallResolver(
                this, aligned.withPhases(phase -> hasModule(phase.module(), Module::choosesPhase)), Set.of());
    }

    /**
     * Returns a resolver for a new run that takes over these changes of an unfinished one.
     *
     * @param aligned at their positions in the outline of {@link #ledger}
     */
    public CallResolver inheriting(List<InheritedChange> aligned) {
        Set<TaskIndex> followed = FollowUps.followedIn(plays);
        List<InheritedChange> taken = aligned.stream()
                // If tags have removed its follow-ups, a trigger is left for a later run.
                .filter(change -> change.role() != InheritedChange.Role.TRIGGER
                        || followed.contains(change.entry().place().taskIndex()))
                .filter(change -> change.entry().place().task() != Place.REMOVED)
                .filter(change -> change.concernsOtherHosts()
                        || plays.get(change.entry().place().play()).hosts().contains(change.host()))
                .toList();
        return new CallResolver(this, ledger().inheriting(taken), Set.of());
    }

    /** Whether this is a rehearsal, which cannot be resumed or repeated. */
    public boolean isConfined() {
        return confinement.isPresent();
    }

    /** Whether tasks may run on a host. */
    public boolean mayRunOn(String host) {
        return confinement.map(limits -> limits.hosts().contains(host)).orElse(true);
    }

    /** Whether a host has a local connection. */
    public boolean isLocal(String host) {
        ConnectionSettings settings = connections.get(host);
        return settings != null && settings.local();
    }

    /** Whether a task modifies no host, whatever its arguments evaluate to. */
    public boolean isReadOnly(Task task) {
        return module(task).isReadOnly(task.argumentSources());
    }

    /** Whether a task may write files on the controller, as far as that is known without evaluating it. */
    public boolean mayWriteLocally(Play play, Task task) {
        Module<?, ?> module = module(task.module());
        return !isReadOnly(task)
                && (module instanceof LocalFileWriter<?, ?>
                        || task.delegateTo().isPresent()
                        || play.hosts().stream().anyMatch(this::isLocal));
    }

    /** Returns the ledger that a run starts from. */
    public Ledger ledger() {
        Ledger ledger = resumed.ledger();
        return ledger.isResumed() ? ledger : ledger.with(Outlines.of(plays, secrets.key()));
    }

    Ledger resumedLedger() {
        return resumed.ledger();
    }

    /** Whether the run reverts changes instead of running the playbooks. */
    public boolean isReverting() {
        return resumed.ledger().isReverting();
    }

    /** Returns the members that a killed run was restarting. The resumed run waits for them before it goes on. */
    public List<Interruption.Member> restartingMembers(int play) {
        return resumed.ledger().restartingMembers(entry -> entry.place().play() <= play);
    }

    /** See {@link Ledger#pinnedBatches}. */
    public List<List<String>> pinnedBatches(int play) {
        return resumed.ledger().pinnedBatches(play);
    }

    /** Returns those of the skipped calls that a plan {@linkplain SkippedCall#needed needs} after all. */
    public Set<Place> needed(Collection<SkippedCall> skipped, List<PlayPlan> plan) {
        Set<String> repeating = plan.stream()
                .flatMap(play -> play.tasks().stream())
                .map(TaskPlan::module)
                .filter(name -> !skipped.isEmpty() && hasModule(name, Module::repeatsOnResume))
                .collect(Collectors.toSet());
        return skipped.isEmpty() ? Set.of() : SkippedCall.needed(skipped, plan, repeating);
    }

    /** Returns a resolver that does not skip these calls. */
    public CallResolver needing(Set<Place> needed) {
        return needed.isEmpty() ? this : new CallResolver(this, resumed.ledger(), needed);
    }

    /** Returns a resolver that knows of no earlier run. */
    public CallResolver withoutHistory() {
        return new CallResolver(this, Ledger.EMPTY, Set.of());
    }

    private boolean hasModule(String name, Predicate<Module<?, ?>> property) {
        return modules.find(name)
                .<Module<?, ?>>map(spec -> module(spec))
                .filter(property)
                .isPresent();
    }

    /** Returns the tasks of all plays, in order. */
    public Stream<Task> tasks() {
        return plays.stream().flatMap(play -> play.tasks().stream());
    }

    /** Returns the name of a task's module; empty if the playbooks have no such task. */
    public String moduleName(Place place) {
        return place.play() < plays.size()
                ? plays.get(place.play()).tasks().get(place.task()).module().name()
                : "";
    }

    public Module<?, ?> module(Task task) {
        return module(task.module());
    }

    private Module<?, ?> module(ModuleSpec<?> spec) {
        return spec.implementation().isPresent()
                ? modules.module(spec)
                : instances.computeIfAbsent(spec.name(), _ -> modules.module(spec));
    }

    /** A client for a service on a host, and the user it runs as. */
    public record Client(ServiceClient service, RunAs privileges) {}

    /**
     * Returns the distinct service clients in a host's tasks, ignoring conditions. Tasks whose
     * arguments are unknown before the run are left out.
     */
    public List<Client> clients(Host host) {
        SequencedMap<ServiceClient, Client> clients = new LinkedHashMap<>();
        NameBindings nothing = new LearnedValues().bindings(host.name());
        for (Play play : plays) {
            if (!play.hosts().contains(host.name())) {
                continue;
            }
            for (Task task : play.tasks()) {
                if (task.delegateTo().isEmpty()
                        && ServiceClient.isIn(task.module().schema().record())) {
                    NameBindings names = task.scope().bindings(host, nothing, secrets);
                    arguments(task.module(), task, names)
                            .arguments(task.span())
                            .flatMap(ServiceClient::in)
                            .ifPresent(client -> clients.putIfAbsent(
                                    client, new Client(client, privileges(task.become(), host.name(), names))));
                }
            }
        }
        return List.copyOf(clients.values());
    }

    /** Returns the changes that a task has made on a host in earlier runs, as far as they are in effect. */
    public List<Entry> earlierChanges(Task task, String host) {
        return resumed.entries(task, host);
    }

    /** Returns the commands of a task whose outcome is unknown. */
    public List<InheritedChange> cutOffCommands(Task task, String host) {
        return resumed.cutOffCommands(task, host);
    }

    /** Returns the results of a task's iterations, which report the changes whose follow-ups this run has inherited. */
    public List<Value.MapValue> withInheritedChanges(Task task, String host, List<Value.MapValue> results) {
        List<Value.MapValue> all = new ArrayList<>(results);
        for (Entry trigger :
                all.isEmpty() ? List.<Entry>of() : resumed.inherited(task, host, InheritedChange.Role.TRIGGER)) {
            int iteration = Math.min(trigger.place().iteration(), all.size() - 1);
            all.set(
                    iteration,
                    RegisteredResultBuilder.with(all.get(iteration), ResultJudge.CHANGED, new Value.Bool(true)));
        }
        return all;
    }

    /** Whether a task of a resumed run is a handler, or has a condition that tests whether another task has changed. */
    public boolean isTriggered(Task task) {
        return !resumed.follows(task).isEmpty();
    }

    /** Whether a task changed a host in the run being resumed. */
    public boolean isChangedEarlier(Task task, String host) {
        return resumed.hasChanged(task, host);
    }

    /** The modules and service guards that tasks are resolved against. */
    public Modules modules() {
        return modules;
    }

    /** Returns the guards that apply to a host in a play: those in Java, the named files, and the other bundled ones. */
    public List<ServiceGuard> guards(Play play, String host) {
        List<DeclaredGuard> named = play.guards().on(host);
        List<ServiceGuard> guards = new ArrayList<>(modules.guards());
        guards.addAll(named);
        if (!play.guards().optedOut().contains(host)) {
            guards.addAll(modules.detectingGuards(named));
        }
        return Collections.unmodifiableList(guards);
    }

    /** The registry of values to mask. */
    public KnownSecrets secrets() {
        return secrets;
    }

    /** Returns a module that publishes a fact, to suggest when the fact is undefined. */
    public Optional<String> publisher(String fact) {
        return modules.names().stream()
                .filter(name -> modules.find(name).stream()
                        .flatMap(spec -> spec.facts().stream())
                        .anyMatch(f -> f.name().equals(fact)))
                .findFirst();
    }

    /**
     * Selects the host that runs a {@code run_once} task for a batch. A resumed run may form different batches: hosts
     * for which the task has not run yet take precedence, followed by the host that ran it.
     */
    public Host runOnceHost(Play play, Task task, List<Host> batch, LearnedValues values) {
        Host first = IncludeConditionEvaluator.runOnceHost(task, batch, values);
        List<String> executors = resumed.runOnceExecutors(play, task, first.name());
        if (executors.isEmpty()) {
            return first;
        }
        List<Host> pending = batch.stream()
                .filter(host ->
                        resumed.runOnceExecutors(play, task, host.name()).isEmpty())
                .toList();
        return pending.isEmpty()
                ? batch.stream()
                        .filter(host -> executors.contains(host.name()))
                        .findFirst()
                        .orElse(first)
                : IncludeConditionEvaluator.runOnceHost(task, pending, values);
    }

    /**
     * One iteration of a task on a host.
     *
     * @param item identifies the loop item in a journal
     * @param loopVariables adds the iteration's loop variables to the values set by earlier tasks
     */
    public record Iteration(
            String item, UnaryOperator<NameBindings> loopVariables, Function<NameBindings, CallResolution> resolver) {
        public Iteration(UnaryOperator<NameBindings> loopVariables, Function<NameBindings, CallResolution> resolver) {
            this(LoopItem.NONE.identity(), loopVariables, resolver);
        }

        /**
         * Resolves the iteration. Call this when it starts, because earlier iterations may set variables.
         *
         * @param learned the values set on the host by earlier tasks and iterations
         */
        public CallResolution prepare(NameBindings learned) {
            return resolver.apply(bind(learned));
        }

        public NameBindings bind(NameBindings learned) {
            return loopVariables.apply(learned);
        }
    }

    /**
     * Returns a task's iterations on a host: one per loop item, or a single one without a loop.
     *
     * @param learned the values set on the host by earlier tasks
     */
    public List<Iteration> iterations(Play play, Task task, Host host, NameBindings learned) {
        return iterations(play, task, host, learned, items -> LoopItem.of(items, secrets.key()));
    }

    private List<Iteration> iterations(
            Play play, Task task, Host host, NameBindings learned, Function<Value.ListValue, List<LoopItem>> identify) {
        if (ansibleSkips.isEmpty()) {
            return expand(play, task, host, learned, identify);
        }
        AnsibleSkips skips = ansibleSkips.get();
        return expand(play, task, host, skips.visible(learned), identify).stream()
                .map(iteration -> new Iteration(
                        now -> iteration.bind(skips.visible(now)),
                        now -> skips.skipIfUnavailable(
                                task, host, now, iteration.resolver().apply(now))))
                .toList();
    }

    private List<Iteration> expand(
            Play play, Task task, Host host, NameBindings learned, Function<Value.ListValue, List<LoopItem>> identify) {
        Function<NameBindings, TaskEvaluation> with = now -> new TaskEvaluation(play, task, host, now);
        Function<CallResolution, List<Iteration>> unlessSkipped = reason -> List.of(new Iteration(
                now -> with.apply(now).withUnknownItem().learned(),
                now -> with.apply(now).skipped().orElse(reason)));
        Optional<EvaluationResult> loop = task.loop()
                .map(items ->
                        TemplatedValueEvaluator.evaluate(items, task.scope().bindings(host, learned, secrets)));
        return switch (loop.orElse(null)) {
            case null ->
                List.of(new Iteration(UnaryOperator.identity(), now -> resolve(play, task, host, LoopItem.NONE, now)));
            case EvaluationResult.Known(Value value) -> {
                Value.ListValue items = new Value.ListValue(TaskEvaluation.elements(value));
                NamedSecrets.register(BuiltInNames.ITEM, items, secrets);
                List<LoopItem> identities = identify.apply(items);
                yield IntStream.range(0, items.items().size())
                        .mapToObj(i -> new Iteration(
                                identities.get(i).identity(),
                                now -> TaskEvaluation.withItem(now, items, i),
                                now -> resolve(play, task, host, identities.get(i), now)))
                        .toList();
            }
            case EvaluationResult.Unknown(var names) -> unlessSkipped.apply(new CallResolution.Later(names));
            case EvaluationResult.Failed(var error) -> unlessSkipped.apply(new CallResolution.Invalid(error));
        };
    }

    /** Returns the task's title, with its template rendered if possible. */
    public static String title(Task task, NameBindings names) {
        if (task.name().isEmpty()) {
            return task.module().name();
        }
        TemplatedValue name = task.name().get();
        return switch (TemplatedValueEvaluator.evaluate(name, names)) {
            case EvaluationResult.Known(Value.Scalar scalar) -> scalar.written();
            case EvaluationResult.Known(Value.Secret _) -> Value.Secret.MASK;
            default ->
                switch (name) {
                    case TemplatedValue.Filled filled -> filled.template().text();
                    case TemplatedValue.Computed computed ->
                        computed.expression().text();
                    default -> task.module().name();
                };
        };
    }

    private CallResolution resolve(Play play, Task task, Host host, LoopItem iteration, NameBindings learned) {
        NameBindings names = task.scope().bindings(host, learned, secrets);
        if (confinement.isPresent() && task.hook().isPresent()) {
            return confinement.get().skip(title(task, names), host.name(), Confinement.Reason.HOOK, false);
        }
        Optional<CallResolution> blocker = IncludeConditionEvaluator.firstUnmet(task, host, learned)
                .or(() -> ConditionEvaluator.firstUnmet(task.when(), names));
        if (blocker.isPresent()) {
            if (blocker.get() instanceof CallResolution.Later
                    && !task.results().noLog().isEmpty()) {
                task.scope().registerSecrets(names);
            }
            // A later condition that is false settles what an unknown one leaves open.
            return blocker.filter(CallResolution.Later.class::isInstance)
                    .flatMap(_ -> new TaskEvaluation(play, task, host, learned).skipped())
                    .orElse(blocker.get());
        }
        CallResolution own = resolveResuming(play, task, host, iteration, learned, names);
        if (isFinished(own)) {
            return own;
        }
        // A run_once task may have run on another host. Its arguments and effects are those of that host.
        return resumed.runOnceExecutors(play, task, host.name()).stream()
                .flatMap(name -> play.names().host(name).stream())
                .map(executor -> resolveResuming(
                        play, task, executor, iteration, learned, task.scope().bindings(executor, learned, secrets)))
                .filter(CallResolver::isFinished)
                .findFirst()
                .orElse(own);
    }

    /** Resolves an iteration as if its conditions were true. */
    public CallResolution ignoringConditions(TaskEvaluation iteration) {
        Task task = iteration.task();
        NameBindings names = task.scope().bindings(iteration.host(), iteration.learned(), secrets);
        return resolve(task.module(), iteration.play(), task, iteration.host(), iteration.learned(), names);
    }

    private static boolean isFinished(CallResolution resolution) {
        return resolution instanceof CallResolution.Ready<?, ?> ready
                && ready.history().finished().isPresent();
    }

    private CallResolution resolveResuming(
            Play play, Task task, Host host, LoopItem iteration, NameBindings learned, NameBindings names) {
        CallResolution resolution = resolve(task.module(), play, task, host, learned, names);
        if (!(resolution instanceof CallResolution.Ready<?, ?> resolved)) {
            return resolution;
        }
        CallResolution.Ready<?, ?> ready = resolved.inLoop(iteration.index(), iteration.identity());
        return confinement.isPresent()
                ? confinement.get().confine(ready)
                : ready.resuming(resumed.phase(task, host.name()), resumed.of(task, host.name(), ready));
    }

    /** Resolves the call that made a change, ignoring its conditions; empty if the task no longer makes that call. */
    public Optional<CallResolution.Ready<?, ?>> callOf(Entry entry, Play play, Host host, NameBindings learned) {
        if (entry.place().task() == Place.REMOVED) {
            return Optional.empty();
        }
        Task task = play.tasks().get(entry.place().task());
        List<Ledger.Lookup> lookups = resumed.ledger()
                .lookups(host.name(), entry.place().play(), entry.place().task());
        NameBindings recalled =
                learned.withLookups(new TaskLookups(host.name(), lookups, () -> false, _ -> {}, secrets));
        // This is called for each change of a loop, so it computes no item's digest, and tries the recorded one first.
        List<Iteration> iterations = new ArrayList<>(iterations(
                play,
                task,
                host,
                recalled,
                items -> Collections.nCopies(items.items().size(), LoopItem.NONE)));
        Collections.rotate(iterations, -entry.place().iteration());
        for (Iteration iteration : iterations) {
            NameBindings bound = iteration.bind(recalled);
            if (resolve(task.module(), play, task, host, bound, task.scope().bindings(host, bound, secrets))
                            instanceof CallResolution.Ready<?, ?> ready
                    && ready.identity().hasSameArguments(entry.invocation(), ready.on())) {
                return Optional.of(ready);
            }
        }
        return Optional.empty();
    }

    private <A extends Record> CallResolution resolve(
            ModuleSpec<A> spec, Play play, Task task, Host host, NameBindings learned, NameBindings names) {
        CallBuilder<A> builder = arguments(spec, task, names);
        SequencedSet<String> unknown = new TreeSet<>(builder.unknown());
        String on = host.name();
        if (task.delegateTo().isPresent()) {
            switch (TemplatedValueEvaluator.evaluate(task.delegateTo().get(), names)) {
                case EvaluationResult.Known(Value.Scalar scalar) -> on = scalar.written();
                case EvaluationResult.Known _ -> {}
                case EvaluationResult.Unknown(var additional) -> unknown.addAll(additional);
                case EvaluationResult.Failed(var diagnostic) -> {
                    return new CallResolution.Invalid(diagnostic);
                }
            }
        }
        if (!mayRunOn(on)) {
            return confinement
                    .orElseThrow()
                    .skip(title(task, names), on, Confinement.Reason.OTHER_HOST, !isReadOnly(task));
        }
        if (confinement.isPresent() && spec.isThroughAnsible()) {
            return confinement.get().skip(title(task, names), on, Confinement.Reason.ANSIBLE, true);
        }
        switch (task.become()
                .user()
                .map(user -> TemplatedValueEvaluator.evaluate(user, names))
                .orElse(null)) {
            case EvaluationResult.Unknown(var additional) -> unknown.addAll(additional);
            case EvaluationResult.Failed(var diagnostic) -> {
                return new CallResolution.Invalid(diagnostic);
            }
            case null, default -> {}
        }
        RunAs privileges = privileges(task.become(), on, names);
        if (builder.error().isPresent()) {
            return new CallResolution.Invalid(builder.error().get());
        }
        if (!unknown.isEmpty()) {
            return CallResolution.awaiting(unknown, names);
        }
        Module<?, ?> module = module(task.module());
        String here = on;
        return builder.ready(
                module instanceof VariableReader reader ? reader.withVariables(names) : module,
                title(task, names),
                on,
                privileges,
                task.results().diffRequest(names),
                task,
                play::excludedHosts,
                playbookNames.getOrDefault(task, ""),
                other -> other.equals(here) || other.equals(host.name())
                        ? Optional.empty()
                        : play.names()
                                .host(other)
                                .map(h -> task.scope().bindings(h, learned, secrets))
                                .map(own -> arguments(spec, task, own)));
    }

    private <A extends Record> CallBuilder<A> arguments(ModuleSpec<A> spec, Task task, NameBindings names) {
        CallBuilder<A> builder = new CallBuilder<>(spec, names, contents, secrets, decoded);
        task.arguments().forEach((name, input) -> builder.add(name, spec.argument(name), input));
        return builder;
    }

    /**
     * Returns the users that a play's tasks are certain to run as on a host; conditional, delegated
     * and {@code run_once} tasks are ignored.
     */
    public Set<RunAs> privileges(Play play, Host host) {
        return privileges(play, host, task -> task.conditions().isEmpty() && !task.runOnce());
    }

    /** Returns the users that the selected tasks would run as on a host, as far as that is known in advance. */
    public Set<RunAs> privileges(Play play, Host host, Predicate<Task> selected) {
        Set<RunAs> all = new LinkedHashSet<>();
        for (Task task : play.tasks()) {
            if (selected.test(task) && task.delegateTo().isEmpty()) {
                NameBindings names = task.scope().bindings(host, _ -> new NameBindings.Unknown());
                if (task.become().user().stream()
                        .allMatch(user ->
                                TemplatedValueEvaluator.evaluate(user, names) instanceof EvaluationResult.Known)) {
                    all.add(privileges(task.become(), host.name(), names));
                }
            }
        }
        return all;
    }

    /** Returns root if any task of the play runs as root on the host, and otherwise the login user. */
    public RunAs elevatedPrivileges(Play play, Host host) {
        RunAs root = RunAs.of(ROOT);
        return play.tasks().stream().anyMatch(task -> privileges(task, host).equals(root)) ? root : RunAs.LOGIN;
    }

    /** Returns the user that a task runs as on a host, as far as that is known before any task has run. */
    public RunAs privileges(Task task, Host host) {
        return privileges(task.become(), host.name(), task.scope().bindings(host, _ -> new NameBindings.Unknown()));
    }

    private RunAs privileges(BecomeSettings become, String on, NameBindings names) {
        Optional<ConnectionSettings> connection = Optional.ofNullable(connections.get(on));
        boolean wanted = become.wanted()
                .orElse(becomeByDefault
                        || connection.map(ConnectionSettings::become).orElse(false));
        if (!wanted) {
            return RunAs.LOGIN;
        }
        return switch (become.user()
                .map(user -> TemplatedValueEvaluator.evaluate(user, names))
                .orElse(null)) {
            case EvaluationResult.Known(Value.Scalar user) -> RunAs.of(user.written());
            case EvaluationResult.Known(Value.Nothing _) -> RunAs.LOGIN;
            case null, default ->
                RunAs.of(connection.map(ConnectionSettings::becomeUser).orElse(ROOT));
        };
    }
}
