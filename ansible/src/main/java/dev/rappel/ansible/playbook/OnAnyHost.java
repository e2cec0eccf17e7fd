package dev.rappel.ansible.playbook;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.Iterator;
import java.util.List;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.stream.Stream;

/** Whether a condition on stored values holds on any of a play's hosts, or with {@code expected} false, on none. */
record OnAnyHost(Expression condition, List<String> hosts, boolean expected) implements Expression {

    @Override
    public EvaluationResult evaluate(NameBindings bindings) {
        EvaluationResult result = new EvaluationResult.Known(new Value.Bool(!expected));
        // The current host comes first, because it nearly always settles the question.
        Iterator<NameBindings> all = Stream.concat(
                        Stream.of(bindings), hosts.stream().map(bindings::ofHost))
                .iterator();
        while (all.hasNext()) {
            EvaluationResult one = condition.evaluate(all.next());
            if (!(one instanceof EvaluationResult.Known(Value.Bool holds))) {
                result = one;
            } else if (holds.truth()) {
                return new EvaluationResult.Known(new Value.Bool(expected));
            }
        }
        return result;
    }

    @Override
    public String text() {
        return expected ? condition.text() : "no later handler has its name";
    }

    @Override
    public SourceSpan span() {
        return condition.span();
    }

    @Override
    public SequencedSet<String> names() {
        return condition.names();
    }

    @Override
    public SequencedMap<String, Value> read(NameBindings bindings) {
        return condition.read(bindings);
    }

    @Override
    public boolean selects(String name, String... path) {
        return false;
    }
}
