package dev.rappel.engine.module;

/** Extends the approval of a planned act to variants of the act or to other hosts. */
public enum Approval implements Effect {
    /**
     * The act applies to whichever host holds a role at the time, as a leadership transfer does. It
     * is approved on every host that the play changes.
     */
    FOLLOWS_ROLE,
    /**
     * The act's content depends on what the run does to other hosts first. It is approved by its
     * kind and subject.
     */
    CONTENT_KNOWN_LATER,
    /**
     * The act changes no data, and only makes the next act of its change easier on the service's clients. Whether it is
     * needed depends on measurements, so a plan approves it whether it shows it or not. A run omits it if the plan was
     * saved by a version without precautions.
     */
    PRECAUTION
}
