package dev.rappel.engine.simulation;

/** What must hold in every simulation. */
enum Invariant {
    /** The engine throws nothing, and planning does not fail. */
    NO_INTERNAL_ERROR,
    /** A run changes only what its plan allows. */
    PLAN_IS_WHAT_RUNS,
    /** Except in a rollback, a task interrupts a member only if the plan counts that, as certain or possible. */
    INTERRUPTIONS_ARE_SHOWN,
    /** Unless a fault or a person intervenes, no run finds its own plan stale. */
    PLAN_FORESEES_REFUSAL,
    /** Batches start, and members are first interrupted, in the planned order unless leadership has moved. */
    PLANNED_ORDER_IS_KEPT,
    /** Every change is in the journal before it starts. */
    JOURNAL_COMES_FIRST,
    /** No act that declares it interrupts a member unless a majority keeps serving. */
    QUORUM_IS_KEPT,
    /** No task, rollback or undo starts a member unless the guard has reviewed that start since the last edit. */
    START_IS_REVIEWED,
    /** A safeguard precedes the first start of a playbook or an undo. Neither a resume nor a rollback takes another. */
    SAFEGUARD_COMES_FIRST_AND_ONCE,
    /** No command interrupts a member while another one that a command has taken down is not back. */
    COMMANDS_TAKE_TURNS,
    /** A task interrupts the leader only after it has transferred leadership. */
    LEADER_TRANSFERS_FIRST,
    /** A host finishes a play only once the member that it has started or restarted serves, even after a rescue. */
    DONE_IS_VERIFIED,
    /** No run succeeds if a member has crashed after its start or during a command, even if the run was then killed. */
    CRASH_FAILS_THE_RUN,
    /** No run succeeds unless each batch that has changed something has had its whole soak time. */
    BATCH_IS_SOAKED,
    /** No observation is shared across a user's command or a probe, on whichever host that has run. */
    ANSWERS_FOLLOW_PROBES,
    /** No run succeeds after it has started a member without an edit that a task had made before. */
    RESTART_LOADS_EDITS,
    /** A killed and resumed run has the exit code of the same run without the kill. */
    RESUME_HAS_SAME_EXIT_CODE,
    /** A killed and resumed run leaves the hosts as the same run without the kill does. */
    RESUME_HAS_SAME_STATE,
    /** A killed and resumed run runs the same commands and restarts, and they find the same state. */
    RESUME_HAS_SAME_WORK,
    /** A kill never repeats a command whose end is in the journal. */
    FINISHED_COMMAND_RUNS_ONCE,
    /** A command runs again only if the plan says so. */
    REPEAT_IS_ANNOUNCED,
    /** A command that was cut off runs again only under an accepted hazard, and no other command raises that hazard. */
    CUT_OFF_COMMAND_NEEDS_ACCEPTANCE,
    /** A new run after a kill executes each handler that the run without the kill does, unless the killed run has. */
    NEW_RUN_EXECUTES_OWED_HANDLERS,
    /** No rollback or cleanup removes the last copy of a manual edit, or a backup that a rollback needs. */
    NOTHING_IS_DESTROYED,
    /** Changes behind a point of no return stay, and the failure asks for manual action. */
    POINT_OF_NO_RETURN_HOLDS,
    /** A failed host is rolled back unless something prevents it. */
    FAILED_HOST_IS_ROLLED_BACK,
    /** A failed play leaves no edit on an unfinished host that the next restart would load. */
    NO_EDIT_AWAITS_RESTART,
    /** No rollback installs a binary that cannot read the data. */
    DATA_STAYS_READABLE,
    /** A host that is reported as rolled back is as it was before the play, and serves. */
    ROLLED_BACK_IS_VERIFIED,
    /** A host's crash makes no verdict false: a member that is done or rolled back runs the files that it would without it. */
    BOOTED_MEMBER_RUNS_ITS_FILES,
    /** No task works on a host whose member the playbook has stopped, and a boot has started again. */
    STOPPED_MEMBER_IS_DOWN,
    /** If a playbook succeeds without a host's crash, it does so after one, at the latest when it is resumed. */
    CRASHED_RUN_RESUMES,
    /** A rescued failure is not rolled back, nor is one under {@code --no-rollback}. */
    NO_NEEDLESS_ROLLBACK,
    /** A host that has entered a block runs its {@code always}, after the rollback if there is one, or in its {@code undo}. */
    ALWAYS_RUNS_LAST,
    /** After a stop request, a change begins only to bring a member back after a hang-up. */
    NOTHING_BEGINS_AFTER_STOP,

    /** A hang-up or SIGTERM leaves no member down that the playbook would have started. Nor does Ctrl-C, if a rollback can start it. */
    STOP_LEAVES_NO_MEMBER_DOWN,
    /** A stopped run that leaves such a member down says that its host needs attention, and says so of no host that serves. */
    MEMBER_LEFT_DOWN_NEEDS_ATTENTION,

    /** A stopped and resumed run succeeds with the same files if the run does so without the stop. */
    STOPPED_RUN_RESUMES,

    /** The status of each host, and the lists of services, reverted acts and remaining acts, agree with the hosts. */
    RESULT_IS_TRUE,

    /** In a play with hooks, no task or undo interrupts a member unless the first hook has finished, and the second has not begun. */
    HOOK_PRECEDES_INTERRUPTION,
    /** The second hook runs once the first has begun and the member serves, and only then. Otherwise the result names the host. */
    SECOND_HOOK_FOLLOWS,
    /** An undo begins no host's hooks while another host that serves is between its own, unless its own member is down. */
    UNDO_FINISHES_DUE_HOOKS_FIRST,
    /** An undo runs no hook that its plan lacks, and does not succeed if a hook has failed. */
    UNDO_RUNS_PLANNED_HOOKS,
    /** The second hook has the results of the first, whichever run has got them. */
    SECOND_HOOK_SEES_RESULTS,
    /** With {@code --confirm}, a question lies between the restarts of two members. */
    EACH_MEMBER_IS_CONFIRMED,
    /** No more members are interrupted before the pause than {@code --stop-after} says, even across a kill. */
    PAUSE_COMES_IN_TIME,
    /** At a pause, all members serve, and none has an edit that waits for its restart. */
    PAUSE_LEAVES_NOTHING_HALF_DONE,
    /** A paused and resumed run keeps only its soak, and ends as the run without a pace does. */
    PAUSED_RUN_RESUMES,

    /** An {@code undo} does not start on a host with a modified file or a missing backup. */
    UNDO_IS_BLOCKED_IN_TIME,
    /** After a successful {@code undo}, the hosts are as they were before the playbook, and serve. */
    UNDO_IS_VERIFIED;

    /** A breach of an invariant, and the trace that shows it. */
    record Violation(Invariant invariant, String details, Trace trace) {}

    /** Receives the breaches that a check finds. */
    interface Reporter {
        void report(Invariant invariant, String details);
    }
}
