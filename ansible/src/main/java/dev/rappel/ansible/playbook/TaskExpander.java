package dev.rappel.ansible.playbook;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.task.Action;
import dev.rappel.ansible.task.Keywords;
import dev.rappel.ansible.task.Loop;
import dev.rappel.ansible.task.NoLog;
import dev.rappel.ansible.task.Nodes;
import dev.rappel.ansible.task.Refusal;
import dev.rappel.ansible.task.TaskCompiler;
import dev.rappel.ansible.task.TaskContext;
import dev.rappel.ansible.vars.AnsibleErrorCode;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.HostScope;
import dev.rappel.ansible.vars.JinjaExpression;
import dev.rappel.ansible.vars.Templates;
import dev.rappel.engine.playbook.model.BlockSection;
import dev.rappel.engine.playbook.model.TagSelection;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.model.TemplatedValue;
import dev.rappel.engine.playbook.read.PlaybookContext;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlErrorCode;
import dev.rappel.engine.value.YamlNode;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Expands a play's lists of tasks, with their blocks, imports and includes. */
final class TaskExpander {
    private final PlaybookState playbook;
    private final StaticValues statics;
    private final TaskCompiler compiler;
    private final MetaTasks meta;
    private final TaskIncludes taskIncludes;
    private final VariableIncludes variableIncludes;
    private final RoleExpander roles;
    private final FirstContact firstContact;
    private final boolean rolls;
    private final IdentityHashMap<YamlNode, List<String>> literalTags = new IdentityHashMap<>();

    /** The tags of the dynamic includes that are being expanded. A task does not inherit them, but is skipped by them. */
    private final Deque<Set<String>> enclosingTags = new ArrayDeque<>();

    /** The blocks with {@code rescue} or {@code always} so far. */
    private int blockCount;

    /** @param rolls whether the play runs in batches */
    TaskExpander(PlaybookState playbook, StaticValues statics, Path playbookDirectory, boolean rolls) {
        PlaybookContext context = playbook.context();
        this.playbook = playbook;
        this.statics = statics;
        this.rolls = rolls;
        this.compiler = new TaskCompiler(context.modules(), context.ansible().become(), statics);
        this.meta = new MetaTasks(this);
        this.firstContact = new FirstContact(this);
        this.taskIncludes = new TaskIncludes(this);
        this.variableIncludes = new VariableIncludes(this);
        this.roles = new RoleExpander(
                this,
                new RoleLoader(
                        new RoleFinder(context.ansible(), playbookDirectory, playbook.files()), playbook, statics));
    }

    PlaybookState playbook() {
        return playbook;
    }

    StaticValues statics() {
        return statics;
    }

    boolean rolls() {
        return rolls;
    }

    MetaTasks meta() {
        return meta;
    }

    RoleExpander roles() {
        return roles;
    }

    FirstContact firstContact() {
        return firstContact;
    }

    VariableIncludes variableIncludes() {
        return variableIncludes;
    }

    /** A step of the expansion that may find something unsupported. */
    @FunctionalInterface
    interface Step {
        void expand() throws Refusal;
    }

    /** Runs a step. If it is refused, a task takes its place that fails on the hosts that reach it. */
    void attempt(ExpansionPoint place, SourceSpan span, Step step) {
        try {
            step.expand();
        } catch (Refusal refusal) {
            Diagnostic error = refusal.diagnostic().span().isPresent()
                    ? refusal.diagnostic()
                    : refusal.diagnostic().at(span);
            boolean isBrokenFile = error.code() == AnsibleErrorCode.MALFORMED || error.code() instanceof YamlErrorCode;
            if (isBrokenFile && !place.isGuess()) {
                playbook.problems().add(error);
            } else {
                add(
                        place,
                        context -> compiler.refused(
                                error, title("unsupported task", span), Optional.empty(), Optional.empty(), context));
            }
        }
    }

    void expand(List<YamlNode> nodes, ExpansionPoint place) {
        for (YamlNode node : nodes) {
            if (!playbook.isFull() && !Nodes.isNull(node)) {
                attempt(place, Nodes.start(node), () -> expand(Nodes.mapping(node, "a task"), place));
            }
        }
    }

    void expand(Path file, ExpansionPoint place, SourceSpan use) throws Refusal {
        if (place.files().contains(file)) {
            throw Refusal.unsupported("a file that includes itself", use);
        }
        expand(playbook.files().list(file, "tasks"), place.inFile(file));
    }

    static boolean isBlock(YamlNode.Mapping node) {
        return Stream.of("block", "rescue", "always")
                .anyMatch(key -> node.entry(key).isPresent());
    }

