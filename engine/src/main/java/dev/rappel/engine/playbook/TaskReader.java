package dev.rappel.engine.playbook;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ModuleUseErrorCode;
import dev.rappel.engine.module.Modules;
import dev.rappel.engine.playbook.PlaybookDraft.TaskDraft;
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
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/** Reads the tasks of one play. */
final class TaskReader {
    static final List<String> WORDS =
            List.of(
                    "name",
                    "when",
                    "register",
                    "until",
                    "retries",
                    "delay",
                    "loop",
                    "run_once",
                    "delegate_to",
                    "become",
                    "become_user",
                    "vars",
                    "tags",
                    "include_tasks",
                    "import_tasks");

    private static final int MOST_RETRIES = 1_000_000;

    private final Modules modules;
    private final List<YamlNode> importConditions;
    private final NameScope playScope;
    private final Optional<Inventory> inventory;
    private final TaskVariablesReader localNames;
    private final IncludeConditionReader includes;
    private final NameUses nameUses;
    private final DiagnosticCollector problems;
    private final KeywordValueReader words;

    /**
     * @param importConditions the conditions beside {@code import_playbook}, which hold for each
     *     task
     */
    TaskReader(
            Modules modules,
            List<YamlNode> importConditions,
            NameScope playScope,
            Optional<Inventory> inventory,
            TemplatedVariables definitions,
            NameUses nameUses,
            KeywordValueReader words,
            DiagnosticCollector problems) {
        this.localNames = new TaskVariablesReader(playScope, definitions, nameUses, problems);
        this.includes = new IncludeConditionReader(localNames, nameUses, problems);
        this.modules = modules;
        this.importConditions = List.copyOf(importConditions);
        this.playScope = playScope;
        this.inventory = inventory;
        this.nameUses = nameUses;
        this.problems = problems;
        this.words = words;
    }

    /** The conditions beside {@code import_playbook} that need no task's variables. */
    List<Expression> importConditions() {
        // Mistakes are reported where each task reads them.
        TemplatedValueReader inputs =
                new TemplatedValueReader(playScope, new DiagnosticCollector());
        return importConditions.stream()
                .flatMap(node -> inputs.conditions(node).stream())
                .flatMap(List::stream)
                .toList();
    }

    /** The settings that includes and the play give to a task. */
    private record Around(BecomeSettings become, Set<String> tags, List<YamlNode> when) {}

    /**
     * @param play what the play says for all of its tasks
     * @param number how many tasks come before this one
     * @return the task; empty where it has no module, or more than one, which has been reported
     *     like all else that is wrong with it
     */
    Optional<Task> read(TaskDraft draft, BecomeSettings play, Set<String> playTags, int number) {
        Given given = given(draft.node());
        Parts parts = parts(draft, given, play, playTags, number);
        Optional<Task> task =
                given.module()
                        .map(module -> {
                            YamlNode.Mapping node = draft.node();
                            return new Task(
                                    parts.name(),
                                    module.spec(),
                                    parts.arguments(),
                                    parts.includes(),
                                    parts.when(),
                                    node.entry("register").flatMap(e -> registered(e.value())),
                                    parts.retry(),
                                    parts.loop(),
                                    node.entry("run_once")
                                            .flatMap(e -> words.flag(e.value()))
                                            .orElse(false),
                                    parts.delegate(),
                                    parts.around().become(),
                                    parts.layers(),
                                    parts.around().tags(),
                                    module.entry().key().span());
                        });
        task.ifPresent(new UnguardedCommandCheck(problems)::checkDeclared);
        return task;
    }

    /** A module that a task names, and where. */
    private record Named(ModuleSpec<?> spec, YamlNode.Entry entry) {}

    /**
     * The entries of a task that are no keyword of tasks.
     *
     * @param beside those that hold arguments of the module
     * @param unknown what could be the name of a module that there is not
     */
    private record Given(
            List<Named> modules, List<YamlNode.Entry> beside, List<YamlNode.Entry> unknown) {
        Optional<Named> module() {
            return modules.size() == 1 ? Optional.of(modules.getFirst()) : Optional.empty();
        }
    }

    private record Parts(
            Around around,
            List<VariableLayers.Layer> layers,
            Optional<TemplatedValue> loop,
            List<ConditionalInclude> includes,
            List<Expression> when,
            SequencedMap<String, TemplatedValue> arguments,
            Optional<TemplatedValue> name,
            Optional<TemplatedValue> delegate,
            Optional<RetrySettings> retry) {}

