package dev.rappel.ansible.jinja.runtime;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The local variables of a template, a loop iteration or a macro call. */
public final class Scope {
    private final Evaluation evaluation;
    private final Function<String, Optional<Object>> globals;
    private final Map<String, Object> locals = new HashMap<>();
    private final Function<String, Object> outer;
    private final @Nullable Scope top;

    private Scope(
            Evaluation evaluation,
            Function<String, Optional<Object>> globals,
            Function<String, Object> outer,
            @Nullable Scope top) {
        this.evaluation = evaluation;
        this.globals = globals;
        this.outer = outer;
        this.top = top;
    }

    /** Returns the top scope of a template that sees the context's variables, and then the global functions. */
    public static Scope of(Evaluation evaluation, Function<String, Optional<Object>> globals) {
        return new Scope(
                evaluation,
                globals,
                name -> {
                    Object value = evaluation.variable(name);
                    return value instanceof Py.Undefined ? globals.apply(name).orElse(value) : value;
                },
                null);
    }

    /** Returns the top scope of an included or imported template, which sees either this scope or only functions. */
    public Scope forTemplate(boolean withContext) {
        return new Scope(
                evaluation,
                globals,
                withContext ? this::find : name -> globals.apply(name).orElse(new Py.Undefined(name)),
                null);
    }

    public Scope child() {
        return new Scope(evaluation, globals, this::find, top());
    }

    public Scope top() {
        return top == null ? this : top;
    }

    public Evaluation evaluation() {
        return evaluation;
    }

    public Map<String, Object> locals() {
        return locals;
    }

    public Object find(String name) {
        Object local = locals.get(name);
        if (local != null && evaluation.context().rules().passesByReference()) {
            local = evaluation.share(local);
            locals.put(name, local);
        }
        return local == null ? outer.apply(name) : local;
    }
}
