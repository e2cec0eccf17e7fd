package dev.rappel.ansible.playbook;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.task.Coercion;
import dev.rappel.ansible.task.Conditions;
import dev.rappel.ansible.task.Keywords;
import dev.rappel.ansible.task.Loop;
import dev.rappel.ansible.task.Nodes;
import dev.rappel.ansible.task.Refusal;
import dev.rappel.ansible.task.TaskCompiler;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.JinjaExpression;
import dev.rappel.ansible.vars.Layer;
import dev.rappel.ansible.vars.Templates;
import dev.rappel.ansible.vars.VariableStack;
import dev.rappel.engine.inventory.config.AnsibleSetting;
import dev.rappel.engine.playbook.model.ConditionalInclude;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Expands the uses of roles in one play. */
final class RoleExpander {
    private static final List<String> FROM = List.of("tasks_from", "handlers_from", "defaults_from", "vars_from");
    private static final Set<String> ARGUMENTS =
            Keywords.union(Set.copyOf(FROM), Set.of("name", "role", "public", "allow_duplicates", "rolespec_validate"));

    /** Separates the name and the {@link #FROM} arguments in a {@link Selection}'s target. */
    private static final String SEPARATOR = "\n";

    private final TaskExpander expander;
    private final RoleLoader loader;
    private final HandlerDefinitions handlers;
    private final List<RoleUse> imported = new ArrayList<>();

    /** The conditions that the earlier uses of a role have not run, by the use's identity. */
    private final Map<List<Object>, List<ConditionalInclude>> notRunYet = new HashMap<>();

    /** The identities of the uses that every host has run. */
    private final Set<List<Object>> alreadyRun = new HashSet<>();

    RoleExpander(TaskExpander expander, RoleLoader loader) {
        this.expander = expander;
        this.loader = loader;
        this.handlers = new HandlerDefinitions(expander);
    }

    HandlerDefinitions handlers() {
        return handlers;
    }

    /** Returns the roles of the {@code import_role} tasks that have been expanded. */
    List<RoleUse> imported() {
        return imported;
    }

    /** Loads a play's {@code roles}, and makes the variables of public ones visible to the whole play. */
    List<RoleUse> load(List<YamlNode> entries, ExpansionPoint play) {
        List<RoleUse> uses = new ArrayList<>();
        for (YamlNode entry : entries) {
            try {
                RoleUse use = loader.load(entry, play);
                if (isPublicByDefault(true)) {
                    play.variables().play().export(use.exportedDefaults(), use.exportedVars());
                }
                uses.add(use);
            } catch (Refusal refusal) {
                expander.playbook().problems().add(refusal.diagnostic());
            }
        }
        return uses;
    }

    /** Once {@code private_role_vars} is set, it decides for static and dynamic uses alike. */
    private boolean isPublicByDefault(boolean isStatic) {
        return !expander.playbook()
                .variables()
                .config()
                .flag(AnsibleSetting.PRIVATE_ROLE_VARS)
                .orElse(!isStatic);
    }

    /** Expands one of a play's {@code roles}, or a dependency. */
    void expand(RoleUse use, ExpansionPoint outer) {
        expand(use, outer, use.allowsDuplicates(), true);
    }

    void importRole(Invocation task) throws Refusal {
        task.rejectLoop();
        task.action().allowOnly(ARGUMENTS);
        YamlNode name = name(task);
        ExpansionPoint place = task.place();
        String target = expander.statics().importedName(target(task), task.node(), place.variables());
        RoleUse use = load(target, task, name);
        imported.add(use);
        if (flag(task, "public", isPublicByDefault(true))) {
            place.variables().play().export(use.exportedDefaults(), use.exportedVars());
        }
        expand(use, place, task);
    }

    void includeRole(Invocation task) throws Refusal {
        task.checkIncludeKeywords();
        task.action().allowOnly(Keywords.union(ARGUMENTS, Set.of("apply")));
        YamlNode name = name(task);
        Selection selection = expander.select(task, target(task));
        Selection.Choices choices = selection.choices(
                expander.statics(), task.place().variables(), () -> guesses(selection, name, task), true);
        expander.store(selection, selection.expandedEntries(), task);
        expander.register(selection, task, (_, _) -> Map.of());
        selection.expand(choices, expander.playbook(), choice -> {
            ExpansionPoint place = withParentParams(task.included(selection, choice))
                    .guessed(choices.guessed().contains(choice));

            expander.attempt(place, name.span(), () -> {
                RoleUse use = load(choice.target(), task, name);
                if (flag(task, "public", isPublicByDefault(false))) {
                    // Ansible adds the role to the play, so one host that includes it is enough.
                    Evaluable included = selection
                            .isChosen(choice)
                            .onAnyHostOfBatch(expander.statics().hostNames(), expander.rolls());
                    UnaryOperator<List<Layer>> once = layers ->
                            layers.stream().map(layer -> layer.onlyIf(included)).toList();
                    place.variables().play().export(once.apply(use.exportedDefaults()), once.apply(use.exportedVars()));
                }
                expand(use, place, task);
            });
        });
    }