    private void expand(YamlNode.Mapping node, ExpansionPoint outer) throws Refusal {
        ExpansionPoint place = outer.inside(node);
        playbook.checkLocal(YamlFiles.definitions(node));
        if (isBlock(node)) {
            attempt(place, Nodes.start(node), () -> expandBlock(node, place));
            return;
        }
        Action action = TaskIncludes.withCurrentName(
                Action.of(node), node, playbook.variables().config());
        Invocation task = new Invocation(node, action, Loop.of(node, action.name()), outer, place);
        attempt(place, action.span(), () -> {
            switch (action.name()) {
                case "import_tasks" -> taskIncludes.importTasks(task);
                case "import_role" -> roles.importRole(task);
                default -> {
                    if (isSelected(place)) {
                        int before = playbook.taskCount();
                        enclosingTags.push(tags(place).known());
                        try {
                            expandSelected(task);
                        } finally {
                            enclosingTags.pop();
                        }
                        if (playbook.taskCount() == before && place.context().isRescue()) {
                            addPlaceholder(task);
                        }
                    }
                }
            }
        });
    }

    private void expandBlock(YamlNode.Mapping node, ExpansionPoint place) throws Refusal {
        Keywords.check(node, Keywords.OF_BLOCKS, "a block");
        List<YamlNode> body = YamlFiles.list(Nodes.get(node, "block"), "tasks");
        Optional<YamlNode.Scalar> failureKey = Stream.of("rescue", "always")
                .filter(keyword -> !Nodes.elements(node, keyword).isEmpty())
                .map(keyword -> node.entry(keyword).orElseThrow().key())
                .findFirst();
        if (failureKey.isEmpty()) {
            expand(body, place);
            return;
        }
        if (body.isEmpty()) {
            throw Refusal.malformed(
                            "`" + failureKey.get() + "` cannot be used without `block`",
                            failureKey.get().span())
                    .help("list the tasks that may fail under `block`");
        }
        String id = "Ansible block " + ++blockCount;
        for (BlockSection.Part part : BlockSection.Part.values()) {
            List<YamlNode> tasks = YamlFiles.list(Nodes.get(node, part.keyword()), "tasks");
            if (part == BlockSection.Part.RESCUE && !tasks.isEmpty()) {
                playbook.variables().addAssigned(BlockSection.FAILURE_VARIABLES);
            }
            expand(tasks, place.with(place.context().within(new BlockSection(id, part))));
        }
    }

    /** Adds a task without effect. A rescue that expands to no tasks, as {@code meta: noop} does, would not rescue. */
    private void addPlaceholder(Invocation task) {
        store(
                new TaskCompiler.Assignment(
                        playbook.newKey(task.action().span()),
                        Evaluable.of(new Value.Bool(true)),
                        TaskCompiler.title(task.node(), task.action())),
                List.of(),
                false,
                task.place());
    }

    private void expandSelected(Invocation task) throws Refusal {
        switch (task.action().name()) {
            case "include_tasks" -> taskIncludes.includeTasks(task);
            case "include_role" -> roles.includeRole(task);
            case "include_vars" -> variableIncludes.includeVars(task);
            case "add_host", "group_by" -> new GroupTasks(this, task).expand();
            case "meta" -> meta.expand(task);
            case "set_stats" -> {} // It only adds to the recap of Ansible's callbacks.

            case "include" ->
                throw Refusal.unsupported(
                                "`include`, which ansible-core has removed,",
                                task.action().span())
                        .help("use `include_tasks` or `import_tasks`, or pass `--ansible-version 2.15`");
            default -> {
                firstContact.add(task);
                for (ExpansionPoint place : new LateRunOnce(this).places(task)) {
                    add(
                            place,
                            context -> compiler.compile(
                                    task.node(), task.action(), task.loop(), context, place.collections()));
                }
            }
        }
    }

    /** Adds the task that gathers facts at the start of a play. */
    void gatherFacts(ExpansionPoint place, YamlNode.Mapping play) {
        SourceSpan span = Nodes.start(play);
        YamlNode.Mapping arguments = Nodes.only(
                play,
                entry -> Set.of("fact_path", "gather_timeout")
                        .contains(entry.key().text()));
        firstContact.addFactGathering();
        YamlNode.Mapping node = new YamlNode.Mapping(
                List.of(new YamlNode.Entry(Nodes.string("name", span), Nodes.string("Gather facts", span))), span);
        add(
                place,
                context -> compiler.compile(
                        node, Action.implicit("setup", arguments, span), Optional.empty(), context, List.of()));
    }

    /** Adds the task that {@code meta: reset_connection} stands for. */
    void logInAgain(Invocation task) {
        SourceSpan span = task.action().span();
        YamlNode.Mapping arguments = new YamlNode.Mapping(
                List.of(new YamlNode.Entry(Nodes.string("new_login", span), Nodes.string("true", span))), span);
        List<YamlNode.Entry> entries = new ArrayList<>(task.node().entries());
        if (entries.stream().noneMatch(entry -> entry.key().text().equals("name"))) {
            entries.add(new YamlNode.Entry(Nodes.string("name", span), Nodes.string("reset_connection", span)));
        }
        firstContact.add(task);
        add(
                task.place(),
                context -> compiler.compile(
                        new YamlNode.Mapping(entries, task.node().span()),
                        Action.implicit("wait_for_connection", arguments, span),
                        Optional.empty(),
                        context,
                        List.of()));
    }

