package dev.rappel.ansible.vars;

import dev.rappel.ansible.jinja.JinjaTemplate;
import dev.rappel.ansible.jinja.LocalFiles;
import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.jinja.runtime.FileSearch;
import dev.rappel.ansible.jinja.runtime.JinjaContext;
import dev.rappel.ansible.jinja.runtime.JinjaErrorCode;
import dev.rappel.ansible.jinja.runtime.TemplateRules;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.playbook.model.BuiltInNames;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.playbook.model.TaskScope;
import dev.rappel.engine.secret.SecretSink;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.value.DeferredLookups;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.NamedSecrets;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.UntypedDecoder;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Resolves variables for one evaluation on one host. Templated variables are evaluated on first use. Not thread-safe.
 *
 * <p>As {@link NameBindings}, it offers service guards only the variables that the operator has set. A role's own
 * variables may have the same names as a guard's settings by accident.
 */
public final class HostScope implements NameBindings {
    private static final Set<String> UNBOUNDED = Set.of("vars", "hostvars", "ansible_facts", "ansible_delegated_vars");

    /** The variables that {@code vars} does not list, because they contain variables themselves. */
    private static final Set<String> SELF_CONTAINING = Set.of("vars", "hostvars", "ansible_delegated_vars");

    private final VariableStack stack;
    private final List<Layer> layers;
    private final Optional<Host> host;
    private final NameBindings learned;
    private final Shared shared;
    private final View view;
    private final Set<String> beingChecked = new HashSet<>();
    private final Set<JinjaTemplate> inProgress = Collections.newSetFromMap(new IdentityHashMap<>());

    private @Nullable ScopeValues values;
    private @Nullable HostScope settingsScope;

    /** Whose variables a scope has, seen from the host that the evaluation is for. */
    private enum View {
        OWN,
        OTHER_HOST,
        HOSTVARS
    }

    /** Identifies the test whether a part of a variable is undefined. */
    private record UndefinedPart(String variable) {}

    /** Identifies the search for the files that the elements of a container may read. */
    private record Elements(List<Evaluable> all) {}

    /** The state that a scope shares with those derived from it. */
    private static final class Shared {
        final Tracer tracer;
        final NameBindings learned;
        final SecretSink mask;
        final Optional<DeferredLookups> lookups;
        final Map<String, HostScope> hostvars = new HashMap<>();

        /** Receives the unsupported features that an evaluation may need once its inputs are known. */
        Optional<Consumer<Diagnostic>> probe = Optional.empty();

        /** Present during a {@link FileSearch}, which it reports to. */
        Optional<LocalFiles> searchedFiles = Optional.empty();

        /** In an evaluation for a task with {@code no_log}, the ordinary scope of that task. */
        Optional<HostScope> noLog = Optional.empty();

        /** Whether the evaluation is that of a guard's setting. */
        boolean forSettings;

        @Nullable
        TemplateRules rules;

        private final Set<Binding> templated = Collections.newSetFromMap(new IdentityHashMap<>());

        Shared(Tracer tracer, Optional<DeferredLookups> lookups) {
            this.tracer = tracer;
            this.lookups = lookups;
            this.learned = tracer.learned();
            this.mask = tracer.mask();
        }
    }

    HostScope(VariableStack stack, Optional<Host> host, NameBindings learned, SecretSink mask) {
        this(stack, stack.layers(), host, View.OWN, new Shared(new Tracer(learned, mask), ownLookups(host, learned)));
    }

    /** The engine also evaluates a running task's arguments for other hosts, which must run nothing. */
    private static Optional<DeferredLookups> ownLookups(Optional<Host> host, NameBindings learned) {
        return learned.lookups().filter(lookups -> host.map(Host::name).equals(Optional.of(lookups.host())));
    }

    private HostScope(VariableStack stack, List<Layer> layers, Optional<Host> host, View view, Shared shared) {
        this.stack = stack;
        this.layers = layers;
        this.host = host;
        this.view = view;
        this.learned = view == View.OWN
                ? shared.learned
                : shared.learned.ofHost(host.orElseThrow().name());
        this.shared = shared;
    }

