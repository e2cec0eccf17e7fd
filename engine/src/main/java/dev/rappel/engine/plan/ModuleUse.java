package dev.rappel.engine.plan;

import java.util.Collections;
import java.util.List;

/**
 * Identifies a task among the tasks of its play that use the same module. Unlike a name or an index, this survives
 * renaming the task and adding tasks with other modules.
 *
 * @param index the zero-based index among those tasks
 * @param count the number of those tasks
 */
public record ModuleUse(String module, int index, int count) {
    /** @param modules the module of each task of the play */
    public static ModuleUse of(List<String> modules, int task) {
        String module = modules.get(task);
        return new ModuleUse(
                module,
                Collections.frequency(modules.subList(0, task), module),
                Collections.frequency(modules, module));
    }
}
