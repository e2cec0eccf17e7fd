package dev.rappel.engine.playbook.read;

import dev.rappel.engine.expr.ExpressionErrorCode;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.inventory.VariableOrigin;
import dev.rappel.engine.playbook.check.AnsibleKeywords;
import dev.rappel.engine.playbook.check.KnownTagsAndVariables;
import dev.rappel.engine.playbook.check.NameUseCheck;
import dev.rappel.engine.playbook.check.NameUses;
import dev.rappel.engine.playbook.check.RunOnceCheck;
import dev.rappel.engine.playbook.check.VariablesSetByTasks;
import dev.rappel.engine.playbook.model.BecomeSettings;
import dev.rappel.engine.playbook.model.BuiltInNames;
import dev.rappel.engine.playbook.model.DiagnosticPhrases;
import dev.rappel.engine.playbook.model.EnabledGuards;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.PlayNames;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.playbook.model.ScopeBuilder;
import dev.rappel.engine.playbook.model.Strategy;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.model.TaskKeywords;
import dev.rappel.engine.playbook.model.TaskSequence;
import dev.rappel.engine.playbook.model.TemplatedVariables;
import dev.rappel.engine.playbook.read.PlaybookDraft.PlayDraft;
import dev.rappel.engine.playbook.read.PlaybookDraft.TaskDraft;
import dev.rappel.engine.template.TemplateErrorCode;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCode;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.NameScope;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlNodes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Reads the plays of a playbook in order. */
final class PlayReader {
    static final List<String> KEYWORDS = List.of(
            "name",
            "hosts",
            "defaults",
            "vars",
            "vars_files",
            "become",
            "become_user",
            "strategy",
            "serial",
            "gather_facts",
            "ignore_unreachable",
            "allow_outage",
            "tags",
            "secrets",
            "if_stopped",
            "roles",
            "tasks",
            "handlers");

    private static final Set<DiagnosticCode> UNKNOWN_NAMES =
            Set.of(ExpressionErrorCode.UNKNOWN_NAME, TemplateErrorCode.UNKNOWN_NAME);

    private final PlaybookContext request;
    private final KnownTagsAndVariables known;
    private final Supplier<AnsibleFrontEnd> ansible;
    private final HookReader hooks;
    private final DiagnosticCollector problems;
    private final KeywordValueReader withoutVariables;

    /** Variables set by earlier plays. */
    private Optional<VariablesSetByTasks> earlier = Optional.empty();

    private final Map<Path, Inventory> inventories = new HashMap<>();
    private final List<Diagnostic> leftOut = new ArrayList<>();

    /**
     * @param known collects the tags and variables of the plays
     * @param ansible is called only for a play with roles
     */
    PlayReader(
            PlaybookContext request,
            KnownTagsAndVariables known,
            Supplier<AnsibleFrontEnd> ansible,
            HookReader hooks,
            DiagnosticCollector problems) {
        this.ansible = ansible;
        this.hooks = hooks;
        this.request = request;
        this.known = known;
        this.problems = problems;
        this.withoutVariables = new KeywordValueReader(new HostIndependentValues(List.of()), problems);
    }

    /** Returns diagnostics for the plays whose hosts are all excluded by {@code --limit}. */
    List<Diagnostic> leftOut() {
        return List.copyOf(leftOut);
    }