    /** Returns a scope in which these variables override all others. */
    public HostScope with(Map<String, ? extends Value> overrides) {
        return with(Layer.ofValues(overrides));
    }

    /** Returns a scope in which these variables are unknown. */
    public HostScope withUnknown(List<String> names) {
        Map<String, Evaluable> unknown = new HashMap<>();
        names.forEach(name -> unknown.put(name, _ -> new Binding.Unknown(name)));
        return with(Layer.ofEvaluables(unknown));
    }

    /** Returns a scope in which every variable that the run could still define is unknown. */
    public HostScope withAllPending() {
        return new HostScope(stack, layers.stream().map(Layer::allPending).toList(), host, view, shared);
    }

    private HostScope with(Layer overrides) {
        List<Layer> more = new ArrayList<>(layers);
        more.add(overrides);
        return new HostScope(stack, more, host, view, shared);
    }

    /** Returns a scope that takes every {@code -e} value that its templates refer to for a secret. */
    public HostScope forNoLog() {
        Shared hiding = new Shared(shared.tracer, shared.lookups);
        hiding.probe = shared.probe;
        hiding.searchedFiles = shared.searchedFiles;
        hiding.noLog = shared.noLog.or(() -> Optional.of(this));
        return new HostScope(stack, layers, host, view, hiding);
    }

    /** Returns a scope that runs no lookup, for evaluating variables that the task has not asked for. */
    public HostScope withoutLookups() {
        return shared.lookups.isEmpty()
                ? this
                : new HostScope(stack, layers, host, view, new Shared(shared.tracer, Optional.empty()));
    }

    /** Returns a scope without the facts, results and lookups of the run, in which all text comes from the user's files. */
    public HostScope withoutResults() {
        shared.tracer.markImpure();
        return new HostScope(
                stack, layers, host, view, new Shared(new Tracer(_ -> new Absent(), shared.mask), Optional.empty()));
    }

    Optional<DeferredLookups> deferredLookups() {
        return shared.lookups;
    }

    /** Returns the index of the task's loop item, or -1 outside an iteration. */
    long itemIndex() {
        return shared.learned.find(BuiltInNames.ITEM_INDEX) instanceof Known(Value.Int index) ? index.number() : -1;
    }

    /** Returns the same task's variables on another host, as for a delegate. */
    public Optional<HostScope> on(String other) {
        return play().inventory()
                .flatMap(inventory -> inventory.host(other))
                .map(found -> new HostScope(stack, layers, Optional.of(found), View.OTHER_HOST, shared));
    }

    HostScope hostvars(Host other) {
        return shared.hostvars.computeIfAbsent(
                other.name(), _ -> new HostScope(stack, stack.hostLayers(), Optional.of(other), View.HOSTVARS, shared));
    }

    public Optional<Host> host() {
        return host;
    }

    PlayVariables play() {
        return stack.play();
    }

    public VariableLayers inventoryVariables() {
        return host.map(play()::ofHost).orElseGet(VariableLayers::empty);
    }

    /** See {@link VariableLayers#undecryptedFilesAbove}. */
    List<String> undecryptedFilesAbove(String name) {
        boolean isSetAboveInventory = layers.subList(layers.indexOf(HostLayers.INVENTORY) + 1, layers.size()).stream()
                .anyMatch(layer -> layer.find(name, this).isPresent());
        if (isSetAboveInventory) {
            return List.of();
        }
        return host.flatMap(play()::joined)
                .map(joined -> joined.current(learnedValues()).orElseGet(joined::widest))
                .orElseGet(this::inventoryVariables)
                .undecryptedFilesAbove(name);
    }

    public Binding lookup(String name) {
        return values().ofVariable(name, () -> resolve(name, layers.size() - 1, 0));
    }

    private ScopeValues values() {
        if (values == null) {
            // With `no_log`, reading another host's variable also reads this host's `-e` values.
            boolean sharesValues = !shared.forSettings && (view == View.OWN || shared.noLog.isEmpty());
            List<Object> mode = List.of(
                    view,
                    shared.noLog.isPresent(),
                    shared.lookups.isPresent(),
                    shared.probe.isPresent(),
                    shared.searchedFiles.isPresent());
            values = new ScopeValues(
                    this,
                    layers,
                    shared.tracer,
                    play().playbook()
                            .keptValues()
                            .in(new KeptValues.Slot(host.map(Host::name), mode), play())
                            .filter(_ -> sharesValues));
        }
        return values;
    }

