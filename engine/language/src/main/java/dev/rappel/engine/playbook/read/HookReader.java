package dev.rappel.engine.playbook.read;

import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.playbook.model.DiagnosticPhrases;
import dev.rappel.engine.playbook.model.Hook;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.playbook.model.Strategy;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.read.PlaybookDraft.PlayDraft;
import dev.rappel.engine.playbook.read.PlaybookDraft.TaskDraft;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlNodes;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the {@code before} and {@code after} of the strategies in a playbook. Each is a list of tasks, the path of a
 * file with such a list, or a variable that holds the path.
 */
final class HookReader {
    private static final Pattern VARIABLE = Pattern.compile("\\{\\{\\s*(\\w+)\\s*}}");

    private final PlaybookFileLoader files;
    private final DiagnosticCollector problems;

    /** The variables that tasks outside the hooks set, in the plays so far. */
    private final Set<String> assigned = new HashSet<>();

    private final Set<String> variables = new HashSet<>();

    HookReader(PlaybookFileLoader files, DiagnosticCollector problems) {
        this.files = files;
        this.problems = problems;
    }

    /** Returns the variables that have been read for a path. */
    Set<String> variables() {
        return Set.copyOf(variables);
    }

    /** @param hosts the variables of each host of the play, or only the play's own if it has no hosts */
    Map<Hook, List<TaskDraft>> read(
            PlayDraft play, Supplier<List<VariableLayers>> hosts, HostIndependentValues shared) {
        Map<Hook, List<TaskDraft>> hooks = new EnumMap<>(Hook.class);
        for (Hook hook : Hook.values()) {
            IncludeResolver resolver = new IncludeResolver(files, problems);
            entry(play, hook).map(YamlNode.Entry::value).ifPresent(node -> {
                if (!(node instanceof YamlNode.Scalar path)) {
                    hooks.put(hook, resolver.hook(hook, node, play.directory()));
                } else if (!YamlNodes.isNull(path)) {
                    open(path, play.directory(), hosts.get(), shared)
                            .ifPresent(file -> hooks.put(hook, resolver.hook(hook, file, path.span())));
                }
            });
        }
        return hooks;
    }

    private static Optional<YamlNode.Entry> entry(PlayDraft play, Hook hook) {
        return play.node()
                .entry("strategy")
                .flatMap(strategy -> strategy.value() instanceof YamlNode.Mapping mapping
                        ? mapping.entry(hook.keyword())
                        : Optional.empty());
    }

    /** Returns empty for an empty path, which means that there is no hook. */
    private Optional<PlaybookFileLoader.Opened> open(
            YamlNode.Scalar written, Path directory, List<VariableLayers> hosts, HostIndependentValues shared) {
        Matcher variable = VARIABLE.matcher(written.text().strip());
        if (!variable.matches()) {
            return render(written.text(), written.span(), shared)
                    .flatMap(path -> files.open(path, directory, written.span(), problems));
        }
        variables.add(variable.group(1));
        return definition(variable.group(1), written.span(), hosts).flatMap(defined -> {
            if (defined.value() instanceof Value.Text(String text)) {
                return render(text, defined.span(), shared)
                        .flatMap(path -> files.open(path, directoryOf(defined), defined.span(), problems));
            } else if (!(defined.value() instanceof Value.Nothing)) {
                problems.add(Diagnostic.error(
                                PlaybookErrorCode.STRATEGY,
                                "`" + defined.name() + "` must be the path of a file with tasks",
                                defined.span())
                        .help("move the tasks into a file, and name that"));
            }
            return Optional.empty();
        });
    }

    private Optional<String> render(String path, SourceSpan place, HostIndependentValues shared) {
        return (path.contains("{{")
                        ? shared.fill(new YamlNode.Scalar(path, YamlNode.Style.PLAIN, false, place), problems)
                        : Optional.of(path))
                .filter(text -> !text.isBlank());
    }

    private Optional<InventoryVariable> definition(String name, SourceSpan use, List<VariableLayers> hosts) {
        List<Optional<InventoryVariable>> found = hosts.stream()
                .map(host -> host.find(name).map(VariableLayers.Definition::variable))
                .toList();
        if (found.stream()
                        .map(one -> one.map(InventoryVariable::value))
                        .distinct()
                        .count()
                > 1) {
            problems.add(Diagnostic.error(
                            PlaybookErrorCode.STRATEGY, "`" + name + "` differs between the hosts of this play", use)
                    .help("set it for the whole group, and select the hosts with `when` in the file"));
            return Optional.empty();
        } else if (found.getFirst().isEmpty()) {
            problems.add(Diagnostic.error(PlaybookErrorCode.STRATEGY, "undefined variable `" + name + "`", use)
                    .help("to make the hook optional, add `" + name + ": \"\"` to the play's `defaults`"));
        }
        return found.getFirst();
    }

    /** Returns the directory of the file that sets a variable; the working directory for {@code -e}. */
    private static Path directoryOf(InventoryVariable defined) {
        return LocalPaths.of(defined.span().source().name()).resolveSibling("");
    }

    /** Checks a play's hooks against its strategy, and against the tasks of this play and those before it. */
    void check(List<Task> tasks, Strategy strategy) {
        tasks.stream().filter(task -> task.hook().isEmpty()).forEach(task -> assigned.addAll(ownNames(task)));
        List<Task> hooks =
                tasks.stream().filter(task -> task.hook().isPresent()).toList();
        if (!hooks.isEmpty() && !strategy.serial().equals(List.of(new Strategy.Batch.Count(1)))) {
            problems.add(Diagnostic.error(
                            PlaybookErrorCode.STRATEGY,
                            "a play with `before` or `after` must take one host at a time",
                            hooks.getFirst().span())
                    .note("otherwise several members would be between their hooks at once")
                    .help("set `serial: 1`"));
        }
        for (Task task : hooks) {
            List<String> taken =
                    ownNames(task).stream().filter(assigned::contains).toList();
            if (!taken.isEmpty()) {
                problems.add(Diagnostic.error(
                                PlaybookErrorCode.STRATEGY,
                                "the playbook's own tasks set " + DiagnosticPhrases.list(taken),
                                task.span())
                        .note("a hook must not overwrite what they rely on")
                        .help("choose another name"));
            }
        }
    }

    /** Omits facts, which any task may refresh. */
    private static Set<String> ownNames(Task task) {
        Set<String> names = new HashSet<>(task.assignedNames());
        task.module().facts().forEach(fact -> names.remove(fact.name()));
        task.register().ifPresent(names::add);
        return names;
    }
}