    Optional<Play> read(PlayDraft written) {
        YamlNode.Mapping node = written.node();
        words(node);

        Optional<Inventory> inventory = request.inventory().map(i -> withPlaybookVars(i, written.directory()));
        List<YamlNode.Scalar> secretNames = node.entry("secrets")
                .map(e -> withoutVariables.names(e.value()))
                .orElse(List.of());
        Set<String> secrets = new LinkedHashSet<>();
        secretNames.forEach(s -> secrets.add(s.text()));
        PlayVariablesReader variables = variables(written, secrets);
        List<VariableLayers.Layer> common = new ArrayList<>(variables.layers());
        common.add(request.extraLayer());
        HostIndependentValues shared = new HostIndependentValues(common);
        KeywordValueReader words = new KeywordValueReader(shared, problems);
        HostsReader.Selected selected =
                new HostsReader(request, inventory, shared, problems).read(node, DiagnosticPhrases.begin(node));
        List<Host> hosts = selected.hosts();
        PlayDraft draft = withFacts(written)
                .with(hooks.read(written, () -> layersOf(hosts, inventory, variables.defaults(), common), shared));
        List<HandlerReader.Named> handlers = new HandlerReader(words, problems).read(draft);
        ExecutionOrder order = new ExecutionOrder(draft, handlers);
        VariablesSetByTasks setByTasks = VariablesSetByTasks.of(order.nodes(), request.modules(), problems);
        order.firstRescue()
                .ifPresent(task ->
                        setByTasks.addFailureVariables(order.numberOf(task), DiagnosticPhrases.begin(task.node())));
        setByTasks.checkAgainst(namespaces());
        earlier.ifPresent(setByTasks::startWith);
        earlier = Optional.of(setByTasks);
        List<Host> withVariables =
                hosts.isEmpty() ? inventory.map(i -> List.copyOf(i.hosts())).orElse(List.of()) : hosts;
        ScopeBuilder builder = new ScopeBuilder(secrets);
        builder.inventory(VariableLayers.empty().with(variables.defaults()));
        inventory.ifPresent(i -> withVariables.forEach(h -> builder.inventory(i.vars(h), variables.defaults())));
        variables.layers().forEach(builder::layer);
        known.variables().addAll(builder.scope().names());
        variables.defaults().variables().keySet().forEach(known::addSetting);
        VariableLayers.Layer extra = builder.extra(request.extraLayer(), problems);
        NameScope scope = builder.scope()
                .with(setByTasks.declared())
                .with(BuiltInNames.names())
                .with(facts());
        secretNames.stream().filter(s -> scope.find(s.text()).isEmpty()).forEach(s -> unknownSecret(s, scope));
        TemplatedVariables definitions = new TemplatedVariables(scope, variables.nodes(), secrets);
        PlayNames names = new PlayNames(scope, inventory, variables.defaults(), variables.layers(), extra, definitions);
        NameUses nameUses = new NameUses();
        BecomeSettings become = TaskReader.become(node, scope, words, problems);
        become.user().ifPresent(u -> nameUses.use(u, NameUses.From.PLAY));
        becomeUserAlone(draft, scope);
        Set<String> tags = tags(draft, words);
        known.tags().addAll(tags);
        Strategy strategy = new StrategyReader(scope, nameUses, words, problems).read(node);
        TaskReader reader = new TaskReader(
                request.modules(),
                draft.imports().stream()
                        .flatMap(each -> each.entry("when").stream())
                        .map(YamlNode.Entry::value)
                        .toList(),
                names,
                inventory,
                definitions,
                nameUses,
                words,
                problems);
        RunOnceCheck runOnce = new RunOnceCheck(setByTasks, hosts, strategy, problems);
        PlayTasksReader tasks = new PlayTasksReader(reader, order, become, tags, request.tags(), runOnce, problems);
        TaskSequence sequence = new TaskSequence(DiagnosticPhrases.begin(node));
        int factTasks = draft.tasks().size() - written.tasks().size();
        tasks.add(draft.tasks().subList(0, factTasks), sequence);
        Optional<List<TaskSequence.Handler>> ofRoles = draft.hasRoles()
                ? addRoles(
                        new AnsibleFrontEnd.NativePlay(
                                node,
                                draft.directory(),
                                inventory,
                                hosts,
                                names,
                                strategy,
                                tags,
                                reader.importConditions(),
                                handlers.stream()
                                        .flatMap(h -> h.name().stream())
                                        .collect(Collectors.toSet())),
                        sequence)
                : Optional.of(List.of());
        tasks.add(written.tasks(), sequence);
        TaskSequence.Built built = tasks.finish(sequence, handlers, ofRoles, draft);
        hooks.check(built.tasks(), strategy);
        List<Task> guard = tasks.readGuard(draft.guard());
        tasks.collectNames(known);
        known.used().addAll(new NameUseCheck(names, definitions, setByTasks, hosts, problems).check(nameUses));
        known.used().addAll(hooks.variables());
        known.variables().addAll(known.used());
        if (variables.lacksFile()) {
            // Suppress follow-up errors for variables that the unreadable file may define.
            problems.removeIf(d -> UNKNOWN_NAMES.contains(d.code()));
        }
        noTasks(node, draft);
        if (selected.leftOut().isPresent()) {
            leftOut.add(selected.leftOut().get());
            return Optional.empty();
        }
        return selected.pattern()
                .map(pattern -> new Play(
                        node.entry("name").flatMap(e -> words.title(e.value())),
                        pattern,
                        hosts.stream().map(Host::name).toList(),
                        Optional.empty(),
                        names,
                        become,
                        strategy.guardedBy(guard),
                        tags,
                        node.entry("ignore_unreachable")
                                .flatMap(e -> words.flag(e.value()))
                                .orElse(false),
                        node.entry("allow_outage")
                                .flatMap(e -> words.flag(e.value()))
                                .orElse(false),
                        node.entry("if_stopped").flatMap(e -> words.text(e.value())),
                        reader.importConditions(),
                        built.tasks(),
                        built.listeners(),
                        EnabledGuards.NONE,
                        DiagnosticPhrases.begin(node)));
    }

