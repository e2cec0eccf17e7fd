package dev.rappel.ansible.playbook;

import dev.rappel.ansible.jinja.lookup.Lookups;
import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.task.Action;
import dev.rappel.ansible.task.Conditions;
import dev.rappel.ansible.task.Keywords;
import dev.rappel.ansible.task.Nodes;
import dev.rappel.ansible.task.Refusal;
import dev.rappel.ansible.task.TaskCompiler;
import dev.rappel.ansible.vars.AnsibleErrorCode;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.HostScope;
import dev.rappel.ansible.vars.JinjaExpression;
import dev.rappel.ansible.vars.Layer;
import dev.rappel.ansible.vars.PlaybookVariables;
import dev.rappel.ansible.vars.Templates;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.VariableFile;
import dev.rappel.engine.playbook.model.EnabledGuards;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceTextReader;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlNodes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;

/** Expands {@code include_vars}, and the {@code vars_files} whose names depend on the host. */
record VariableIncludes(TaskExpander expander) {

    /** Separates the files of a directory in a {@link Selection}'s target. */
    private static final String SEPARATOR = "\n";

    /** The target of an item whose error is ignored. */
    static final String NO_FILE = "none";

    void includeVars(Invocation task) throws Refusal {
        Action action = task.action();
        Optional<YamlNode> directory = action.argument("dir");
        action.allowOnly(Keywords.union(
                Set.of("file", "dir", "name"), directory.isPresent() ? VariableDirectory.ARGUMENTS : Set.of()));
        if (expander.isTrue("delegate_facts", task.place())) {
            throw Refusal.unsupported("`delegate_facts` on `include_vars`", action.span());
        }
        Optional<YamlNode> changedWhen =
                Nodes.get(task.node(), "changed_when").filter(value -> !Nodes.is(value, false));
        if (changedWhen.isPresent()
                && task.place().context().keywords().get("notify").isPresent()) {
            throw Refusal.unsupported(
                            "`notify` on `include_vars`", changedWhen.get().span())
                    .help("notify the handler from a task of its own");
        }
        YamlNode name = directory.isPresent() ? directory.get() : task.required("file");
        Optional<String> namespace = namespace(task);
        GeneratedVariables generated =
                new GeneratedVariables(expander.playbook().files(), namespace, Nodes.start(name));
        Optional<VariableDirectory> files =
                directory.isPresent() ? Optional.of(VariableDirectory.of(task, expander.statics())) : Optional.empty();
        Evaluable ignoresErrors = ignoresErrors(task);
        Evaluable target = target(name, task.place().searchPath(), files, Optional.of(generated));
        Selection selection = expander.select(task, orIfIgnored(target, ignoresErrors, new Value.Text(NO_FILE)));
        List<String> possible = possibleTargets(
                selection,
                name,
                one -> task.partialName(one, expander.statics()),
                namespace.isEmpty(),
                task.place(),
                task.conditions().isEmpty() && task.place().context().includes().isEmpty());
        Evaluable entries = orIfIgnored(selection.entries(), ignoresErrors, new Value.ListValue(List.of()));
        expander.store(selection, searching(generated.deferring(entries), possible), task);
        PlaybookVariables variables = expander.playbook().variables();
        variables.addIncluded(new IncludedVariables(
                selection.key(), namespace, possible, expander.playbook().files(), generated::relyOn));
        variables.addIncluded(generated.pending(
                selection.key(),
                possible.stream().flatMap(String::lines).map(Path::of).toList()));
        boolean reportsFailure = Nodes.get(task.node(), "failed_when").isEmpty();
        expander.register(
                selection,
                task,
                (loaded, scope) ->
                        result(loaded.filter(one -> !one.equals(NO_FILE)), namespace, reportsFailure, scope));
    }