    /** Returns a step that tells another scope what this one has noted about the origin of a value. */
    Consumer<HostScope> marksOf(Binding result) {
        boolean isTemplated = shared.templated.contains(result);
        Consumer<TemplateRules> notes = result instanceof Binding.Known(Value value) ? rules().notesOn(value) : _ -> {};
        return other -> {
            if (isTemplated) {
                other.shared.templated.add(result);
            }
            notes.accept(other.rules());
        };
    }

    /**
     * Looks a variable up in one layer and in the weaker ones.
     *
     * @param skipped how many of that layer's {@link #candidates} are left out
     */
    private Binding resolve(String name, int strongest, int skipped) {
        for (int level = strongest; level >= 0; level--) {
            List<Layer> candidates = candidates(layers.get(level), name);
            for (int index = level == strongest ? skipped : 0; index < candidates.size(); index++) {
                Layer layer = candidates.get(index);
                Optional<Binding> found = layer.find(name, this);
                if (found.isPresent()) {
                    shared.noLog.ifPresent(task -> task.hideExtraValues(name, layer, found.get()));
                    return withWeaker(found.get(), name, level, index + 1);
                }
            }
        }
        return new Binding.Undefined(name);
    }

    private List<Layer> candidates(Layer layer, String name) {
        return layer instanceof LayerGroup group ? values().current(group).defining(name) : List.of(layer);
    }

    /** Returns the value of a definition that overrides those from this position on. */
    private Binding withWeaker(Binding found, String name, int level, int skipped) {
        Supplier<Binding> weaker = () -> resolve(name, level, skipped);
        if (found instanceof Binding.Unknown) {
            // The task that may define the variable may also leave it as it is.
            searchLater(List.of(name, level, skipped), weaker);
        }
        return merged(found, weaker);
    }

    /** Applies {@code hash_behaviour} to a definition and to the one that it overrides. */
    Binding merged(Binding stronger, Supplier<Binding> weaker) {
        return play().playbook().mergesMappings() ? new MappingMerge(shared.templated).of(stronger, weaker) : stronger;
    }

    /** Returns a value that a task has set, or empty if none has. */
    public Optional<Binding> learned(String name) {
        return switch (learned.find(name)) {
            case Known(Value value) -> {
                rules().noteStored(value, play().playbook().literalFacts());
                yield Optional.of(new Binding.Known(value));
            }
            case Unknown _ -> Optional.of(new Binding.Unknown(name));
            case Absent _ -> Optional.empty();
        };
    }

    /** Returns the values that tasks have set, for {@link NameBindings#ofHost}. */
    public NameBindings learnedValues() {
        return shared.learned;
    }

    /** Looks up a variable in the scope of a native play. */
    public Bound evaluateNatively(TaskScope scope, Host on, String name) {
        shared.tracer.markImpure();
        return scope.bindings(on, learned, shared.mask).find(name);
    }

    /** Returns the variable {@code vars}. */
    public Binding asMapping() {
        return new Binding.Mapping(
                this::lookup, (Binding.DefinedKeys) () -> withoutLookups().definedNames());
    }

    private List<String> definedNames() {
        shared.tracer.markImpure();
        return layers.stream()
                .flatMap(layer -> layer.names(this).stream())
                .distinct()
                .filter(name -> !SELF_CONTAINING.contains(name))
                .filter(name -> !(lookup(name) instanceof Binding.Undefined))
                .toList();
    }

    public JinjaContext context() {
        return new JinjaContext(
                this::forTemplate,
                this::overriding,
                files(),
                this::environment,
                new ScopePlugins(this),
                rules(),
                shared.tracer::markImpure,
                stack.task());
    }

    private Function<String, Binding> overriding(Map<String, Binding> values) {
        Map<String, Evaluable> constants = new HashMap<>();
        values.forEach((name, value) -> constants.put(name, _ -> value));
        return with(Layer.ofEvaluables(constants))::forTemplate;
    }

