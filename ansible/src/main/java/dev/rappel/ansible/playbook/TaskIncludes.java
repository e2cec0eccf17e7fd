package dev.rappel.ansible.playbook;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.task.Action;
import dev.rappel.ansible.task.Loop;
import dev.rappel.ansible.task.Nodes;
import dev.rappel.ansible.task.Refusal;
import dev.rappel.ansible.vars.Templates;
import dev.rappel.engine.inventory.config.AnsibleConfig;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Expands {@code import_tasks} and {@code include_tasks}. */
record TaskIncludes(TaskExpander expander) {
    private static final int LAST_WITH_INCLUDE = 15;

    /** Up to ansible-core 2.15, {@code include} is an import unless it has a loop or a templated name. */
    static Action withCurrentName(Action action, YamlNode.Mapping task, AnsibleConfig config) {
        if (!action.name().equals("include") || config.version().get(1) > LAST_WITH_INCLUDE) {
            return action;
        }
        boolean isDynamic = task.entries().stream().anyMatch(Loop::isLoop)
                || action.argument("file")
                        .or(action::freeForm)
                        .filter(Templates::containsTemplate)
                        .isPresent();
        return action.renamed(isDynamic ? "include_tasks" : "import_tasks");
    }

    void importTasks(Invocation task) throws Refusal {
        expander.expand(importedFile(task), task.place(), task.action().span());
    }

    Path importedFile(Invocation task) throws Refusal {
        task.rejectLoop();
        task.action().allowOnly(Set.of("file"));
        YamlNode name = task.required("file");
        return find(
                expander.statics()
                        .importedName(Templates.of(name), name, task.place().variables()),
                task,
                true);
    }

    void includeTasks(Invocation task) throws Refusal {
        task.checkIncludeKeywords();
        task.action().allowOnly(Set.of("file", "apply"));
        YamlNode name = task.required("file");
        String written = Nodes.text(name, "the name of a file");
        if (task.loop().isEmpty()
                && task.conditions().isEmpty()
                && !Templates.containsTemplate(name)
                && Nodes.get(task.node(), "register").isEmpty()
                && !expander.isTrue("run_once", task.place())) {
            expander.expand(find(written, task, false), task.included(), name.span());
            return;
        }
        Selection selection = expander.select(task, Templates.of(name).thenRevealed((value, _) -> {
            try {
                return new Binding.Known(new Value.Text(find(
                                value instanceof Value.Scalar text ? text.written() : "", task, false)
                        .toString()));
            } catch (Refusal missing) {
                return new Binding.Failed(missing.diagnostic());
            }
        }));
        Selection.Choices choices = selection.choices(
                expander.statics(), task.place().variables(), () -> guesses((YamlNode.Scalar) name, task), true);
        expander.store(selection, selection.expandedEntries(), task);
        expander.register(selection, task, (file, _) -> Map.of("include", new Value.Text(file.orElse(written))));
        selection.expand(choices, expander.playbook(), choice -> {
            ExpansionPoint place =
                    task.included(selection, choice).guessed(choices.guessed().contains(choice));

            expander.attempt(place, name.span(), () -> expander.expand(Path.of(choice.target()), place, name.span()));
        });
    }

    private static Path find(String name, Invocation task, boolean isImport) throws Refusal {
        return YamlFiles.find(task.place().taskDirectories(isImport), name)
                .orElseThrow(
                        () -> new Refusal(YamlFiles.missing(name, task.action().span())));
    }

    private List<String> guesses(YamlNode.Scalar written, Invocation task) {
        ExpansionPoint place = task.place();
        PartialName name = task.partialName(written, expander.statics());
        if (place.isGuess() && name.matchesAnyFile()) {
            return List.of(); // Otherwise, such files would be expanded in every possible order.
        }
        // Not all the directories that Ansible searches: the files beside the playbook are rarely lists of tasks.
        List<Path> directories = List.of(
                place.taskDirectories(false).getFirst(),
                YamlFiles.directoryOf(place.files().getLast()));
        return name.filesIn(directories).stream()
                .filter(file -> !place.files().contains(file))
                .map(Path::toString)
                .toList();
    }
}
