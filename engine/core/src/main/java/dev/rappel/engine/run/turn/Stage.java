package dev.rappel.engine.run.turn;

/** The stages of a turn, in their order. */
enum Stage {
    /** The run ends here if {@code --stop-after} has been reached. */
    PAUSE,
    /** The question of {@code --confirm}. */
    CONFIRM,
    /** The question of the play's own {@code confirm}. */
    CONFIRM_BATCH,
    /** Only in an {@code undo}. A play runs that hook within its work, before the first change. */
    BEFORE_HOOK,
    WORK,
    AFTER_HOOK,
    SOAK,
    CRASH_CHECK
}
