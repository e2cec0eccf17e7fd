package dev.rappel.engine.playbook.read;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.playbook.check.AnsibleArguments;
import dev.rappel.engine.playbook.check.AnsibleKeywords;
import dev.rappel.engine.playbook.check.NameUses;
import dev.rappel.engine.playbook.check.UnguardedCommandCheck;
import dev.rappel.engine.playbook.check.UnknownDelegateDiagnostic;
import dev.rappel.engine.playbook.check.VariableNameRules;
import dev.rappel.engine.playbook.model.BecomeSettings;
import dev.rappel.engine.playbook.model.BuiltInNames;
import dev.rappel.engine.playbook.model.ConditionalInclude;
import dev.rappel.engine.playbook.model.DiagnosticPhrases;
import dev.rappel.engine.playbook.model.PlayNames;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.playbook.model.ResultRules;
import dev.rappel.engine.playbook.model.RetrySettings;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.model.TaskKeywords;
import dev.rappel.engine.playbook.model.TaskScope;
import dev.rappel.engine.playbook.model.TemplatedValue;
import dev.rappel.engine.playbook.model.TemplatedValueReader;
import dev.rappel.engine.playbook.model.TemplatedVariables;
import dev.rappel.engine.playbook.model.TypeInference;
import dev.rappel.engine.playbook.read.PlaybookDraft.TaskDraft;
import dev.rappel.engine.registry.ModuleUseErrorCode;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.DidYouMean;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.NameScope;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.engine.value.YamlNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;
import java.util.Set;

/** Reads the tasks of one play. */
final class TaskReader {

    private static final int MAX_RETRIES = 1_000_000;

    private final Modules modules;
    private final List<YamlNode> importConditions;
    private final PlayNames playNames;
    private final NameScope playScope;
    private final Optional<Inventory> inventory;
    private final TaskVariablesReader localNames;
    private final IncludeConditionReader includes;
    private final NameUses nameUses;
    private final DiagnosticCollector problems;
    private final KeywordValueReader words;

    /**
     * @param importConditions the conditions on {@code import_playbook}, which apply to every task
     */
    TaskReader(
            Modules modules,
            List<YamlNode> importConditions,
            PlayNames playNames,
            Optional<Inventory> inventory,
            TemplatedVariables definitions,
            NameUses nameUses,
            KeywordValueReader words,
            DiagnosticCollector problems) {
        this.playNames = playNames;
        this.playScope = playNames.scope();
        this.localNames = new TaskVariablesReader(playScope, definitions, nameUses, problems);
        this.includes = new IncludeConditionReader(playNames, localNames, nameUses, problems);
        this.modules = modules;
        this.importConditions = List.copyOf(importConditions);
        this.inventory = inventory;
        this.nameUses = nameUses;
        this.problems = problems;
        this.words = words;
    }

    /** Returns the conditions on {@code import_playbook} that do not depend on task variables. */
    List<Expression> importConditions() {
        // Errors are reported when each task reads the conditions.
        TemplatedValueReader inputs = new TemplatedValueReader(playScope, new DiagnosticCollector());
        return importConditions.stream()
                .flatMap(node -> inputs.conditions(node).stream())
                .flatMap(List::stream)
                .toList();
    }

    /** The settings that a task inherits from its includes and play. */
    private record Inherited(BecomeSettings become, Set<String> tags, List<YamlNode> when) {}

    /**
     * Reads a task and reports all its problems.
     *
     * @param play the play's defaults
     * @param number the task's index in the play
     * @return empty unless the task has exactly one module
     */
    Optional<Task> read(TaskDraft draft, BecomeSettings play, Set<String> playTags, int number) {
        Given given = given(draft.node());
        Parts parts = parts(draft, given, play, playTags, number);
        Optional<Expression> diff = draft.node()
                .entry("diff")
                .flatMap(entry ->
                        new TemplatedValueReader(playScope, problems).expression(entry.value(), ValueType.Simple.BOOL));
        Optional<Task> task = given.module().map(module -> {
            YamlNode.Mapping node = draft.node();
            return new Task(
                    parts.name(),
                    module.spec(),
                    parts.arguments(),
                    parts.includes(),
                    draft.sections(),
                    parts.when(),
                    node.entry("register").flatMap(e -> registered(e.value())),
                    parts.retry(),
                    parts.loop(),
                    Optional.empty(),
                    node.entry("run_once").flatMap(e -> words.flag(e.value())).orElse(false),
                    parts.delegate(),
                    parts.around().become(),
                    playNames.scopeWith(parts.layers()),
                    ResultRules.NATIVE.withDiff(diff),
                    parts.notified(),
                    OptionalInt.empty(),
                    parts.around().tags(),
                    module.entry().key().span());
        });
        task.ifPresent(new UnguardedCommandCheck(problems)::checkDeclared);
        return task;
    }