    /** Returns the variables of each host before any task has run; those of the play if it has no host. */
    private static List<VariableLayers> layersOf(
            List<Host> hosts,
            Optional<Inventory> inventory,
            VariableLayers.Layer defaults,
            List<VariableLayers.Layer> common) {
        List<VariableLayers> all = new ArrayList<>();
        inventory.ifPresent(known -> hosts.forEach(host -> all.add(known.vars(host))));
        if (all.isEmpty()) {
            all.add(VariableLayers.empty());
        }
        all.replaceAll(vars -> vars.over(defaults));
        common.forEach(layer -> all.replaceAll(vars -> vars.with(layer)));
        return all;
    }

    /** Adds the tasks of the play's roles. Returns their handlers, or empty if a role has errors. */
    private Optional<List<TaskSequence.Handler>> addRoles(AnsibleFrontEnd.NativePlay play, TaskSequence sequence) {
        // The handlers report their own errors later, so the front end must keep the shared collector.
        long before = errorCount();
        List<TaskSequence.Handler> handlers =
                ansible.get().addRoles(play, sequence, request, known.tags()::add, problems);
        return errorCount() == before ? Optional.of(handlers) : Optional.empty();
    }

    private long errorCount() {
        return problems.sorted().stream()
                .filter(problem -> problem.severity() == Diagnostic.Severity.ERROR)
                .count();
    }

    /** Prepends a {@code facts} task if the play has {@code gather_facts: true}. */
    private PlayDraft withFacts(PlayDraft draft) {
        Optional<YamlNode.Entry> gather = draft.node().entry("gather_facts");
        if (gather.flatMap(e -> withoutVariables.flag(e.value()))
                .filter(wanted -> wanted)
                .isEmpty()) {
            return draft;
        }
        List<TaskDraft> tasks = new ArrayList<>();
        SourceSpan place = gather.get().key().span();
        // As in Ansible, facts are gathered whichever tags are selected.
        YamlNode.Mapping facts =
                new YamlNode.Mapping(List.of(entry("facts", "", place), entry("tags", "always", place)), place);
        tasks.add(new TaskDraft(facts, draft.directory(), List.of(), List.of()));
        tasks.addAll(draft.tasks());
        return new PlayDraft(
                draft.node(),
                draft.directory(),
                draft.imports(),
                tasks,
                draft.handlers(),
                draft.guard(),
                draft.hooks());
    }

    static YamlNode.Entry entry(String name, String value, SourceSpan place) {
        return new YamlNode.Entry(
                new YamlNode.Scalar(name, YamlNode.Style.PLAIN, false, place),
                new YamlNode.Scalar(value, YamlNode.Style.PLAIN, false, place));
    }

    private Inventory withPlaybookVars(Inventory inventory, Path directory) {
        return inventories.computeIfAbsent(directory, f -> inventory.withPlaybookVars(f, problems));
    }

    private void words(YamlNode.Mapping play) {
        for (YamlNode.Entry entry : play.entries()) {
            String word = entry.key().text();
            if (KEYWORDS.contains(word) || AnsibleKeywords.isRedundant(entry)) {
                continue;
            }
            Optional<Diagnostic> ansibleOnly = AnsibleKeywords.onPlay(entry.key());
            if (ansibleOnly.isPresent()) {
                problems.add(ansibleOnly.get());
            } else if (TaskKeywords.ALL.contains(word)) {
                problems.add(Diagnostic.error(
                                PlaybookErrorCode.UNKNOWN_PLAY_WORD,
                                "`" + word + "` is not a keyword of a play",
                                entry.key().span())
                        .help("use it under `tasks`"));
            } else {
                withoutVariables.unknown(PlaybookErrorCode.UNKNOWN_PLAY_WORD, "a play", entry.key(), KEYWORDS);
            }
        }
    }

