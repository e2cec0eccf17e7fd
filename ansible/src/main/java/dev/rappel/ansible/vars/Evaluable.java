package dev.rappel.ansible.vars;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.value.Value;
import java.util.function.BiFunction;

/** A part of a playbook whose value depends on a host's variables. */
@FunctionalInterface
public interface Evaluable {

    Binding evaluate(HostScope scope);

    static Evaluable of(Value value) {
        return _ -> new Binding.Known(value);
    }

    static Evaluable failing(Diagnostic error) {
        return _ -> new Binding.Failed(error);
    }

    /** Passes this value, fully evaluated, to a further step. If there is no value, the step is skipped. */
    default Evaluable then(BiFunction<Value, HostScope, Binding> step) {
        return scope -> {
            Binding result = evaluate(scope).force();
            return result instanceof Binding.Known(Value value) ? step.apply(value, scope) : result;
        };
    }

    /** Replaces {@code omit} with a default. */
    default Evaluable orIfOmitted(Value fallback) {
        return scope -> {
            Binding result = evaluate(scope);
            return result instanceof Binding.Omitted ? new Binding.Known(fallback) : result;
        };
    }

    /** Like {@link #then}, for a step that sees the plain value of a secret. Its result is secret again. */
    default Evaluable thenRevealed(BiFunction<Value, HostScope, Binding> step) {
        return then((value, scope) -> {
            if (!(value instanceof Value.Secret secret)) {
                return step.apply(value, scope);
            }
            Binding result = step.apply(secret.reveal(), scope);
            return result instanceof Binding.Known(Value plain) ? new Binding.Known(new Value.Secret(plain)) : result;
        });
    }
}