    /** A module and the task entry that invokes it. */
    private record Named(ModuleSpec<?> spec, YamlNode.Entry entry) {}

    /**
     * The entries of a task other than task keywords.
     *
     * @param siblings entries that hold module arguments
     * @param unknown entries that may be unknown modules
     */
    private record Given(List<Named> modules, List<YamlNode.Entry> siblings, List<YamlNode.Entry> unknown) {
        Optional<Named> module() {
            return modules.size() == 1 ? Optional.of(modules.getFirst()) : Optional.empty();
        }
    }

    private record Parts(
            Inherited around,
            List<VariableLayers.Layer> layers,
            Optional<TemplatedValue> loop,
            List<ConditionalInclude> includes,
            List<Expression> when,
            SequencedMap<String, TemplatedValue> arguments,
            Optional<TemplatedValue> name,
            Optional<TemplatedValue> delegate,
            Optional<RetrySettings> retry,
            List<TemplatedValue> notified) {}

    /** Validates all parts of a task, even if its module is unknown. */
    private Parts parts(TaskDraft draft, Given given, BecomeSettings play, Set<String> playTags, int number) {
        YamlNode.Mapping node = draft.node();
        Inherited around = around(draft, play, playTags);
        becomeUserAlone(draft, play);
        TaskVariablesReader.Found found = localNames.on(draft.path(), number);
        List<VariableLayers.Layer> layers = found.layers();
        List<NameScope.Declared> local = new ArrayList<>(found.names());
        NameScope scope = localNames.scope(local);
        Optional<TemplatedValue> loop = node.entry("loop").flatMap(e -> loop(e.value(), scope));
        if (TaskKeywords.loops(node)) {
            ValueType element = loop.map(this::element).orElse(ValueType.Simple.ANY);
            local.add(new NameScope.Declared(BuiltInNames.ITEM, element, Optional.empty()));
        }
        NameScope inner = localNames.scope(local);
        TemplatedValueReader inputs = new TemplatedValueReader(inner, problems);
        List<ConditionalInclude> conditionalIncludes = includes.read(draft.includes(), number);
        List<Expression> when = new ArrayList<>();
        around.when().forEach(w -> inputs.conditions(w).ifPresent(when::addAll));
        List<Expression> guards = new ArrayList<>();
        conditionalIncludes.forEach(i -> guards.addAll(i.when()));
        when.forEach(condition -> nameUses.addCondition(condition, number, guards, layers));
        NameUses.From from = new NameUses.From(number, guards, layers);
        loop.ifPresent(l -> nameUses.use(l, from));
        SequencedMap<String, TemplatedValue> arguments = new LinkedHashMap<>();
        for (Named module : given.modules()) {
            arguments.putAll(new ArgumentReader(module.spec(), inner, draft.directory(), problems)
                    .read(module.entry(), given.siblings()));
        }
        arguments.values().forEach(i -> nameUses.use(i, from));
        given.unknown().forEach(e -> inputs.any(e.value()).ifPresent(i -> nameUses.use(i, from)));
        Optional<TemplatedValue> name = node.entry("name").flatMap(e -> inputs.read(e.value(), ValueType.Simple.TEXT));
        name.ifPresent(i -> nameUses.use(i, from));
        Optional<TemplatedValue> delegate = node.entry("delegate_to").flatMap(e -> delegate(e.value(), inputs));
        delegate.ifPresent(i -> nameUses.use(i, from));
        around.become().user().ifPresent(i -> nameUses.use(i, from));
        // `until` can use the task's own result.
        TemplatedValueReader after =
                new TemplatedValueReader(localNames.scope(ownResult(node, given, local)), problems);
        Optional<RetrySettings> retry = retry(node, given, after, new NameUses.From(number + 1, guards, layers));
        List<TemplatedValue> notified = KeywordValueReader.elements(node, "notify").stream()
                .flatMap(topic -> topic(topic, inputs).stream())
                .toList();
        notified.forEach(topic -> nameUses.use(topic, from));
        return new Parts(around, layers, loop, conditionalIncludes, when, arguments, name, delegate, retry, notified);
    }

