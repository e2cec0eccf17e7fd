package dev.rappel.engine.playbook.model;

import dev.rappel.engine.value.YamlNode;
import java.util.List;

/** The keys of a task that do not name a module. */
public final class TaskKeywords {
    public static final List<String> ALL = List.of(
            "name",
            "when",
            "register",
            "until",
            "retries",
            "delay",
            "loop",
            "run_once",
            "delegate_to",
            "diff",
            "become",
            "become_user",
            "vars",
            "tags",
            "notify",
            "listen",
            "meta",
            "block",
            "rescue",
            "always",
            "include_tasks",
            "import_tasks");

    private TaskKeywords() {}

    /**
     * Whether the task loops. Unsupported {@code with_*} keywords count, to avoid follow-up errors
     * about {@code item}.
     */
    public static boolean loops(YamlNode.Mapping task) {
        return task.entries().stream()
                .map(e -> e.key().text())
                .anyMatch(w -> w.equals("loop") || w.startsWith("with_"));
    }
}
