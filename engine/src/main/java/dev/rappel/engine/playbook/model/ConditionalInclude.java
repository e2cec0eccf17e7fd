package dev.rappel.engine.playbook.model;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.inventory.VariableLayers;
import java.util.List;

/**
 * An {@code include_tasks} with a condition. The condition is evaluated once, before the first
 * included task, so changes made by those tasks cannot cut the file short.
 *
 * @param id unique within the play, and distinct from every variable name
 * @param when conditions that must all be true; at least one
 * @param vars variables of this and enclosing includes, highest precedence last
 */
public record ConditionalInclude(String id, List<Expression> when, List<VariableLayers.Layer> vars) {
    public ConditionalInclude {
        when = List.copyOf(when);
        vars = List.copyOf(vars);
    }
}
