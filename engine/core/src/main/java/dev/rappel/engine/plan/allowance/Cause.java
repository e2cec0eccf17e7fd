package dev.rappel.engine.plan.allowance;

/** What must have happened on a machine before a {@link Permit} counts. */
public enum Cause {
    /** Nothing. Only these permits count when a saved plan is compared with a new one. */
    NONE,
    /** The run has started. */
    RUN,
    /** This play has changed the act's subject. */
    OWN_CHANGE,
    /** Another inventory name of the machine has changed the act's subject, in this task or a later one of the play. */
    ALIAS_CHANGE,
    /** This play has made a change that the plan showed as known later. */
    KNOWN_LATER,
    /** The run has done something with undeclared effects: a command, a package change, a start, a stop or a reboot. */
    SIDE_EFFECT,
    /** The run has done something that may write any file: a command or a package change. A failed task counts too. */
    COMMAND,
    /** As {@link #COMMAND}, in this play. */
    COMMAND_IN_PLAY,
    /** A handover of this run has rewritten the act's subject, so that no plan could show its content. */
    HANDOVER
}