    /** Returns the targets to expand for an include whose own is not known yet. */
    private List<String> guesses(Selection selection, YamlNode name, Invocation task) throws Refusal {
        StaticValues statics = expander.statics();
        VariableStack variables = task.place().variables();
        Optional<List<String>> afterJoining = selection.targetsIn(statics.scopesAfterJoining(variables));
        if (afterJoining.isPresent()) {
            return afterJoining.get();
        }
        YamlNode main = Nodes.string(RoleUse.EntryFiles.MAIN, name.span());
        List<String> otherFiles = FROM.stream()
                .skip(1)
                .flatMap(argument ->
                        statics.constantText(task.action().argument(argument).orElse(main), variables).stream())
                .toList();
        if (otherFiles.size() < FROM.size() - 1
                || !(name instanceof YamlNode.Scalar role)
                || !(task.action().argument(FROM.getFirst()).orElse(main) instanceof YamlNode.Scalar tasks)) {
            return noGuesses(name, task);
        }
        Optional<List<RoleGuesses.Guess>> guesses =
                new RoleGuesses(statics, loader.finder(), task).matching(role, tasks, selection.hasRoom());
        return guesses.isEmpty()
                ? noGuesses(name, task)
                : guesses.get().stream()
                        .map(guess ->
                                String.join(SEPARATOR, guess.role(), guess.tasks(), String.join(SEPARATOR, otherFiles)))
                        .toList();
    }

    /** An include without guesses fails on a host that reaches it. If every host does, the run must not begin. */
    private static List<String> noGuesses(YamlNode name, Invocation task) throws Refusal {
        if (task.conditions().isEmpty() && task.place().context().includes().isEmpty()) {
            throw Refusal.unsupported("a role that is known later and may be one of too many", name.span())
                    .help("name each role literally, with `when`");
        }
        return List.of();
    }

    /** As in Ansible, the parameters of the including role override the {@code vars} of {@code include_role}. */
    private static ExpansionPoint withParentParams(ExpansionPoint place) {
        return place.role()
                .map(parent -> place.with(place.variables().withIncludeParams(parent.params())))
                .orElse(place);
    }

    private static YamlNode name(Invocation task) throws Refusal {
        Optional<YamlNode> alias = task.action().argument("role");
        return alias.isPresent() ? alias.get() : task.required("name");
    }

    private static Evaluable target(Invocation task) throws Refusal {
        List<Evaluable> parts = new ArrayList<>(List.of(Templates.of(name(task))));
        Value main = new Value.Text(RoleUse.EntryFiles.MAIN);
        FROM.forEach(argument -> parts.add(task.action()
                .argument(argument)
                .map(node -> Templates.of(node).orIfOmitted(main))
                .orElse(Evaluable.of(main))));
        return Templates.sequence(parts)
                .then((all, _) -> new Binding.Known(
                        new Value.Text(StaticValues.flatten(all).collect(Collectors.joining(SEPARATOR)))));
    }

    private RoleUse load(String target, Invocation task, YamlNode name) throws Refusal {
        List<String> parts = List.of(target.split(SEPARATOR, -1));
        if (parts.size() != 1 + FROM.size()) {
            throw Refusal.unsupported("a role or file name that is not a plain string", name.span());
        }
        RoleUse.EntryFiles files = new RoleUse.EntryFiles(parts.get(1), parts.get(2), parts.get(3), parts.get(4));
        return loader.load(parts.getFirst(), files, task.node(), task.place(), name.span());
    }

    private boolean flag(Invocation task, String argument, boolean byDefault) throws Refusal {
        Optional<YamlNode> node = task.action().argument(argument);
        return node.isEmpty()
                ? byDefault
                : Coercion.truth(expander.statics()
                                .evaluate(node.get(), task.place().variables()))
                        .orElse(byDefault);
    }

