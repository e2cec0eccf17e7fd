package dev.rappel.engine.playbook.read;

import dev.rappel.engine.playbook.model.DiagnosticPhrases;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.read.PlaybookDraft.PlayDraft;
import dev.rappel.engine.playbook.read.PlaybookDraft.TaskDraft;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.YamlNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Adds a play that reads the facts which a strategy orders its hosts by, unless an earlier play has a task for that. */
final class OrderFacts {
    /** What decides the hosts of a play, how they are reached, and the defaults of a module's arguments. */
    private static final Set<String> SHARED_KEYWORDS =
            Set.of("hosts", "defaults", "vars", "vars_files", "secrets", "become", "become_user", "ignore_unreachable");

    private OrderFacts() {}

    /**
     * Returns the play to put before this one; empty if it needs none.
     *
     * @param earlier the plays before it
     */
    static Optional<PlayDraft> before(PlayDraft draft, Play play, List<Play> earlier, Modules modules) {
        List<TaskDraft> tasks = Stream.of(
                        play.strategy().order(), play.strategy().last())
                .flatMap(Optional::stream)
                .flatMap(expression -> expression.names().stream())
                .filter(name -> !isPublished(name, play.hosts(), earlier))
                .flatMap(name -> modules.publisherOf(name).stream())
                .distinct()
                .map(module -> task(module, draft))
                .toList();
        if (tasks.isEmpty()) {
            return Optional.empty();
        }
        SourceSpan place = DiagnosticPhrases.begin(draft.node());
        List<YamlNode.Entry> entries =
                new ArrayList<>(List.of(PlayReader.entry("name", "Read the order of the hosts", place)));
        draft.node().entries().stream()
                .filter(entry -> SHARED_KEYWORDS.contains(entry.key().text()))
                .forEach(entries::add);
        return Optional.of(new PlayDraft(
                new YamlNode.Mapping(entries, draft.node().span()),
                draft.directory(),
                draft.imports(),
                tasks,
                List.of(),
                List.of(),
                Map.of()));
    }

    private static boolean isPublished(String name, List<String> hosts, List<Play> earlier) {
        Set<String> covered = new HashSet<>();
        earlier.stream()
                .filter(other -> other.tasks().stream()
                        .filter(task -> !task.runOnce()
                                && task.conditions().size()
                                        == other.importConditions().size())
                        .flatMap(task -> task.module().facts().stream())
                        .anyMatch(fact -> fact.name().equals(name)))
                .forEach(other -> covered.addAll(other.hosts()));
        return !covered.isEmpty() && covered.containsAll(hosts);
    }

    /** As for {@code gather_facts}, it runs whichever tags are selected. */
    private static TaskDraft task(String module, PlayDraft draft) {
        SourceSpan place = draft.node().entry("strategy").orElseThrow().key().span();
        // The play's own task knows how to reach the service.
        List<YamlNode.Entry> entries = new ArrayList<>(draft.tasks().stream()
                .map(TaskDraft::node)
                .filter(own -> own.entry(module).isPresent())
                .findFirst()
                .map(own -> own.entries().stream()
                        .filter(entry -> entry.key().text().equals(module)
                                || SHARED_KEYWORDS.contains(entry.key().text()))
                        .toList())
                .orElseGet(() -> List.of(PlayReader.entry(module, "", place))));
        entries.add(PlayReader.entry("tags", "always", place));
        YamlNode.Mapping node = new YamlNode.Mapping(entries, place);
        return new TaskDraft(node, draft.directory(), List.of(), List.of());
    }
}
