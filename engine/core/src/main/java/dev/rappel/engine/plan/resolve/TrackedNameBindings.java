package dev.rappel.engine.plan.resolve;

import dev.rappel.engine.value.NameBindings;

/** Wraps the values set by earlier tasks and records whether any of them was read. */
final class TrackedNameBindings implements NameBindings {
    private final NameBindings delegate;
    private boolean used;

    TrackedNameBindings(NameBindings delegate) {
        this.delegate = delegate;
    }

    @Override
    public Bound find(String name) {
        Bound found = delegate.find(name);
        used |= !(found instanceof Absent);
        return found;
    }

    /** Whether any value was read, so that the evaluation depends on earlier tasks. */
    boolean used() {
        return used;
    }
}
