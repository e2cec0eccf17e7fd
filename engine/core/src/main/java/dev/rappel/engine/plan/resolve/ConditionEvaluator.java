package dev.rappel.engine.plan.resolve;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.UntypedDecoder;
import dev.rappel.engine.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** Evaluates a list of conditions that must all be true. */
public final class ConditionEvaluator {
    private ConditionEvaluator() {}

    /**
     * Returns the outcome of the first condition that is false, unknown or invalid; empty if all
     * are true.
     */
    static Optional<CallResolution> firstUnmet(List<Expression> when, NameBindings names) {
        for (Expression condition : when) {
            switch (condition.evaluate(names)) {
                case EvaluationResult.Known(Value value) -> {
                    if (value instanceof Value.Bool(boolean truth, String _) && !truth) {
                        return Optional.of(new CallResolution.Skipped(condition.text()));
                    }
                }
                case EvaluationResult.Unknown(var unknown) -> {
                    return Optional.of(CallResolution.awaiting(unknown, names));
                }
                case EvaluationResult.Failed(var diagnostic) -> {
                    return Optional.of(new CallResolution.Invalid(diagnostic));
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the values that a condition reads, keyed by the paths written in it, with secrets
     * masked for display.
     */
    public static Value.MapValue referencedValues(Expression condition, NameBindings names, KnownSecrets secrets) {
        SequencedMap<String, Value> seen = new LinkedHashMap<>();
        condition
                .read(names)
                .forEach((name, value) ->
                        seen.put(name, SecretTexts.isIn(value) ? new Value.Secret(value) : masked(value, secrets)));
        return new Value.MapValue(seen);
    }

    /**
     * Masks a value before it is truncated, since a truncated secret would no longer be recognized.
     */
    private static Value masked(Value value, KnownSecrets secrets) {
        return UntypedDecoder.map(
                value, v -> v instanceof Value.Text(String text) ? new Value.Text(secrets.mask(text)) : v);
    }
}
