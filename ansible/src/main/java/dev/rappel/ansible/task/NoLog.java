package dev.rappel.ansible.task;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.HostScope;
import dev.rappel.engine.text.SecretNames;
import dev.rappel.engine.value.UntypedDecoder;
import dev.rappel.engine.value.Value;
import java.util.Optional;
import java.util.regex.Pattern;

/** The {@code no_log} of a task. */
public record NoLog(Evaluable condition) {
    /** Shorter values are not masked in other output, which they would garble. */
    private static final int MIN_MASKED_LENGTH = 8;

    private static final Pattern WORD = Pattern.compile("[a-z]{1,12}|(/[a-z._-]+)+");

    public static Optional<NoLog> of(Keywords keywords) {
        return Conditions.flag(keywords, "no_log", false).map(flag -> new NoLog(flag.evaluable()));
    }

    /** A condition that cannot be evaluated counts as true. */
    boolean applies(HostScope scope) {
        return !(condition.evaluate(scope) instanceof Binding.Known(Value.Bool hidden) && !hidden.truth());
    }

    /** Returns the loop with its items masked in all output. */
    public Loop masking(Loop loop) {
        return loop.withItems(masking("", loop.items()));
    }

    /** Returns the same value. If {@code no_log} applies, its strings and its {@code -e} values are masked in all output. */
    private Evaluable masking(String name, Evaluable value) {
        Evaluable masked = value.then((known, scope) -> {
            mask(name, known, scope);
            return new Binding.Known(known);
        });
        return scope -> applies(scope)
                ? masked.evaluate(scope.forNoLog())
                : value.evaluate(scope).force();
    }

    /** Like {@link #masking(String, Evaluable)}, and also makes the value's strings secrets. */
    Evaluable concealing(String name, Evaluable argument) {
        return masking(name, argument)
                .then((value, scope) -> new Binding.Known(
                        applies(scope)
                                ? UntypedDecoder.map(
                                        value, leaf -> leaf instanceof Value.Text ? new Value.Secret(leaf) : leaf)
                                : value));
    }

    /** An ordinary word, such as a user's name, stays visible elsewhere unless it is given under the name of a secret. */
    private static void mask(String name, Value value, HostScope scope) {
        switch (value) {
            case Value.Text(String text)
            when text.length() >= MIN_MASKED_LENGTH
                    && !text.contains("\n")
                    && (SecretNames.matches(name) || !WORD.matcher(text).matches()) -> scope.hide(text);
            case Value.ListValue(var items) -> items.forEach(item -> mask(name, item, scope));
            case Value.MapValue(var fields) ->
                fields.forEach((key, field) -> mask(SecretNames.ofEntry(name, key), field, scope));
            default -> {}
        }
    }
}
