package dev.rappel.ansible.playbook;

import dev.rappel.ansible.jinja.lookup.Lookups;
import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.task.Action;
import dev.rappel.ansible.task.Nodes;
import dev.rappel.ansible.task.Refusal;
import dev.rappel.ansible.task.TaskCompiler;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.HostScope;
import dev.rappel.ansible.vars.Layer;
import dev.rappel.ansible.vars.PlaybookVariables;
import dev.rappel.ansible.vars.Templates;
import dev.rappel.engine.inventory.VariableFile;
import dev.rappel.engine.playbook.model.EnabledGuards;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlNodes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Expands {@code include_vars}, and the {@code vars_files} whose names depend on the host. */
record VariableIncludes(TaskExpander expander) {
    private static final int MAX_DEPTH = 10;

    /** Separates the files of a directory in a {@link Selection}'s target. */
    private static final String SEPARATOR = "\n";

    void includeVars(Invocation task) throws Refusal {
        Action action = task.action();
        action.allowOnly(Set.of("file", "dir", "name"));
        if (task.place()
                        .context()
                        .keywords()
                        .get("ignore_errors")
                        .filter(flag -> !Nodes.is(flag, false))
                        .isPresent()
                || Nodes.get(task.node(), "failed_when").isPresent()) {
            throw Refusal.unsupported("ignoring the errors of `include_vars`", action.span())
                    .help("use `with_first_found` with `skip: true`");
        }
        if (expander.isTrue("delegate_facts", task.place())) {
            throw Refusal.unsupported("`delegate_facts` on `include_vars`", action.span());
        }
        Optional<YamlNode> directory = action.argument("dir");
        YamlNode name = directory.isPresent() ? directory.get() : task.required("file");
        Optional<YamlNode> written = action.argument("name");
        Optional<String> namespace = written.isPresent()
                ? Optional.of(
                        expander.statics().text(written.get(), task.place().variables()))
                : Optional.empty();
        GeneratedVariables generated =
                new GeneratedVariables(expander.playbook().files(), namespace, Nodes.start(name));
        Selection selection = expander.select(
                task, target(name, task.place().searchPath(), directory.isPresent(), Optional.of(generated)));
        List<String> possible = possibleTargets(
                selection,
                name,
                namespace.isEmpty(),
                task.place(),
                task.conditions().isEmpty() && task.place().context().includes().isEmpty());
        expander.store(selection, generated.deferring(selection.entries()), task);
        PlaybookVariables variables = expander.playbook().variables();
        variables.addIncluded(new Included(
                selection.key(), namespace, possible, expander.playbook().files(), generated::relyOn));
        variables.addIncluded(generated.pending(
                selection.key(),
                possible.stream().flatMap(String::lines).map(Path::of).toList()));
    }