    /** Checks all parts, also those of a task whose module is not known. */
    private Parts parts(
            TaskDraft draft, Given given, BecomeSettings play, Set<String> playTags, int number) {
        YamlNode.Mapping node = draft.node();
        Around around = around(draft, play, playTags);
        becomeUserAlone(draft, play);
        List<YamlNode.Mapping> way = new ArrayList<>(draft.includes());
        way.add(node);
        TaskVariablesReader.Found found = localNames.on(way, number);
        List<VariableLayers.Layer> layers = found.layers();
        List<NameScope.Declared> local = new ArrayList<>(found.names());
        NameScope scope = localNames.scope(local);
        Optional<TemplatedValue> loop = node.entry("loop").flatMap(e -> loop(e.value(), scope));
        if (loops(node)) {
            ValueType element = loop.map(this::element).orElse(ValueType.Simple.ANY);
            local.add(new NameScope.Declared(BuiltInNames.ITEM, element, Optional.empty()));
        }
        NameScope inner = localNames.scope(local);
        TemplatedValueReader inputs = new TemplatedValueReader(inner, problems);
        List<ConditionalInclude> asked = includes.read(draft.includes(), number);
        List<Expression> when = new ArrayList<>();
        around.when().forEach(w -> inputs.conditions(w).ifPresent(when::addAll));
        List<Expression> guards = new ArrayList<>();
        asked.forEach(i -> guards.addAll(i.when()));
        when.forEach(condition -> nameUses.ask(condition, number, guards, layers));
        NameUses.From from = new NameUses.From(number, guards, layers);
        loop.ifPresent(l -> nameUses.use(l, from));
        SequencedMap<String, TemplatedValue> arguments = new LinkedHashMap<>();
        for (Named module : given.modules()) {
            arguments.putAll(
                    new ArgumentReader(module.spec(), inner, draft.folder(), problems)
                            .read(module.entry(), given.beside()));
        }
        arguments.values().forEach(i -> nameUses.use(i, from));
        given.unknown().forEach(e -> inputs.any(e.value()).ifPresent(i -> nameUses.use(i, from)));
        Optional<TemplatedValue> name =
                node.entry("name").flatMap(e -> inputs.read(e.value(), ValueType.Simple.TEXT));
        name.ifPresent(i -> nameUses.use(i, from));
        Optional<TemplatedValue> delegate =
                node.entry("delegate_to").flatMap(e -> delegate(e.value(), inputs));
        delegate.ifPresent(i -> nameUses.use(i, from));
        around.become().user().ifPresent(i -> nameUses.use(i, from));
        // Its own result is there when `until` is asked.
        TemplatedValueReader after =
                new TemplatedValueReader(localNames.scope(ownResult(node, given, local)), problems);
        Optional<RetrySettings> retry =
                retry(node, after, new NameUses.From(number + 1, guards, layers));
        return new Parts(around, layers, loop, asked, when, arguments, name, delegate, retry);
    }

    /** Asked after each turn of a loop, {@code until} sees the result of that turn alone. */
    private List<NameScope.Declared> ownResult(
            YamlNode.Mapping node, Given given, List<NameScope.Declared> local) {
        List<NameScope.Declared> names = new ArrayList<>(local);
        if (loops(node)) {
            ValueType turn =
                    given.module()
                            .<ValueType>map(m -> m.spec().resultType())
                            .orElse(ValueType.Simple.ANY);
            node.entry("register")
                    .filter(e -> registered(e.value()).isPresent())
                    .map(e -> (YamlNode.Scalar) e.value())
                    .ifPresent(n ->
                            names.add(
                                    new NameScope.Declared(n.text(), turn, Optional.of(n.span()))));
        }
        return names;
    }

    /** Ansible's {@code with_items} gives an {@code item} too; only the word itself is wrong. */
    static boolean loops(YamlNode.Mapping task) {
        return task.entries().stream()
                .map(e -> e.key().text())
                .anyMatch(w -> w.equals("loop") || w.startsWith("with_"));
    }

    /** The registered name; mistakes in it were reported when the play's names were gathered. */
    private Optional<String> registered(YamlNode node) {
        if (!(node instanceof YamlNode.Scalar name)) {
            return words.text(node);
        }
        return VariableNameRules.check(name, "this name", new DiagnosticCollector())
                ? Optional.of(name.text())
                : Optional.empty();
    }

