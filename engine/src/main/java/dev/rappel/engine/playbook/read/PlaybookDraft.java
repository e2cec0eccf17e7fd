package dev.rappel.engine.playbook.read;

import dev.rappel.engine.value.YamlNode;
import java.nio.file.Path;
import java.util.List;

/** Unvalidated plays and tasks, with includes expanded. */
final class PlaybookDraft {
    private PlaybookDraft() {}

    /**
     * An unvalidated play.
     *
     * @param directory the directory of its file, against which relative paths are resolved
     * @param imports the enclosing {@code import_playbook} elements, outermost first
     * @param guard the tasks under {@code strategy.guard}
     */
    record PlayDraft(
            YamlNode.Mapping node,
            Path directory,
            List<YamlNode.Mapping> imports,
            List<TaskDraft> tasks,
            List<TaskDraft> guard) {
        PlayDraft {
            imports = List.copyOf(imports);
            tasks = List.copyOf(tasks);
            guard = List.copyOf(guard);
        }
    }

    /**
     * An unvalidated task.
     *
     * @param includes the enclosing {@code include_tasks} elements, outermost first
     */
    record TaskDraft(YamlNode.Mapping node, Path directory, List<YamlNode.Mapping> includes) {
        TaskDraft {
            includes = List.copyOf(includes);
        }
    }
}
