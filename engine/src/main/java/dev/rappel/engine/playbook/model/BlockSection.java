package dev.rappel.engine.playbook.model;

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

    /** The parts of a block, in the order in which they run. */
    public enum Part {
        BODY,
        RESCUE,
        ALWAYS
    }
}
