package dev.rappel.engine.playbook.model;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.inventory.VariableLayers;
import java.util.List;

/**
 * An {@code include_tasks} with a condition. The condition is evaluated once, before the first included task, so an
 * included task that changes its outcome does not cause the remaining tasks to be skipped.
 *
 * @param id an identifier that is unique within the play and distinct from every variable name
 * @param when one or more conditions that must all be true
 * @param vars the variables of this include and the enclosing ones, in increasing order of precedence
 */
public record ConditionalInclude(String id, List<Expression> when, List<VariableLayers.Layer> vars) {
    public ConditionalInclude {
        when = List.copyOf(when);
        vars = List.copyOf(vars);
    }
}
