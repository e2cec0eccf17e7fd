package dev.rappel.engine.value;

import java.util.Optional;

/** Variables together with the lookups of a running task. */
record BindingsWithLookups(NameBindings variables, Optional<DeferredLookups> lookups) implements NameBindings {
    @Override
    public Bound find(String name) {
        return variables.find(name);
    }
}
