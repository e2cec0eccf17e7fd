package dev.rappel.engine.playbook.read;

import dev.rappel.engine.playbook.model.BlockSection;
import dev.rappel.engine.playbook.model.Hook;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlNodes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Unvalidated plays and tasks, with includes expanded. */
final class PlaybookDraft {
    private PlaybookDraft() {}

    /**
     * An unvalidated play.
     *
     * @param directory the directory of its file, against which relative paths are resolved
     * @param imports the enclosing {@code import_playbook} elements, outermost first
     * @param guard the tasks under {@code strategy.guard}
     * @param hooks empty until the variables are known that may name their files
     */
    record PlayDraft(
            YamlNode.Mapping node,
            Path directory,
            List<YamlNode.Mapping> imports,
            List<TaskDraft> tasks,
            List<HandlerDraft> handlers,
            List<TaskDraft> guard,
            Map<Hook, List<TaskDraft>> hooks) {
        PlayDraft {
            hooks = Map.copyOf(hooks);
            imports = List.copyOf(imports);
            tasks = List.copyOf(tasks);
            handlers = List.copyOf(handlers);
            guard = List.copyOf(guard);
        }

        PlayDraft with(Map<Hook, List<TaskDraft>> read) {
            return new PlayDraft(node, directory, imports, tasks, handlers, guard, read);
        }

        List<TaskDraft> hook(Hook hook) {
            return hooks.getOrDefault(hook, List.of());
        }

        boolean hasRoles() {
            return node.entry("roles")
                    .map(YamlNode.Entry::value)
                    .filter(roles -> roles instanceof YamlNode.Sequence list
                            ? !list.items().isEmpty()
                            : !YamlNodes.isNull(roles))
                    .isPresent();
        }

        /** Returns the tasks, followed by those of the handlers, the guard and the hooks. */
        Stream<TaskDraft> allTasks() {
            return Stream.of(
                            tasks.stream(),
                            handlers.stream().flatMap(h -> h.tasks().stream()),
                            guard.stream(),
                            hook(Hook.BEFORE).stream(),
                            hook(Hook.AFTER).stream())
                    .flatMap(section -> section);
        }
    }

    /**
     * An unvalidated task.
     *
     * @param includes the enclosing blocks, includes and imports, outermost first
     * @param sections the enclosing blocks that have {@code rescue} or {@code always}, outermost first
     */
    record TaskDraft(
            YamlNode.Mapping node, Path directory, List<YamlNode.Mapping> includes, List<BlockSection> sections) {
        TaskDraft {
            includes = List.copyOf(includes);
            sections = List.copyOf(sections);
        }

        boolean isRescue() {
            return sections.stream().anyMatch(section -> section.part() == BlockSection.Part.RESCUE);
        }

        /** Returns the enclosing elements, outermost first, and then the task itself. */
        List<YamlNode.Mapping> path() {
            return Stream.concat(includes.stream(), Stream.of(node)).toList();
        }

        Optional<YamlNode.Entry> meta() {
            return node.entries().stream()
                    .filter(entry -> Modules.plainName(entry.key().text()).equals("meta"))
                    .findFirst();
        }
    }

    /**
     * An unvalidated handler.
     *
     * @param node the element with its {@code name} and {@code listen}: its only task, or an {@code include_tasks}
     */
    record HandlerDraft(YamlNode.Mapping node, List<TaskDraft> tasks) {
        HandlerDraft {
            tasks = List.copyOf(tasks);
        }

        /** Groups the tasks under {@code handlers}. As in Ansible, an {@code include_tasks} is one handler. */
        static List<HandlerDraft> group(List<TaskDraft> tasks) {
            List<HandlerDraft> handlers = new ArrayList<>();
            for (TaskDraft task : tasks) {
                YamlNode.Mapping node = task.includes().stream()
                        .filter(IncludeResolver::isEvaluatedOnce)
                        .findFirst()
                        .orElse(task.node());
                List<TaskDraft> own = new ArrayList<>();
                if (!handlers.isEmpty() && handlers.getLast().node().equals(node)) {
                    own.addAll(handlers.removeLast().tasks());
                }
                own.add(task);
                handlers.add(new HandlerDraft(node, own));
            }
            return handlers;
        }
    }
}