    /** Ansible ignores the user then, and the task runs as somebody else than was asked for. */
    private void becomeUserAlone(TaskDraft draft, BecomeSettings play) {
        boolean said =
                play.wanted().isPresent()
                        || playScope.find("ansible_become").isPresent()
                        || draft.node().entry("become").isPresent()
                        || draft.includes().stream().anyMatch(i -> i.entry("become").isPresent());
        draft.node()
                .entry("become_user")
                .filter(_ -> !said)
                .ifPresent(e ->
                        problems.add(
                                Diagnostic.error(
                                                PlaybookErrorCode.BECOME_USER_ALONE,
                                                "`become_user` has no meaning without `become: true`",
                                                e.key().span())
                                        .help("add `become: true`")));
    }

    private Around around(TaskDraft draft, BecomeSettings play, Set<String> playTags) {
        BecomeSettings become = play;
        Set<String> tags = new LinkedHashSet<>(playTags);
        List<YamlNode> when = new ArrayList<>();
        List<YamlNode.Mapping> nodes = new ArrayList<>(draft.includes());
        nodes.add(draft.node());
        for (YamlNode.Mapping node : nodes) {
            become = become(node, playScope, words, problems).within(become);
            node.entry("tags").ifPresent(e -> tags.addAll(words.tags(e.value())));
            node.entry("when").ifPresent(e -> when.add(e.value()));
            if (IncludeResolver.isAskedOnce(node)) {
                when.clear();
            }
        }
        when.addAll(0, importConditions);
        return new Around(become, tags, when);
    }

    /** The user that a play or a task names. */
    static BecomeSettings become(
            YamlNode.Mapping node,
            NameScope scope,
            KeywordValueReader words,
            DiagnosticCollector problems) {
        KeywordValueReader withWayOut =
                words.insteadOfTemplate(
                        "where it differs between hosts, set `ansible_become` in the inventory; where it"
                                + " differs between runs, give the variable with `-e`");
        Optional<Boolean> wanted = node.entry("become").flatMap(e -> withWayOut.flag(e.value()));
        Optional<TemplatedValue> user =
                node.entry("become_user")
                        .flatMap(e ->
                                new TemplatedValueReader(scope, problems)
                                        .read(e.value(), ValueType.Simple.TEXT));
        return new BecomeSettings(wanted, user);
    }

    private Given given(YamlNode.Mapping task) {
        List<Named> found = new ArrayList<>();
        List<YamlNode.Entry> beside = new ArrayList<>();
        List<YamlNode.Entry> unknown = new ArrayList<>();
        Optional<ModuleSpec<?>> first =
                task.entries().stream()
                        .flatMap(entry -> modules.find(entry.key().text()).stream())
                        .findFirst();
        boolean strange = false;
        for (YamlNode.Entry entry : task.entries()) {
            String word = Modules.plainName(entry.key().text());
            if (WORDS.contains(word) || AnsibleKeywordHints.saysWhatHappensAnyway(entry)) {
                continue;
            }
            Optional<ModuleSpec<?>> module = modules.find(word);
            if (module.isPresent()) {
                found.add(new Named(module.get(), entry));
                continue;
            }
            if (AnsibleArguments.isBeside(entry, first)) {
                beside.add(entry);
                continue;
            }
            strange = true;
            unknown(entry, word);
            if (AnsibleKeywordHints.insteadOfTaskWord(word).isEmpty()) {
                unknown.add(entry);
            }
        }
        if (found.size() > 1) {
            problems.add(
                    Diagnostic.error(
                                    PlaybookErrorCode.TASK_WITH_TWO_MODULES,
                                    "a task uses one module, and this one uses "
                                            + DiagnosticPhrases.list(
                                                    found.stream()
                                                            .map(m -> m.entry().key().text())
                                                            .toList()),
                                    found.get(1).entry().key().span())
                            .related(found.get(0).entry().key().span(), "the first one")
                            .help("begin another task with `- ` before the second"));
        } else if (found.isEmpty() && !strange) {
            problems.add(
                    Diagnostic.error(
                                    PlaybookErrorCode.TASK_WITHOUT_MODULE,
                                    "this task does nothing: it names no module",
                                    DiagnosticPhrases.begin(task))
                            .help("`rappel modules` lists what a task can use"));
        }
        return new Given(found, beside, unknown);
    }

