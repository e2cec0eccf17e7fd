package dev.rappel.ansible.jinja;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The local variables of a template, a loop iteration or a macro call. */
final class Scope {
    private final Evaluation evaluation;
    private final Map<String, Object> locals = new HashMap<>();
    private final Function<String, Object> outer;
    private final @Nullable Scope top;

    private Scope(Evaluation evaluation, Function<String, Object> outer, @Nullable Scope top) {
        this.evaluation = evaluation;
        this.outer = outer;
        this.top = top;
    }

    /** Returns the top scope of a template that sees the context's variables. */
    static Scope of(Evaluation evaluation) {
        return new Scope(
                evaluation,
                name -> {
                    Object value = evaluation.variable(name);
                    return value instanceof Py.Undefined ? Functions.find(name).orElse(value) : value;
                },
                null);
    }

    /** Returns the top scope of an included or imported template, which sees either this scope or only functions. */
    Scope forTemplate(boolean withContext) {
        return new Scope(
                evaluation,
                withContext ? this::find : name -> Functions.find(name).orElse(new Py.Undefined(name)),
                null);
    }

    Scope child() {
        return new Scope(evaluation, this::find, top());
    }

    Scope top() {
        return top == null ? this : top;
    }

    Evaluation evaluation() {
        return evaluation;
    }

    Map<String, Object> locals() {
        return locals;
    }

    Object find(String name) {
        Object local = locals.get(name);
        return local == null ? outer.apply(name) : local;
    }
}