    /** Reads one element of {@code notify}. A template may also yield a list of names. */
    private static Optional<TemplatedValue> topic(YamlNode node, TemplatedValueReader inputs) {
        return node instanceof YamlNode.Scalar && TemplatedValueReader.holdsTemplate(node)
                ? inputs.any(node)
                : inputs.read(node, ValueType.Simple.TEXT);
    }

    /**
     * A {@code meta: flush_handlers} task.
     *
     * @param conditions its own conditions and those of the enclosing elements
     */
    record Flush(List<ConditionalInclude> conditions, Set<String> tags) {}

    /** Reads a {@code meta} task, whose keywords {@link HandlerReader} checks. */
    Flush readFlush(TaskDraft draft, BecomeSettings play, Set<String> playTags, int number) {
        Parts parts = parts(draft, new Given(List.of(), List.of(), List.of()), play, playTags, number);
        List<ConditionalInclude> conditions = new ArrayList<>(parts.includes());
        if (!parts.when().isEmpty()) {
            String id = "flush " + number + " "
                    + DiagnosticPhrases.begin(draft.node()).at();
            conditions.add(new ConditionalInclude(id, parts.when(), playNames.scopeWith(parts.layers())));
        }
        return new Flush(conditions, parts.around().tags());
    }

    /** Returns a task without effect that stands for a flush, which has no tasks if no handler can be pending. */
    Optional<Task> placeholder(TaskDraft flush) {
        SourceSpan span = DiagnosticPhrases.begin(flush.node());
        return modules.find("set_fact")
                .map(setFact -> new Task(
                        Optional.of(new TemplatedValue.Known(new Value.Text("flush_handlers"), span)),
                        setFact,
                        new LinkedHashMap<>(
                                Map.of("handlers flushed", new TemplatedValue.Known(new Value.Bool(true), span))),
                        List.of(),
                        flush.sections(),
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        false,
                        Optional.empty(),
                        new BecomeSettings(Optional.of(false), Optional.empty()),
                        TaskScope.LEARNED,
                        ResultRules.NATIVE,
                        List.of(),
                        OptionalInt.empty(),
                        Set.of(),
                        span));
    }

    /**
     * Returns the local variables visible to {@code until}. In a loop, {@code until} is evaluated after each
     * iteration, so the registered variable holds only that iteration's result.
     */
    private List<NameScope.Declared> ownResult(YamlNode.Mapping node, Given given, List<NameScope.Declared> local) {
        List<NameScope.Declared> names = new ArrayList<>(local);
        if (TaskKeywords.loops(node)) {
            ValueType iterationResult =
                    given.module().<ValueType>map(m -> m.spec().resultType()).orElse(ValueType.Simple.ANY);
            node.entry("register")
                    .filter(e -> registered(e.value()).isPresent())
                    .map(e -> (YamlNode.Scalar) e.value())
                    .ifPresent(
                            n -> names.add(new NameScope.Declared(n.text(), iterationResult, Optional.of(n.span()))));
        }
        return names;
    }

    /**
     * Returns the variable name given to {@code register}, or empty if it is invalid. Invalid names are reported by
     * {@code VariablesSetByTasks}.
     */
    private Optional<String> registered(YamlNode node) {
        if (!(node instanceof YamlNode.Scalar name)) {
            return words.text(node);
        }
        return VariableNameRules.check(name, "this name", new DiagnosticCollector())
                ? Optional.of(name.text())
                : Optional.empty();
    }

    /**
     * Rejects {@code become_user} without {@code become}. Ansible silently ignores {@code become_user} in that case
     * and runs the task as the wrong user.
     */
    private void becomeUserAlone(TaskDraft draft, BecomeSettings play) {
        boolean hasBecome = play.wanted().isPresent()
                || playScope.find("ansible_become").isPresent()
                || draft.node().entry("become").isPresent()
                || draft.includes().stream().anyMatch(i -> i.entry("become").isPresent());
        draft.node()
                .entry("become_user")
                .filter(_ -> !hasBecome)
                .ifPresent(e -> problems.add(Diagnostic.error(
                                PlaybookErrorCode.BECOME_USER_ALONE,
                                "`become_user` has no effect without `become: true`",
                                e.key().span())
                        .help("add `become: true`")));
    }