    private void unknown(YamlNode.Entry entry, String word) {
        YamlNode.Scalar key = entry.key();
        Optional<String> instead = AnsibleKeywordHints.insteadOfTaskWord(word);
        if (instead.isPresent()) {
            words.ansible(PlaybookErrorCode.ANSIBLE_TASK_WORD, "tasks", key, instead.get());
            return;
        }
        Optional<String> other = AnsibleKeywordHints.insteadOfModule(word);
        if (other.isPresent()) {
            problems.add(
                    Diagnostic.error(
                                    ModuleUseErrorCode.ANSIBLE_MODULE,
                                    "`" + key + "` is Ansible's; Rappel has no such module",
                                    key.span())
                            .help(other.get()));
            return;
        }
        boolean isModule =
                DidYouMean.closest(word, WORDS).isEmpty()
                        && (entry.value() instanceof YamlNode.Mapping || word.contains("."));
        List<String> known = new ArrayList<>(isModule ? List.of() : WORDS);
        known.addAll(modules.names());
        Diagnostic unknown =
                isModule
                        ? Diagnostic.error(
                                ModuleUseErrorCode.UNKNOWN_MODULE,
                                "there is no module `" + key + "`",
                                key.span())
                        : Diagnostic.error(
                                PlaybookErrorCode.UNKNOWN_TASK_WORD,
                                "`" + key + "` is neither a word of a task nor a module",
                                key.span());
        problems.add(
                DidYouMean.question(word, known)
                        .map(unknown::help)
                        .orElse(unknown.help("`rappel modules` lists what a task can use")));
    }

    private Optional<TemplatedValue> loop(YamlNode node, NameScope scope) {
        if (node instanceof YamlNode.Mapping
                || (node instanceof YamlNode.Scalar s && !TemplatedValueReader.holdsTemplate(s))) {
            problems.add(
                    Diagnostic.error(
                                    PlaybookErrorCode.LOOP_TYPE,
                                    "a loop goes over a list",
                                    DiagnosticPhrases.begin(node))
                            .label("this is " + DiagnosticPhrases.kind(node))
                            .help("write a list, or `\"{{name}}\"` of a variable that is one"));
            return Optional.empty();
        }
        return new TemplatedValueReader(scope, problems)
                .read(node, new ValueType.Items(ValueType.Simple.ANY));
    }

    private ValueType element(TemplatedValue loop) {
        return switch (loop) {
            case TemplatedValue.Known known ->
                    TypeInference.element(TypeInference.of(known.value()))
                            .orElse(ValueType.Simple.ANY);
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
                && host.get()
                        instanceof TemplatedValue.Known(Value.Text(String name), SourceSpan place)
                && inventory.get().host(name).isEmpty()) {
            problems.add(UnknownDelegateDiagnostic.named(name, place, inventory.get()));
        }
        return host;
    }

    private Optional<RetrySettings> retry(
            YamlNode.Mapping task, TemplatedValueReader inputs, NameUses.From from) {
        Optional<YamlNode.Entry> until = task.entry("until");
        Optional<YamlNode.Entry> retries = task.entry("retries");
        Optional<YamlNode.Entry> delay = task.entry("delay");
        int tries =
                retries.map(e ->
                                words.whole(e.value(), 0, MOST_RETRIES)
                                        .orElse(RetrySettings.RETRIES))
                        .orElse(RetrySettings.RETRIES);
        Duration pause =
                delay.map(e -> words.seconds(e.value()).orElse(RetrySettings.DELAY))
                        .orElse(RetrySettings.DELAY);
        if (until.isEmpty()) {
            retries.or(() -> delay)
                    .ifPresent(e ->
                            problems.add(
                                    Diagnostic.error(
                                                    PlaybookErrorCode.UNTIL_MISSING,
                                                    "`"
                                                            + e.key()
                                                            + "` has no meaning without `until`",
                                                    e.key().span())
                                            .help(
                                                    "add the condition to wait for:"
                                                            + " `register: NAME` and `until: NAME.rc =="
                                                            + " 0`")));
            return Optional.empty();
        }
        Optional<List<Expression>> conditions = inputs.conditions(until.get().value());
        conditions.ifPresent(list -> list.forEach(c -> nameUses.use(c, from)));
        return conditions.map(list -> new RetrySettings(list, tries, pause));
    }
}