    /** Whether the tags select a task. They do not apply to handlers. */
    boolean isSelected(ExpansionPoint place) throws Refusal {
        Tags tags = tags(place);
        if (tags.unknown().isPresent() && !playbook.context().tags().equals(TagSelection.ALL)) {
            throw tags.unknown().get();
        }
        return playbook.selects(tags.known()) || place.output().isHandler();
    }

    /** @param unknown why one of the tags cannot be evaluated before the run */
    private record Tags(Set<String> known, Optional<Refusal> unknown) {}

    private Tags tags(ExpansionPoint place) {
        Set<String> known = new HashSet<>();
        Optional<Refusal> unknown = Optional.empty();
        for (YamlNode tag : place.context().keywords().all("tags")) {
            try {
                known.addAll(tagsIn(tag, place));
            } catch (Refusal refusal) {
                unknown = unknown.or(() -> Optional.of(refusal));
            }
        }
        return new Tags(known, unknown);
    }

    private List<String> tagsIn(YamlNode tag, ExpansionPoint place) throws Refusal {
        List<String> names = literalTags.get(tag);
        if (names == null) {
            names = statics.texts(tag, place.variables()).stream()
                    .flatMap(text -> Arrays.stream(text.split(",")))
                    .map(String::strip)
                    .toList();
            if (!Templates.containsTemplate(tag)) {
                literalTags.put(tag, names);
            }
        }
        return names;
    }

    /** Adds a task that stores a value under a key. */
    void store(TaskCompiler.Assignment assignment, List<JinjaExpression> when, boolean runOnce, ExpansionPoint place) {
        add(place, context -> compiler.assignment(assignment, when, runOnce, context));
    }

    /** Adds the task of a dynamic include. */
    void store(Selection selection, Evaluable entries, Invocation task) throws Refusal {
        store(
                new TaskCompiler.Assignment(selection.key(), entries, TaskCompiler.title(task.node(), task.action())),
                selection.taskConditions(),
                isTrue("run_once", task.place()) && loadsVariables(task),
                task.place());
    }

    /** Adds the task that stores the result of a dynamic include, if that has {@code register}. */
    void register(
            Selection selection, Invocation task, BiFunction<Optional<String>, HostScope, Map<String, Value>> fields)
            throws Refusal {
        Optional<YamlNode> name = Nodes.get(task.node(), "register");
        if (name.isPresent()) {
            Evaluable result = new IncludeResult(selection.key(), task.loop().isPresent(), fields);
            store(
                    new TaskCompiler.Assignment(
                            Nodes.text(name.get(), "`register`"),
                            result,
                            TaskCompiler.title(task.node(), task.action())),
                    List.of(),
                    false,
                    task.place());
        }
    }

    /** @param target evaluates to a string that identifies what the task includes */
    Selection select(Invocation task, Evaluable target) throws Refusal {
        SourceSpan span = task.action().span();
        List<JinjaExpression> conditions = new ArrayList<>(task.conditions());
        if (isTrue("run_once", task.place()) && !loadsVariables(task)) {
            conditions.addFirst(chooseFirstHost(task.place(), span));
        }
        Optional<NoLog> noLog = NoLog.of(task.place().context().keywords());
        Set<String> loopNames = task.node().entries().stream()
                .filter(entry -> entry.key().text().matches("loop|with_.*"))
                .flatMap(entry -> JinjaExpression.condition(target, entry.value()).names().stream())
                .collect(Collectors.toSet());
        Optional<Loop> loop = task.loop()
                .map(items -> noLog.map(hidden -> hidden.masking(items)).orElse(items));
        return new Selection(playbook.newKey(span), span, loop, loopNames, conditions, target);
    }

    /** Whether {@code run_once} shares what the task includes with all hosts. Tasks are included on one host only. */
    private static boolean loadsVariables(Invocation task) {
        return task.action().name().equals("include_vars");
    }

    /** Adds a task that picks the host for {@code run_once}, and returns the condition that a host is that one. */
    private JinjaExpression chooseFirstHost(ExpansionPoint place, SourceSpan span) {
        String key = playbook.newKey(span);
        Evaluable host = scope -> scope.lookup("inventory_hostname");
        store(new TaskCompiler.Assignment(key, host, title("run_once", span)), List.of(), true, place);
        Evaluable first = scope -> scope.learned(key).orElseGet(() -> new Binding.Unknown(key));
        return JinjaExpression.of(
                first.then((name, scope) ->
                        new Binding.Known(new Value.Bool(host.evaluate(scope).equals(new Binding.Known(name))))),
                Nodes.string("run_once", span));
    }

    boolean isTrue(String keyword, ExpansionPoint place) throws Refusal {
        return compiler.isTrue(keyword, place.context());
    }

    private void add(ExpansionPoint place, Function<TaskContext, Task> builder) {
        Set<String> tags = new HashSet<>(tags(place).known());
        enclosingTags.forEach(tags::addAll);
        Task task = builder.apply(place.context().within(meta.notEnded(place))).withTags(tags);
        playbook.count(task);
        place.output().add(task);
    }

    static TemplatedValue title(String text, SourceSpan span) {
        return new TemplatedValue.Known(new Value.Text(text), span);
    }
}