    private Inherited around(TaskDraft draft, BecomeSettings play, Set<String> playTags) {
        BecomeSettings become = play;
        Set<String> tags = new LinkedHashSet<>(playTags);
        List<YamlNode> when = new ArrayList<>();
        List<YamlNode> ofBlocks = new ArrayList<>();
        for (YamlNode.Mapping node : draft.path()) {
            become = become(node, playScope, words, problems).within(become);
            node.entry("tags").ifPresent(e -> tags.addAll(words.tags(e.value())));
            node.entry("when").ifPresent(e -> when.add(e.value()));
            if (Blocks.isBlock(node)) {
                node.entry("when").ifPresent(e -> ofBlocks.add(e.value()));
            } else if (IncludeResolver.isEvaluatedOnce(node)) {
                // As in Ansible, a block's condition is also evaluated before each included task.
                when.retainAll(ofBlocks);
            }
        }
        when.addAll(0, importConditions);
        return new Inherited(become, tags, when);
    }

    /** Reads {@code become} and {@code become_user} of a play or task. */
    static BecomeSettings become(
            YamlNode.Mapping node, NameScope scope, KeywordValueReader words, DiagnosticCollector problems) {
        KeywordValueReader withHint = words.insteadOfTemplate(
                "to vary it by host, set `ansible_become` in the inventory; to vary it by run, pass the variable with"
                        + " `-e`");
        Optional<Boolean> wanted = node.entry("become").flatMap(e -> withHint.flag(e.value()));
        Optional<TemplatedValue> user = node.entry("become_user")
                .flatMap(e -> new TemplatedValueReader(scope, problems).read(e.value(), ValueType.Simple.TEXT));
        return new BecomeSettings(wanted, user);
    }

    private Given given(YamlNode.Mapping task) {
        List<Named> found = new ArrayList<>();
        List<YamlNode.Entry> siblings = new ArrayList<>();
        List<YamlNode.Entry> unknown = new ArrayList<>();
        Optional<ModuleSpec<?>> first = task.entries().stream()
                .flatMap(entry -> modules.find(entry.key().text()).stream())
                .findFirst();
        boolean hasUnknownKey = false;
        for (YamlNode.Entry entry : task.entries()) {
            String word = Modules.plainName(entry.key().text());
            if (TaskKeywords.ALL.contains(word) || AnsibleKeywords.isRedundant(entry)) {
                continue;
            }
            Optional<ModuleSpec<?>> module = modules.find(word);
            if (module.isPresent()) {
                found.add(new Named(module.get(), entry));
                continue;
            }
            if (AnsibleArguments.isSiblingArgument(entry, first)) {
                siblings.add(entry);
                continue;
            }
            hasUnknownKey = true;
            Optional<Diagnostic> keyword = AnsibleKeywords.onTask(entry.key());
            if (keyword.isPresent()) {
                problems.add(keyword.get());
            } else {
                unknown(entry, word);
                unknown.add(entry);
            }
        }
        if (found.size() > 1) {
            problems.add(Diagnostic.error(
                            PlaybookErrorCode.TASK_WITH_TWO_MODULES,
                            "a task must use exactly one module, but this one uses "
                                    + DiagnosticPhrases.list(found.stream()
                                            .map(m -> m.entry().key().text())
                                            .toList()),
                            found.get(1).entry().key().span())
                    .related(found.get(0).entry().key().span(), "first module")
                    .help("start a new task with `- ` before the second module"));
        } else if (found.isEmpty() && !hasUnknownKey) {
            problems.add(Diagnostic.error(
                            PlaybookErrorCode.TASK_WITHOUT_MODULE,
                            "this task has no module",
                            DiagnosticPhrases.begin(task))
                    .help("`rappel modules` lists the available modules"));
        }
        return new Given(found, siblings, unknown);
    }

