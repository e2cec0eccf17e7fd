package dev.rappel.ansible.jinja;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The local variables of a template, a loop iteration or a macro call. */
record Scope(Evaluation evaluation, Map<String, Object> locals, Optional<Scope> parent) {
    Scope(Evaluation evaluation) {
        this(evaluation, new HashMap<>(), Optional.empty());
    }

    Scope child() {
        return new Scope(evaluation, new HashMap<>(), Optional.of(this));
    }

    Object find(String name) {
        Object local = locals.get(name);
        if (local != null) {
            return local;
        }
        return parent.isPresent() ? parent.get().find(name) : evaluation.find(name);
    }
}
