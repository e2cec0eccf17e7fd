package dev.rappel.engine.playbook.model;

import java.util.List;
import java.util.Locale;

/**
 * The part of a block with {@code rescue} or {@code always} that a task belongs to. A play's flat task list has the
 * tasks of each block's body, then those of its {@code rescue}, then those of its {@code always}.
 *
 * @param block an identifier that is unique within the play, also among several expansions of one block
 */
public record BlockSection(String block, Part part) {

    /** The variable that describes the failed task to a {@code rescue}. */
    public static final String FAILED_TASK = "ansible_failed_task";

    /** The variable that holds the failed task's result in a {@code rescue}. */
    public static final String FAILED_RESULT = "ansible_failed_result";

    /** The variables that a rescued failure sets. They keep their values after the block. */
    public static final List<String> FAILURE_VARIABLES = List.of(FAILED_TASK, FAILED_RESULT);

    /** Returns the section that encloses the tasks of a hook. */
    public static BlockSection of(Hook hook) {
        return new BlockSection(hook.keyword(), Part.BODY);
    }

    /** The parts of a block, in the order in which they run. */
    public enum Part {
        BODY,
        RESCUE,
        ALWAYS;

        /** Returns the keyword that lists the part's tasks. */
        public String keyword() {
            return this == BODY ? "block" : name().toLowerCase(Locale.ROOT);
        }
    }
}