    /** Returns the {@code name}, which must be known before the run, because it decides which variables are unknown. */
    private Optional<String> namespace(Invocation task) throws Refusal {
        Optional<YamlNode> written = task.action().argument("name");
        if (written.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    expander.statics().text(written.get(), task.place().variables()));
        } catch (Refusal notConstant) {
            // The loop's own variables are undefined here.
            if (task.loop().isEmpty() && notConstant.diagnostic().code() != AnsibleErrorCode.UNSUPPORTED) {
                throw notConstant;
            }
            throw Refusal.unsupported(
                            "a `name` of `include_vars` that depends on the item, the host or a result",
                            written.get().span())
                    .help(
                            "load the file under a literal `name`, and copy that with `set_fact`, whose names may be templates");
        }
    }

    /** Returns the fields of the registered result. A value that cannot be evaluated yet stays as it is written. */
    private Map<String, Value> result(
            Optional<String> target, Optional<String> namespace, boolean reportsFailure, HostScope scope) {
        List<String> versions = target.stream().flatMap(String::lines).toList();
        SequencedMap<String, Value> loaded = new LinkedHashMap<>();
        for (String version : versions) {
            try {
                List<InventoryVariable> definitions =
                        expander.playbook().files().definitionsOf(version);
                Layer layer = Layer.of(definitions);
                definitions.forEach(variable -> loaded.put(
                        variable.name(),
                        layer.find(variable.name(), scope).orElseThrow().force() instanceof Binding.Known(Value value)
                                ? value
                                : variable.value()));
            } catch (Refusal unreadable) {
                throw new IllegalStateException("the include has loaded " + version, unreadable);
            }
        }
        Value facts = new Value.MapValue(loaded);
        return Map.of(
                "failed", new Value.Bool(target.isEmpty() && reportsFailure),
                "ansible_included_var_files",
                        MagicVariables.texts(
                                versions.stream().map(YamlFiles::fileOf).toList()),
                "ansible_facts",
                        namespace
                                .<Value>map(name -> new Value.MapValue(new LinkedHashMap<>(Map.of(name, facts))))
                                .orElse(facts));
    }

    /** Reports every file that the task may choose to a search, if the choice is known later. */
    private static Evaluable searching(Evaluable entries, List<String> possible) {
        return scope -> {
            Binding chosen = entries.evaluate(scope);
            if (chosen instanceof Binding.Unknown) {
                scope.files()
                        .search()
                        .ifPresent(search -> possible.stream()
                                .flatMap(String::lines)
                                .map(Path::of)
                                .forEach(search::source));
            }
            return chosen;
        };
    }

    private static Evaluable ignoresErrors(Invocation task) throws Refusal {
        Optional<YamlNode> failedWhen = Nodes.get(task.node(), "failed_when");
        if (failedWhen.isPresent() && !Nodes.is(failedWhen.get(), false)) {
            throw Refusal.unsupported(
                            "`failed_when` other than `false` on `include_vars`",
                            failedWhen.get().span())
                    .help("check the variables with `assert`");
        }
        return Conditions.flag(task.place().context().keywords(), "ignore_errors", false)
                .filter(_ -> failedWhen.isEmpty())
                .map(JinjaExpression::evaluable)
                .orElse(Evaluable.of(new Value.Bool(failedWhen.isPresent())));
    }

    /** Replaces an error that the task ignores, such as a missing file. */
    private static Evaluable orIfIgnored(Evaluable value, Evaluable ignoresErrors, Value fallback) {
        return scope -> {
            Binding result = value.evaluate(scope).force();
            boolean isIgnorable = result instanceof Binding.Undefined
                    || (result instanceof Binding.Failed(Diagnostic error)
                            && error.code().isRescuable());
            return isIgnorable
                    ? ignoresErrors
                            .then((flag, _) -> ((Value.Bool) flag).truth() ? new Binding.Known(fallback) : result)
                            .evaluate(scope)
                    : result;
        };
    }

    /** Adds one of a play's {@code vars_files} that each host chooses once its facts are gathered. */
    void includeVarsFile(YamlNode name, ExpansionPoint place) throws Refusal {
        Selection selection = new Selection(
                expander.playbook().newKey(name.span()),
                name.span(),
                Optional.empty(),
                Set.of(),
                List.of(),
                target(name, place.searchPath(), Optional.empty(), Optional.empty()));
        List<String> possible = possibleTargets(
                selection, name, one -> PartialName.of(one, expander.statics(), place.variables()), true, place, true);
        expander.store(
                new TaskCompiler.Assignment(
                        selection.key(), selection.entries(), TaskExpander.title("vars_files", name.span())),
                List.of(),
                false,
                place);
        place.variables()
                .play()
                .add(new IncludedVariables(
                        selection.key(),
                        Optional.empty(),
                        possible,
                        expander.playbook().files(),
                        _ -> {}));
    }

    /** Returns the first of one or more names that is a variable file. */
    static Optional<Path> find(List<String> names, List<Path> searchPath) {
        return names.stream()
                .flatMap(name -> Lookups.findFile(searchPath, "vars", name).stream())
                .findFirst();
    }

    /** @param generated empty if the run must not write the file */
    private Evaluable target(
            YamlNode name,
            List<Path> searchPath,
            Optional<VariableDirectory> directory,
            Optional<GeneratedVariables> generated) {
        Evaluable written = Templates.of(name);
        Evaluable known = scope -> scope.files()
                .search()
                .map(search -> search.reading(
                        Nodes.start(name), () -> written.evaluate(scope).force()))
                .orElseGet(() -> written.evaluate(scope));
        return known.thenRevealed((value, scope) -> {
            List<String> names = StaticValues.flatten(value)
                    .map(text -> text.replaceFirst("\\n+\\z", ""))
                    .toList();
            if (generated.isPresent() && isPending(names, searchPath, scope)) {
                return Lookups.PENDING_FILE;
            }
            try {
                Path found = find(names, searchPath)
                        .orElseThrow(
                                () -> new Refusal(YamlFiles.missing(String.join("` or `", names), Nodes.start(name))));
                List<String> versions = new ArrayList<>();
                for (Path file : directory.map(files -> files.filesIn(found)).orElse(List.of(found))) {
                    if (generated.isPresent()
                            && directory.isPresent()
                            && GeneratedVariables.mayBeWritten(file, scope)) {
                        return Lookups.PENDING_FILE;
                    }
                    versions.add(
                            generated.isPresent() ? generated.get().load(file, scope) : unchanged(file, name, scope));
                    Optional<Diagnostic> misplaced = EnabledGuards.findMisplaced(
                            expander.playbook().files().definitionsOf(versions.getLast()));
                    if (misplaced.isPresent()) {
                        return new Binding.Failed(misplaced.get().related(name.span(), "loaded here"));
                    }
                }
                return new Binding.Known(new Value.Text(String.join(SEPARATOR, versions)));
            } catch (Refusal unreadable) {
                return new Binding.Failed(unreadable.diagnostic());
            }
        });
    }

    /** Whether an earlier task has yet to write the file that the search would find. */
    private static boolean isPending(List<String> names, List<Path> searchPath, HostScope scope) {
        for (Path candidate : names.stream()
                .flatMap(name -> Lookups.candidates(searchPath, "vars", name))
                .toList()) {
            if (GeneratedVariables.mayBeWritten(candidate, scope)) {
                return true;
            } else if (Files.exists(candidate)) {
                return false;
            }
        }
        return GeneratedVariables.mayBeCreated(scope);
    }

    /** Returns the version of one of a play's {@code vars_files}. Guards read them, so they cannot be known later. */
    private String unchanged(Path file, YamlNode name, HostScope scope) throws Refusal {
        String version = expander.playbook().files().loadVersion(file);
        if (GeneratedVariables.isPlanned(file, scope) || !version.equals(file.toString())) {
            throw Refusal.unsupported("a file in `vars_files` that changes during the run", Nodes.start(name))
                    .help("load it with `include_vars`");
        }
        return version;
    }

    private List<String> possibleTargets(
            Selection selection,
            YamlNode name,
            Function<YamlNode.Scalar, PartialName> partialName,
            boolean checksSpelling,
            ExpansionPoint place,
            boolean unconditional)
            throws Refusal {
        List<Path> directories = place.role().isPresent()
                ? List.of(
                        place.role().get().role().path().resolve("vars"),
                        place.role().get().role().path())
                : List.of(place.playbookDirectory().resolve("vars"), place.playbookDirectory());
        Selection.Guesses guesses = () -> YamlNodes.scalars(name)
                .flatMap(one -> {
                    PartialName partial = partialName.apply(one);
                    return partial
                            .filesIn(
                                    partial.matchesAnyFile() && !one.text().contains("/")
                                            ? directories.subList(0, 1)
                                            : directories)
                            .stream();
                })
                .map(Path::toString)
                .toList();
        List<String> possible =
                selection.choices(expander.statics(), place.variables(), guesses, unconditional).all().stream()
                        .map(Selection.Choice::target)
                        .filter(target -> !target.equals(NO_FILE))
                        .distinct()
                        .toList();
        if (checksSpelling) {
            // Neither through YamlFiles nor reported: the plan must not depend on files that no host chooses.
            possible.stream()
                    .flatMap(String::lines)
                    .forEach(file -> expander.playbook()
                            .checkSpelling(SourceTextReader.reportingTo(
                                    _ -> {}, () -> VariableFile.read(Path.of(file), new DiagnosticCollector()))));
        }
        return possible;
    }
}