    private Binding forTemplate(String name) {
        Binding variable = lookup(name);
        if (SELF_CONTAINING.contains(name) || name.equals("groups") || name.equals("ansible_facts")) {
            return variable;
        }
        boolean isContainer = variable instanceof Binding.Mapping || variable instanceof Binding.Sequence;
        return isContainer && rules().templatesWholeVariables() && undefinedPart(name) instanceof Binding.Undefined part
                ? part
                : variable;
    }

    /** Returns the part of a container that makes it undefined as a whole, or any other binding if there is none. */
    private Binding undefinedPart(String name) {
        if (!beingChecked.add(name)) {
            // A part reads another part of the same variable, and gets it whatever the check will find.
            shared.tracer.markImpure();
            return new Binding.Omitted();
        }
        try {
            return values().of(
                            new UndefinedPart(name),
                            () -> lookup(name).force() instanceof Binding.Undefined part
                                    ? part
                                    : new Binding.Omitted());
        } finally {
            beingChecked.remove(name);
        }
    }

    /** Notes that a value is a template's. Definitions are merged before they are templated, so it is never merged. */
    Binding templated(Binding result) {
        Binding value = rules().ofTemplate(result);
        if (!play().playbook().mergesMappings()) {
            return value;
        }
        Binding own = switch (value) {
            case Binding.Mapping mapping -> new Binding.Mapping(mapping.entries(), mapping.keys());
            case Binding.Known(Value known) -> new Binding.Known(known);
            default -> value;
        };
        shared.templated.add(own);
        return own;
    }

    public TemplateRules rules() {
        if (shared.rules == null) {
            shared.rules = TemplateRules.of(play().playbook().config());
        }
        return shared.rules;
    }

    public LocalFiles files() {
        return shared.searchedFiles.orElseGet(play().playbook()::files);
    }

    /** Makes all evaluations serve a search. */
    void reportFilesTo(FileSearch search) {
        shared.searchedFiles = Optional.of(play().playbook().files().reportingTo(search));
        startAnew();
    }

    /** Evaluates the parts that the search has put off. */
    void finish(FileSearch search) {
        shared.tracer.finish(search);
    }

    /** Forgets the values that were evaluated in another way. */
    private void startAnew() {
        values = null;
        shared.hostvars.clear();
    }

    /** During a {@link FileSearch}, evaluates a part once, even if an unknown value hides it. */
    public void searchLater(Object part, Supplier<?> evaluation) {
        files().search()
                .ifPresent(
                        search -> shared.tracer.defer(search, List.of(part, host.map(Host::name)), layers, evaluation));
    }

    /** During a {@link FileSearch}, evaluates all elements of a container, although its evaluation ends at an unknown one. */
    void searchLater(Collection<Evaluable> container) {
        if (shared.searchedFiles.isEmpty()) {
            return;
        }
        Elements elements = new Elements(List.copyOf(container));
        Supplier<Binding> search = () -> {
            elements.all().forEach(element -> {
                var _ = evaluateOnce(element);
            });
            return new Binding.Omitted();
        };
        // Only the search of a variable is worth keeping. No other task has this task's arguments.
        searchLater(elements, shared.tracer.isInLookup() ? () -> values().of(elements, search) : search);
    }

    private Optional<String> environment(String name) {
        shared.tracer.markImpure();
        Optional<String> value = LocalPaths.variable(name);
        value.ifPresent(text -> NamedSecrets.register(name, new Value.Text(text), shared.mask));
        return value;
    }

    Binding evaluate(InventoryVariable variable) {
        Binding value = play().playbook().compile(variable).evaluate(this);
        Binding watched = InferredSecrets.watch(variable.name(), value, shared.mask);
        return shared.templated.contains(value) ? templated(watched) : watched;
    }

    /** Evaluates an element of a container at most once. */
    Binding evaluateOnce(Evaluable element) {
        return values().ofElement(element);
    }