    private void unknown(YamlNode.Entry entry, String word) {
        YamlNode.Scalar key = entry.key();
        if (PlayReader.KEYWORDS.contains(word)) {
            problems.add(Diagnostic.error(
                            PlaybookErrorCode.UNKNOWN_TASK_WORD, "`" + key + "` is not a task keyword", key.span())
                    .help("set it on the play"));
            return;
        }
        if (modules.findAnsible(key.text()).isPresent()) {
            problems.add(Diagnostic.error(
                            ModuleUseErrorCode.ANSIBLE_MODULE,
                            "`" + key + "` is not available in native playbooks",
                            key.span())
                    .help("move the task to a role, and list the role under `roles`"));
            return;
        }
        boolean isModule = DidYouMean.closest(word, TaskKeywords.ALL).isEmpty()
                && (entry.value() instanceof YamlNode.Mapping || word.contains("."));
        List<String> known = new ArrayList<>(isModule ? List.of() : TaskKeywords.ALL);
        known.addAll(modules.names());
        Diagnostic unknown = isModule
                ? Diagnostic.error(ModuleUseErrorCode.UNKNOWN_MODULE, "unknown module `" + key + "`", key.span())
                : Diagnostic.error(
                        PlaybookErrorCode.UNKNOWN_TASK_WORD,
                        "`" + key + "` is neither a task keyword nor a module",
                        key.span());
        problems.add(DidYouMean.question(word, known)
                .map(unknown::help)
                .orElse(unknown.help("`rappel modules` lists the available modules")));
    }

    private Optional<TemplatedValue> loop(YamlNode node, NameScope scope) {
        if (node instanceof YamlNode.Mapping
                || (node instanceof YamlNode.Scalar s && !TemplatedValueReader.holdsTemplate(s))) {
            problems.add(DiagnosticPhrases.wrongKind(PlaybookErrorCode.LOOP_TYPE, "`loop` must be a list", node)
                    .help("write a list, or `\"{{name}}\"` for a list variable"));
            return Optional.empty();
        }
        return new TemplatedValueReader(scope, problems).read(node, new ValueType.ListType(ValueType.Simple.ANY));
    }

    private ValueType element(TemplatedValue loop) {
        return switch (loop) {
            case TemplatedValue.Known known ->
                TypeInference.element(TypeInference.of(known.value())).orElse(ValueType.Simple.ANY);
            case TemplatedValue.Filled filled ->
                filled.template().names().size() == 1
                        ? playScope
                                .find(filled.template().names().getFirst())
                                .flatMap(d -> TypeInference.element(d.type()))
                                .orElse(ValueType.Simple.ANY)
                        : ValueType.Simple.ANY;
            default -> ValueType.Simple.ANY;
        };
    }

    private Optional<TemplatedValue> delegate(YamlNode node, TemplatedValueReader inputs) {
        Optional<TemplatedValue> host = inputs.read(node, ValueType.Simple.TEXT);
        if (inventory.isPresent()
                && host.isPresent()
                && host.get() instanceof TemplatedValue.Known(Value.Text(String name), SourceSpan place)
                && inventory.get().host(name).isEmpty()) {
            problems.add(UnknownDelegateDiagnostic.named(name, place, inventory.get()));
        }
        return host;
    }

    private Optional<RetrySettings> retry(
            YamlNode.Mapping task, Given given, TemplatedValueReader inputs, NameUses.From from) {
        Optional<YamlNode.Entry> until = task.entry("until");
        Optional<YamlNode.Entry> retries = task.entry("retries");
        Optional<YamlNode.Entry> delay = task.entry("delay");
        int tries = retries.map(e -> words.integer(e.value(), 0, MAX_RETRIES).orElse(RetrySettings.RETRIES))
                .orElse(RetrySettings.RETRIES);
        Duration pause = delay.map(e -> words.seconds(e.value()).orElse(RetrySettings.DELAY))
                .orElse(RetrySettings.DELAY);
        if (until.isEmpty()) {
            retries.or(() -> delay)
                    .ifPresent(e -> problems.add(Diagnostic.error(
                                    PlaybookErrorCode.UNTIL_MISSING,
                                    "`" + e.key() + "` has no effect without `until`",
                                    e.key().span())
                            .help(UntilHint.of(
                                    given.module().map(m -> m.spec().result()).orElse(List.of()),
                                    task.entry("register").flatMap(name -> registered(name.value()))))));
            return Optional.empty();
        }
        Optional<List<Expression>> conditions = inputs.conditions(until.get().value());
        conditions.ifPresent(list -> list.forEach(c -> nameUses.use(c, from)));
        return conditions.map(list -> new RetrySettings(
                list,
                new TemplatedValue.Known(new Value.Int(tries), task.span()),
                new TemplatedValue.Known(new Value.Time(pause), task.span())));
    }
}
