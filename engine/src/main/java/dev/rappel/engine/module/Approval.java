package dev.rappel.engine.module;

/** Declares that the approval of an act covers more than exactly that act on exactly that host. */
public enum Approval implements Effect {
    /**
     * The act is needed wherever a role is at that moment, as a leadership transfer is. It is
     * approved on every host that the play changes.
     */
    FOLLOWS_ROLE,
    /**
     * The act's content depends on what the run does to other hosts first. It is approved by its
     * kind and subject.
     */
    CONTENT_KNOWN_LATER
}
