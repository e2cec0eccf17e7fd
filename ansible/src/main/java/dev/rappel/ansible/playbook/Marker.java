package dev.rappel.ansible.playbook;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.HostScope;
import dev.rappel.ansible.vars.JinjaExpression;
import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.playbook.model.BuiltInNames;
import dev.rappel.engine.playbook.model.ConditionalInclude;
import dev.rappel.engine.playbook.model.TaskScope;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A condition on a value that an earlier task has stored, such as the files that an include has chosen.
 *
 * @param key the value's run-time name
 * @param test receives the value, or empty if the task was skipped
 * @param text describes the condition for a task that it skips
 * @param causes the conditions of the task that stores the value
 */
record Marker(String key, Predicate<Optional<Value>> test, String text, SourceSpan span, List<JinjaExpression> causes)
        implements Expression {

    /** Returns the condition that the task has run. */
    static Marker reached(String key, String text, SourceSpan span, List<JinjaExpression> causes) {
        return new Marker(key, Optional::isPresent, text, span, causes);
    }

    static Marker notReached(String key, String text, SourceSpan span) {
        return new Marker(key, Optional::isEmpty, text, span, List.of());
    }

    /** @param id distinguishes this condition from others on the same value */
    ConditionalInclude toInclude(String id) {
        return new ConditionalInclude(key + " " + id, List.of(this), TaskScope.LEARNED);
    }

    /** Returns the same condition for use in a variable lookup. */
    private Evaluable toEvaluable() {
        return scope -> switch (scope.learned(key).orElse(null)) {
            case null -> new Binding.Known(holds(Optional.empty()));
            case Binding.Known(Value value) -> new Binding.Known(holds(Optional.of(value)));
            default -> new Binding.Unknown(key);
        };
    }

    /**
     * Like {@link #toEvaluable}, but also true if the condition holds on another host of the same batch.
     *
     * @param rolls whether the play has batches, which only its run knows
     */
    Evaluable onAnyHostOfBatch(List<String> playHosts, boolean rolls) {
        return toEvaluable()
                .then((own, scope) -> own.equals(new Value.Bool(true))
                        ? new Binding.Known(own)
                        : onOtherHosts(playHosts, rolls, scope));
    }

    private Binding onOtherHosts(List<String> playHosts, boolean rolls, HostScope scope) {
        Optional<List<String>> batch =
                rolls && scope.learned(BuiltInNames.BATCH).orElse(null) instanceof Binding.Known(Value names)
                        ? Optional.of(StaticValues.flatten(names).toList())
                        : Optional.empty();
        Binding result = new Binding.Known(new Value.Bool(false));
        for (String host : batch.orElse(playHosts)) {
            if (!(evaluate(scope.learnedValues().ofHost(host)) instanceof EvaluationResult.Known(Value holds))) {
                result = new Binding.Unknown(key);
            } else if (holds.equals(new Value.Bool(true))) {
                return rolls && batch.isEmpty() ? new Binding.Unknown(key) : new Binding.Known(holds);
            }
        }
        return result;
    }

    @Override
    public EvaluationResult evaluate(NameBindings bindings) {
        return switch (bindings.find(key)) {
            case NameBindings.Known(Value value) -> new EvaluationResult.Known(holds(Optional.of(value)));
            case NameBindings.Absent _ -> new EvaluationResult.Known(holds(Optional.empty()));
            case NameBindings.Unknown _ -> new EvaluationResult.Unknown(names());
        };
    }

    private Value holds(Optional<Value> stored) {
        return new Value.Bool(test.test(stored));
    }

    @Override
    public SequencedSet<String> names() {
        return new TreeSet<>(Set.of(key));
    }

    @Override
    public SequencedMap<String, Value> read(NameBindings bindings) {
        return new LinkedHashMap<>();
    }

    @Override
    public Set<String> selectable() {
        return causes.stream().flatMap(cause -> cause.selectable().stream()).collect(Collectors.toSet());
    }

    @Override
    public boolean selects(String name, String... path) {
        return causes.stream().anyMatch(cause -> cause.selects(name, path));
    }
}