    /** Adds one of a play's {@code vars_files} that each host chooses once its facts are gathered. */
    void includeVarsFile(YamlNode name, Place place) {
        Selection selection = new Selection(
                expander.playbook().newKey(name.span()),
                name.span(),
                Optional.empty(),
                List.of(),
                target(name, place.searchPath(), false, Optional.empty()));
        List<String> possible = possibleTargets(selection, name, true, place, true);
        expander.store(
                new TaskCompiler.Assignment(
                        selection.key(), selection.entries(), TaskExpander.title("vars_files", name.span())),
                List.of(),
                false,
                place);
        place.variables()
                .play()
                .add(new Included(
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
            YamlNode name, List<Path> searchPath, boolean isDirectory, Optional<GeneratedVariables> generated) {
        return Templates.of(name).thenRevealed((value, scope) -> {
            List<String> names = StaticValues.flatten(value).toList();
            if (generated.isPresent() && isPending(names, searchPath, scope)) {
                return Lookups.PENDING_FILE;
            }
            try {
                Path found = find(names, searchPath)
                        .orElseThrow(
                                () -> new Refusal(YamlFiles.missing(String.join("` or `", names), Nodes.start(name))));
                List<String> versions = new ArrayList<>();
                for (Path file : isDirectory ? filesIn(found) : List.of(found)) {
                    if (generated.isPresent() && isDirectory && GeneratedVariables.mayBeWritten(file, scope)) {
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

    /** Returns the files of a directory, followed by those of its subdirectories. */
    private static List<Path> filesIn(Path directory) {
        return YamlFiles.under(directory, MAX_DEPTH).stream()
                .sorted(Comparator.comparing(YamlFiles::directoryOf))
                .toList();
    }

    private List<String> possibleTargets(
            Selection selection, YamlNode name, boolean checksSpelling, Place place, boolean unconditional) {
        List<Path> directories = place.role().isPresent()
                ? List.of(
                        place.role().get().role().path().resolve("vars"),
                        place.role().get().role().path())
                : List.of(place.playbookDirectory().resolve("vars"), place.playbookDirectory());
        Supplier<List<String>> guesses = () -> YamlNodes.scalars(name)
                .flatMap(one -> FileGuesses.matching(
                        one.text(),
                        FileGuesses.matchesAnyFile(one.text()) && !one.text().contains("/")
                                ? directories.subList(0, 1)
                                : directories)
                        .stream())
                .map(Path::toString)
                .toList();
        List<String> possible =
                selection.choices(expander.statics(), place.variables(), guesses, unconditional).all().stream()
                        .map(Selection.Choice::target)
                        .distinct()
                        .toList();
        if (checksSpelling) {
            // Not through YamlFiles, which would make the plan depend on files that no host chooses.
            possible.stream()
                    .flatMap(String::lines)
                    .forEach(file -> expander.playbook()
                            .checkSpelling(VariableFile.read(Path.of(file), new DiagnosticCollector())));
        }
        return possible;
    }

    /**
     * The variables of the files that a host has chosen.
     *
     * @param possible the targets that it may choose, whose variables are unknown until it has
     * @param relyOn receives the names whose values, or whose absence, the reading of the playbook has used
     */
    private record Included(
            String key, Optional<String> namespace, List<String> possible, YamlFiles files, Consumer<String> relyOn)
            implements Layer {

        @Override
        public Optional<Binding> find(String name, HostScope scope) {
            if (namespace.filter(own -> !own.equals(name)).isPresent()) {
                return Optional.empty();
            }
            Optional<Binding> found = findChosen(name, scope);
            if (!(found.orElse(null) instanceof Binding.Unknown) && StaticValues.owns(scope)) {
                relyOn.accept(name);
            }
            return found;
        }

        private Optional<Binding> findChosen(String name, HostScope scope) {
            return scope.learned(key).flatMap(chosen -> {
                if (!(chosen instanceof Binding.Known(Value stored))) {
                    boolean mayDefine = namespace.isPresent()
                            || layers(possible)
                                    .anyMatch(layer -> layer.names(scope).contains(name));
                    return Optional.<Binding>of(new Binding.Unknown(name)).filter(_ -> mayDefine);
                }
                List<String> targets = Selection.targets(stored);
                if (namespace.isEmpty() || targets.isEmpty()) {
                    return find(targets, name, scope);
                }
                List<String> last = List.of(targets.getLast());
                return Optional.of(new Binding.Mapping(
                        entry -> find(last, entry, scope).orElseGet(() -> new Binding.Undefined(entry)),
                        () -> names(last, scope)));
            });
        }

        @Override
        public Collection<String> names(HostScope scope) {
            return namespace
                    .map(List::of)
                    .orElseGet(() -> names(
                            scope.learned(key).orElse(null) instanceof Binding.Known(Value stored)
                                    ? Selection.targets(stored)
                                    : possible,
                            scope));
        }

        private List<String> names(List<String> targets, HostScope scope) {
            return layers(targets)
                    .flatMap(layer -> layer.names(scope).stream())
                    .distinct()
                    .toList();
        }

        private Optional<Binding> find(List<String> targets, String name, HostScope scope) {
            return layers(targets).toList().reversed().stream()
                    .flatMap(layer -> layer.find(name, scope).stream())
                    .findFirst();
        }

        private Stream<Layer> layers(List<String> targets) {
            return targets.stream().flatMap(String::lines).flatMap(version -> {
                try {
                    return Stream.of(files.variablesOf(version));
                } catch (Refusal unreadable) {
                    return Stream.empty(); // The task fails on a host that chooses this file.
                }
            });
        }
    }
}