    Binding evaluate(JinjaTemplate template) {
        if (!inProgress.add(template)) {
            return new Binding.Failed(Diagnostic.error(
                            PlaybookErrorCode.VARIABLE_CYCLE,
                            "a variable is defined in terms of itself",
                            template.span())
                    .help("give one of the variables another name"));
        }
        try {
            shared.tracer.note(Trace::markTemplate);
            Binding result = template.evaluate(context());
            if (result instanceof Binding.Unknown) {
                probe(template);
            }
            if (shared.noLog.isPresent() && shared.lookups.isEmpty() && !(result instanceof Binding.Known)) {
                // The request is stored before the rest of the template can be evaluated.
                template.names().stream()
                        .filter(name -> !UNBOUNDED.contains(name))
                        .forEach(name -> lookup(name).force());
            }
            return result;
        } finally {
            inProgress.remove(template);
        }
    }

    /** Makes all evaluations report what they would need beyond the first unknown value and is not supported. */
    void reportUnsupportedTo(Consumer<Diagnostic> probe) {
        shared.probe = Optional.of(problem -> {
            shared.tracer.markImpure();
            probe.accept(problem);
        });
        startAnew();
    }

    /** Reports the unsupported features of a template whose evaluation has stopped at an unknown value. */
    public void probe(JinjaTemplate template) {
        shared.probe.ifPresent(probe -> {
            template.unsupported(new ScopePlugins(this)).forEach(probe);
            for (String name : template.names()) {
                if (!UNBOUNDED.contains(name)
                        && lookup(name).force() instanceof Binding.Failed(Diagnostic error)
                        && error.code() == JinjaErrorCode.UNSUPPORTED) {
                    probe.accept(error);
                }
            }
        });
    }

    /** Registers the secrets in a value for masking. */
    public void maskSecretsIn(Value value) {
        SecretTexts.maskSecrets(value, shared.mask::add);
    }

    /** Whether a value has a secret, also one that a template has put into a longer string. */
    public boolean containsSecret(Value value) {
        return UntypedDecoder.anyLeaf(
                value,
                leaf -> leaf instanceof Value.Secret
                        || (leaf instanceof Value.Text(String text) && shared.tracer.isMasked(text)));
    }

    /** Masks an argument of a {@code no_log} task in all output. */
    public void hide(String argument) {
        shared.mask.addHidden(argument);
    }

    /** Takes a variable for a secret if it is set with {@code -e}, or else the {@code -e} values that were copied into it. */
    private void hideExtraValues(String variable, Layer layer, Binding value) {
        Layer extra = play().playbook().extra();
        if (layer.equals(extra)) {
            InferredSecrets.registerAll(variable, value, _ -> true, shared.mask);
        } else if (value instanceof Binding.Known(Value known)) {
            Predicate<String> isCopied = text -> InferredSecrets.isCopiedInto(known, text);
            HostScope passive = withoutLookups();
            extra.names(this)
                    .forEach(name -> InferredSecrets.registerAll(name, passive.lookup(name), isCopied, shared.mask));
        }
    }

    @Override
    public Bound find(String name) {
        return switch (setting(name).orElse(null)) {
            case null -> new Absent();
            case Binding.Known(Value value) -> new Known(value);
            default -> new Unknown();
        };
    }

    @Override
    public Optional<Diagnostic> error(String name) {
        return setting(name).orElse(null) instanceof Binding.Failed(Diagnostic error)
                ? Optional.of(error)
                : Optional.empty();
    }

    private Optional<Binding> setting(String name) {
        List<Layer> operators = new ArrayList<>(List.of(HostLayers.INVENTORY));
        operators.addAll(play().own());
        operators.add(play().playbook().extra());
        for (Layer layer : operators.reversed()) {
            Optional<Binding> found = layer.find(name, forSettings());
            if (found.isPresent()) {
                return found.map(Binding::force);
            }
        }
        return Optional.empty();
    }

    private HostScope forSettings() {
        if (settingsScope == null) {
            Shared settings = new Shared(shared.tracer, shared.lookups);
            settings.forSettings = true;
            settingsScope = new HostScope(stack, layers, host, view, settings);
        }
        return settingsScope;
    }

    boolean isForSettings() {
        return shared.forSettings;
    }
}
