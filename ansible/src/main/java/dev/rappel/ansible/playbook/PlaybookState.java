package dev.rappel.ansible.playbook;

import dev.rappel.ansible.bridge.AnsibleBridge;
import dev.rappel.ansible.jinja.LocalFiles;
import dev.rappel.ansible.vars.PlaybookVariables;
import dev.rappel.ansible.vars.RuntimeGroups;
import dev.rappel.engine.inventory.ConnectionVariables;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.playbook.model.EnabledGuards;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.read.PlaybookContext;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.Vault;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** What the plays of one playbook share while it is read. */
final class PlaybookState {

    /** Bounds the expansion of nested includes with loops. */
    private static final int MAX_TASKS = 50_000;

    private final PlaybookContext context;
    private final DiagnosticCollector problems;
    private final Consumer<String> knownTags;
    private final PlaybookVariables variables;
    private final YamlFiles files;
    private final Map<Path, Inventory> inventories = new HashMap<>();
    private final Map<String, Integer> keys;
    private int tasks;

    /** @param keys counts the keys that have been issued for each position, across all playbooks of a run */
    PlaybookState(
            PlaybookContext context,
            Map<String, Integer> keys,
            RuntimeGroups groups,
            Consumer<String> knownTags,
            DiagnosticCollector problems) {
        this.keys = keys;
        this.context = context;
        this.knownTags = knownTags;
        this.problems = problems;
        this.variables = new PlaybookVariables(
                context.extra(),
                new LocalFiles(Vault.current(), context.ansible().config()),
                new AnsibleBridge(context.ansible()),
                groups,
                context.ansible().config());
        this.files = new YamlFiles(variables::addSource);
    }

    PlaybookContext context() {
        return context;
    }

    /** Whether the plays are Ansible's, and not only their roles. */
    boolean isAnsible() {
        return context.ansible().enabled();
    }

    DiagnosticCollector problems() {
        return problems;
    }

    PlaybookVariables variables() {
        return variables;
    }

    YamlFiles files() {
        return files;
    }

    /** Adds the variables in a playbook's directory, which is read once for all its plays. */
    Inventory withPlaybookVars(Inventory inventory, Path directory) {
        return inventories.computeIfAbsent(directory, _ -> inventory.withPlaybookVars(directory, problems));
    }

    /** Warns about misspelled connection variables. */
    void checkSpelling(List<InventoryVariable> definitions) {
        definitions.forEach(variable -> ConnectionVariables.checkSpelling(variable, problems));
    }

    /** Checks the variables of a role, a block or a task. */
    void checkLocal(List<InventoryVariable> definitions) {
        checkSpelling(definitions);
        EnabledGuards.findMisplaced(definitions).ifPresent(problems::add);
    }

    /** Whether {@code --tags} and {@code --skip-tags} select a task with these tags. */
    boolean selects(Set<String> tags) {
        tags.forEach(knownTags);
        return context.tags().selects(tags);
    }

    /** Returns a run-time name for a value that the task at this position stores. */
    String newKey(SourceSpan span) {
        String place = "the task at " + Path.of(span.source().name()).getFileName() + ":" + span.line();
        int uses = keys.merge(place, 1, Integer::sum);
        return uses == 1 ? place : place + " (" + uses + ")";
    }

    /** Records a task. */
    void count(Task task) {
        variables.addAssigned(task.assignedNames());
        variables.addAssigned(task.register().stream().toList());
        if (++tasks == MAX_TASKS) {
            problems.add(
                    Diagnostic.error(
                                    PlaybookErrorCode.TOO_DEEP, "too many tasks (limit " + MAX_TASKS + ")", task.span())
                            .help(
                                    "an include is expanded once for each item of its loop; loop inside the included file instead"));
        }
    }

    int taskCount() {
        return tasks;
    }

    boolean isFull() {
        return tasks >= MAX_TASKS;
    }
}