    /** Adds the handlers of a role and of its dependencies. */
    void addHandlers(RoleUse use, ExpansionPoint outer) {
        ExpansionPoint place = outer.inRole(use);
        use.dependencies().forEach(dependency -> addHandlers(dependency, place));
        expander.attempt(place, Nodes.start(use.entry()), () -> {
            Optional<Path> file = file(use, "handlers", use.entryFiles().handlers());
            if (file.isPresent()) {
                handlers.add(expander.playbook().files().list(file.get(), "handlers"), place.inFile(file.get()));
            }
        });
    }

    /** Expands the role of an {@code import_role} or {@code include_role}. */
    private void expand(RoleUse use, ExpansionPoint place, Invocation task) throws Refusal {
        addHandlers(use, place);
        expand(use, place, flag(task, "allow_duplicates", true), flag(task, "rolespec_validate", true));
    }

    private void expand(RoleUse use, ExpansionPoint outer, boolean repeats, boolean validates) {
        ExpansionPoint place = outer.inRole(use);
        use.dependencies().forEach(dependency -> expand(dependency, place));
        if (repeats || !alreadyRun.contains(use.identity())) {
            List<ConditionalInclude> first = repeats ? List.of() : notRunYet.getOrDefault(use.identity(), List.of());
            expander.attempt(
                    place,
                    Nodes.start(use.entry()),
                    () -> expandTasks(use, place.with(place.context().within(first)), validates));
        }
    }

    private void expandTasks(RoleUse use, ExpansionPoint place, boolean validates) throws Refusal {
        SourceSpan span = Nodes.start(use.entry());
        List<JinjaExpression> conditions = Conditions.when(place.context());
        Optional<Evaluable> check = validates ? RoleArguments.check(use, loader) : Optional.empty();
        if (check.isPresent()) {
            store("Check the arguments of " + use.role().name(), check.get(), conditions, place, span);
        }
        Optional<Path> file = file(use, "tasks", use.entryFiles().tasks());
        if (file.isEmpty()) {
            return;
        }
        List<YamlNode> tasks = expander.playbook().files().list(file.get(), "tasks");
        if (!use.isFromTask() && !use.allowsDuplicates() && tasks.stream().allMatch(RoleExpander::isConditional)) {
            expandConditional(use, tasks, place.inFile(file.get()));
            return;
        }
        int before = expander.playbook().taskCount();
        expander.expand(file.get(), place, span);
        if (expander.playbook().taskCount() == before || (use.allowsDuplicates() && !use.isFromTask())) {
            return;
        }
        if (conditions.isEmpty()
                && place.context().includes().isEmpty()
                && place.context().sections().isEmpty()) {
            alreadyRun.add(use.identity());
        } else {
            markRun(use, place, span);
        }
    }

    private static boolean isConditional(YamlNode node) {
        return node instanceof YamlNode.Mapping task
                && Nodes.get(task, "when").isPresent()
                && task.entries().stream().noneMatch(Loop::isLoop);
    }

    /** Expands a role whose tasks may all be skipped, in which case Ansible runs it again at its next use. */
    private void expandConditional(RoleUse use, List<YamlNode> tasks, ExpansionPoint place) throws Refusal {
        for (YamlNode task : tasks) {
            ExpansionPoint inner = place.inside(Nodes.mapping(task, "a task"));
            if (expander.isSelected(inner)) {
                markRun(use, inner, Nodes.start(task));
            }
            expander.expand(List.of(task), place);
        }
    }

    /** Makes later uses of the role skip the hosts on which the conditions of this place are true. */
    private void markRun(RoleUse use, ExpansionPoint place, SourceSpan span) {
        String key = store(
                "Mark " + use.role().name() + " as run",
                Evaluable.of(new Value.Bool(true)),
                Conditions.when(place.context()),
                place,
                span);
        notRunYet
                .computeIfAbsent(use.identity(), _ -> new ArrayList<>())
                .add(Marker.notReached(key, "the role has not run yet", span).toInclude("first use"));
    }

    private String store(
            String title, Evaluable value, List<JinjaExpression> conditions, ExpansionPoint place, SourceSpan span) {
        String key = expander.playbook().newKey(span);
        expander.store(
                new TaskCompiler.Assignment(key, value, TaskExpander.title(title, span)), conditions, false, place);
        return key;
    }

    /** Returns a file of the role, which may be missing only if it is the default one. */
    private static Optional<Path> file(RoleUse use, String directory, String name) throws Refusal {
        Optional<Path> file = use.role().file(directory, name);
        if (file.isEmpty() && !name.equals(RoleUse.EntryFiles.MAIN)) {
            throw new Refusal(
                    YamlFiles.missing(use.role().path().resolve(directory) + "/" + name, Nodes.start(use.entry())));
        }
        return file;
    }
}