    private PlayVariablesReader variables(PlayDraft draft, Set<String> secrets) {
        PlayVariablesReader reader = new PlayVariablesReader(secrets, problems);
        String directory = draft.directory().toAbsolutePath().normalize().toString();
        InventoryVariable dir =
                new InventoryVariable("playbook_dir", new Value.Text(directory), DiagnosticPhrases.begin(draft.node()));
        reader.layers()
                .add(VariableLayers.Layer.of(new VariableOrigin(VariableOrigin.Kind.BUILT_IN, ""), List.of(dir)));
        draft.node().entry("defaults").ifPresent(e -> reader.defaults(e.value()));
        draft.node()
                .entry("vars")
                .ifPresent(e -> reader.inline(e.value(), new VariableOrigin(VariableOrigin.Kind.PLAY, "")));
        for (YamlNode.Mapping element : draft.imports()) {
            element.entry("vars")
                    .ifPresent(e -> reader.inline(e.value(), new VariableOrigin(VariableOrigin.Kind.PLAY, "")));
        }
        draft.node().entry("vars_files").ifPresent(e -> {
            YamlNode value = e.value();
            List<YamlNode> paths = value instanceof YamlNode.Sequence list ? list.items() : List.of(value);
            paths.forEach(p -> reader.file(p, draft.directory(), request.extraLayer()));
        });
        return reader;
    }

    private List<NameScope.Declared> facts() {
        return request.modules().facts().stream()
                .map(f -> new NameScope.Declared(f.name(), f.type(), Optional.empty()))
                .toList();
    }

    private Set<String> namespaces() {
        Set<String> words = new LinkedHashSet<>();
        request.modules().facts().forEach(f -> words.add(f.name().split("\\.", 2)[0]));
        return words;
    }

    private void unknownSecret(YamlNode.Scalar name, NameScope scope) {
        Diagnostic unknown = Diagnostic.error(
                        PlaybookErrorCode.UNKNOWN_SECRET,
                        "`secrets` lists `" + name + "`, which is not defined",
                        name.span())
                .note("if the name is misspelled, the real secret would not be masked");
        problems.add(dev.rappel.engine.text.DidYouMean.question(name.text(), scope.names())
                .map(unknown::help)
                .orElse(unknown));
    }

    /**
     * Rejects {@code become_user} without {@code become}. Ansible silently ignores {@code become_user} in that case
     * and runs the task as the wrong user.
     */
    private void becomeUserAlone(PlayDraft play, NameScope scope) {
        Optional<YamlNode.Entry> user = play.node().entry("become_user");
        boolean never = play.node().entry("become").isEmpty()
                && scope.find("ansible_become").isEmpty()
                && !play.hasRoles()
                && play.allTasks()
                        .flatMap(task -> task.path().stream())
                        .noneMatch(element -> element.entry("become").isPresent());
        if (user.isPresent() && never) {
            problems.add(Diagnostic.error(
                            PlaybookErrorCode.BECOME_USER_ALONE,
                            "`become_user` has no effect without `become: true`",
                            user.get().key().span())
                    .help("add `become: true`"));
        }
    }

    private static Set<String> tags(PlayDraft draft, KeywordValueReader words) {
        Set<String> tags = new LinkedHashSet<>();
        draft.imports().forEach(i -> i.entry("tags").ifPresent(e -> tags.addAll(words.tags(e.value()))));
        draft.node().entry("tags").ifPresent(e -> tags.addAll(words.tags(e.value())));
        return tags;
    }

    private void noTasks(YamlNode.Mapping play, PlayDraft draft) {
        if (draft.tasks().isEmpty()
                && !draft.hasRoles()
                && play.entry("tasks").filter(e -> !YamlNodes.isNull(e.value())).isEmpty()) {
            problems.add(Diagnostic.warning(
                    PlaybookErrorCode.NOTHING_TO_DO, "this play has no tasks", DiagnosticPhrases.begin(play)));
        }
    }
}
