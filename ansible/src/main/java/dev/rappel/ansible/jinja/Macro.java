package dev.rappel.ansible.jinja;

import dev.rappel.ansible.jinja.runtime.Arguments;
import dev.rappel.ansible.jinja.runtime.Output;
import dev.rappel.ansible.jinja.runtime.Py;
import dev.rappel.ansible.jinja.runtime.Scope;
import dev.rappel.ansible.jinja.runtime.Statement;
import java.util.List;
import java.util.Map;

/** A macro with the scope in which it was defined. */
record Macro(List<String> parameters, Map<String, Expr> defaults, Statement body, Scope closure)
        implements Py.Callable {
    @Override
    public Object call(Arguments arguments) {
        return closure.evaluation().call(() -> {
            Scope scope = closure.child();
            for (String parameter : parameters) {
                scope.locals()
                        .put(parameter, arguments.optional(parameter).orElseGet(() -> fallback(parameter, scope)));
            }
            return Output.capture(body, scope);
        });
    }

    private Object fallback(String parameter, Scope scope) {
        Expr fallback = defaults.get(parameter);
        return fallback == null ? new Py.Undefined(parameter) : fallback.select(scope);
    }
}
