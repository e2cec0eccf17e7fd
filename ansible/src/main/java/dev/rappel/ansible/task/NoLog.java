package dev.rappel.ansible.task;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.HostScope;
import dev.rappel.engine.value.UntypedDecoder;
import dev.rappel.engine.value.Value;
import java.util.Optional;

/** The {@code no_log} of a task. */
public record NoLog(Evaluable condition) {
    /** Shorter values are not masked in other output, which they would garble. */
    private static final int MIN_MASKED_LENGTH = 8;

    public static Optional<NoLog> of(Keywords keywords) {
        return Conditions.flag(keywords, "no_log", false).map(flag -> new NoLog(flag.evaluable()));
    }

    /** A condition that cannot be evaluated counts as true. */
    boolean applies(HostScope scope) {
        return !(condition.evaluate(scope) instanceof Binding.Known(Value.Bool hidden) && !hidden.truth());
    }

    /** Returns the loop with its items masked in all output. */
    public Loop masking(Loop loop) {
        return loop.withItems(masking(loop.items()));
    }

    /** Returns the same value. If {@code no_log} applies, its strings and its {@code -e} values are masked in all output. */
    Evaluable masking(Evaluable value) {
        Evaluable masked = value.then((known, scope) -> {
            mask(known, scope);
            return new Binding.Known(known);
        });
        return scope -> applies(scope)
                ? masked.evaluate(scope.forNoLog())
                : value.evaluate(scope).force();
    }

    /** Like {@link #masking(Evaluable)}, and also makes the value's strings secrets. */
    Evaluable concealing(Evaluable argument) {
        return masking(argument)
                .then((value, scope) -> new Binding.Known(
                        applies(scope)
                                ? UntypedDecoder.map(
                                        value, leaf -> leaf instanceof Value.Text ? new Value.Secret(leaf) : leaf)
                                : value));
    }

    private static void mask(Value value, HostScope scope) {
        switch (value) {
            case Value.Text(String text)
            when text.length() >= MIN_MASKED_LENGTH && !text.contains("\n") -> scope.hide(text);
            case Value.ListValue(var items) -> items.forEach(item -> mask(item, scope));
            case Value.MapValue(var fields) -> fields.values().forEach(field -> mask(field, scope));
            default -> {}
        }
    }
}
