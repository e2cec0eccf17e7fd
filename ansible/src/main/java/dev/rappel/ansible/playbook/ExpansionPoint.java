package dev.rappel.ansible.playbook;

import dev.rappel.ansible.task.Nodes;
import dev.rappel.ansible.task.Refusal;
import dev.rappel.ansible.task.TaskContext;
import dev.rappel.ansible.vars.Layer;
import dev.rappel.ansible.vars.VariableStack;
import dev.rappel.engine.playbook.model.ConditionalInclude;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.YamlNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A position in the expansion of a play.
 *
 * @param roles the current role and those that use it, outermost first
 * @param files the current file and those that include it, outermost first
 * @param isGuess whether an enclosing include is not known to choose this file
 * @param output receives the tasks
 */
record ExpansionPoint(TaskContext context, List<RoleUse> roles, List<Path> files, boolean isGuess, Output output) {

    /** The tasks of a play, or of one copy of a handler. */
    interface Output {
        void add(Task task);

        void flush(TaskContext context, SourceSpan span) throws Refusal;

        boolean isHandler();
    }

    VariableStack variables() {
        return context.variables();
    }

    Optional<RoleUse> role() {
        return roles.isEmpty() ? Optional.empty() : Optional.of(roles.getLast());
    }

    /** Returns the collections that short role names may be in. */
    List<String> collections() {
        return Stream.concat(
                        role().stream().flatMap(role -> role.collections().stream()),
                        context.keywords().all("collections").stream().map(String::valueOf))
                .toList();
    }

    ExpansionPoint with(TaskContext other) {
        return new ExpansionPoint(other, roles, files, isGuess, output);
    }

    ExpansionPoint with(VariableStack other) {
        return with(context.with(other));
    }

    ExpansionPoint with(Output other) {
        return new ExpansionPoint(context, roles, files, isGuess, other);
    }

    /** Enters a block, an import or a task, with its keywords and {@code vars}. */
    ExpansionPoint inside(YamlNode.Mapping node) throws Refusal {
        TaskContext inner = context.withKeywords(node);
        return with(
                Nodes.get(node, "vars").isEmpty()
                        ? inner
                        : inner.with(variables().withTaskVars(YamlFiles.variables(node))));
    }

    ExpansionPoint within(ConditionalInclude condition) {
        return with(context.within(List.of(condition)));
    }

    ExpansionPoint guessed(boolean guess) {
        return new ExpansionPoint(context, roles, files, isGuess || guess, output);
    }

    ExpansionPoint inFile(Path file) {
        ExpansionPoint inner = new ExpansionPoint(context, roles, append(files, file), isGuess, output);
        return inner.with(variables()
                .withMagic(Layer.ofValues(Map.of("ansible_search_path", MagicVariables.texts(inner.searchPath())))));
    }

    ExpansionPoint inRole(RoleUse use) {
        VariableStack variables = variables().inRole(use.layers(roles)).withMagic(MagicVariables.ofRole(use, roles));
        return new ExpansionPoint(
                context.withKeywords(use.entry()).with(variables), append(roles, use), files, isGuess, output);
    }

    Path playbookDirectory() {
        return YamlFiles.directoryOf(files.getFirst());
    }

    /** Returns the directories in which {@code files}, {@code templates} and {@code vars} are searched. */
    List<Path> searchPath() {
        return Stream.concat(
                        Stream.concat(
                                        roles.reversed().stream()
                                                .map(use -> use.role().path()),
                                        Stream.of(YamlFiles.directoryOf(files.getLast())))
                                .distinct(),
                        Stream.of(playbookDirectory()))
                .toList();
    }

    /**
     * Returns the directories in which task files are searched.
     *
     * @param isImport whether the directory of the current file comes before that of the role
     */
    List<Path> taskDirectories(boolean isImport) {
        List<Path> enclosing =
                files.reversed().stream().map(YamlFiles::directoryOf).toList();
        if (role().isEmpty()) {
            return enclosing.stream().distinct().toList();
        }
        Path role = role().orElseThrow().role().path();
        List<Path> directories = new ArrayList<>(isImport ? enclosing.subList(0, 1) : List.of());
        if (output.isHandler()) {
            directories.add(role.resolve("handlers"));
        }
        for (Path directory : isImport ? List.of(role) : List.of(role, playbookDirectory())) {
            directories.addAll(List.of(directory.resolve("tasks"), directory));
        }
        for (Path directory : enclosing) {
            directories.addAll(isImport ? List.of(directory) : List.of(directory.resolve("tasks"), directory));
        }
        return directories.stream().distinct().toList();
    }

    private static <T> List<T> append(List<T> list, T last) {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }
}
