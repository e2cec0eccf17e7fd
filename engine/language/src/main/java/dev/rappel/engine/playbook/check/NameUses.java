package dev.rappel.engine.playbook.check;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.playbook.model.BuiltInNames;
import dev.rappel.engine.playbook.model.TemplatedValue;
import dev.rappel.engine.playbook.model.TemplatedValueEvaluator;
import dev.rappel.engine.text.SourceSpan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Collects a play's variable references with their locations, and the templates that can be checked
 * at load time.
 */
public final class NameUses {
    private final List<Use> uses = new ArrayList<>();
    private final List<Settled> settled = new ArrayList<>();

    /**
     * One reference to a variable.
     *
     * @param task the task's index in the play
     * @param guards conditions that must be true for the reference to be evaluated
     * @param local the task's own variables
     * @param needed whether the variable must be defined
     */
    record Use(
            String name,
            SourceSpan place,
            int task,
            List<Expression> guards,
            List<VariableLayers.Layer> local,
            boolean needed) {}

    /** A template that is type-checked at load time on each host for which its value is already known. */
    record Settled(TemplatedValue input, int task, List<Expression> guards, List<VariableLayers.Layer> local) {}

    /** The context of a reference within a play. */
    public record From(int task, List<Expression> guards, List<VariableLayers.Layer> local) {
        public static final From PLAY = new From(0, List.of(), List.of());
    }

    void use(Collection<String> names, SourceSpan place, From from) {
        use(names, place, from, true);
    }

    private void use(Collection<String> names, SourceSpan place, From from, boolean needed) {
        for (String name : names) {
            if (!isLocal(name, from)) {
                uses.add(new Use(name, place, from.task(), from.guards(), from.local(), needed));
            }
        }
    }

    public void use(Expression expression, From from) {
        use(expression.names(), expression.span(), from);
    }

    /**
     * Records the references in a condition that is evaluated only if the preceding conditions are true.
     *
     * @param guards the preceding conditions, to which the given condition is appended
     */
    public void addCondition(
            Expression condition, int task, List<Expression> guards, List<VariableLayers.Layer> local) {
        use(condition, new From(task, List.copyOf(guards), local));
        guards.add(condition);
    }

    /** Records the references of each template in a value. */
    public void use(TemplatedValue input, From from) {
        boolean needed = !(input instanceof TemplatedValue.Fallback);
        TemplatedValueEvaluator.each(
                input, leaf -> use(TemplatedValueEvaluator.names(leaf), leaf.span(), from, needed));
        TemplatedValueEvaluator.each(input, leaf -> {
            if (leaf instanceof TemplatedValue.Filled) {
                settled.add(new Settled(leaf, from.task(), from.guards(), from.local()));
            }
        });
    }

    private static boolean isLocal(String name, From from) {
        return name.equals(BuiltInNames.ITEM)
                || from.local().stream().anyMatch(l -> l.variables().containsKey(name));
    }

    List<Use> uses() {
        return List.copyOf(uses);
    }

    List<Settled> settled() {
        return List.copyOf(settled);
    }
}
