package dev.rappel.engine.playbook.model;

import dev.rappel.engine.expr.Expression;
import java.util.List;
import java.util.Optional;

/**
 * An {@code include_tasks} with a condition, or a handler. The condition is evaluated once, before the first included task, so an
 * included task that changes its outcome does not cause the remaining tasks to be skipped.
 *
 * @param id an identifier that is unique within the play and distinct from every variable name
 * @param when one or more conditions that must all be true
 * @param scope the variables that the conditions see
 */
public record ConditionalInclude(String id, List<Expression> when, TaskScope scope) {
    public ConditionalInclude {
        when = List.copyOf(when);
    }

    /** Returns the notification that this include waits for, if it encloses a handler. */
    public Optional<Notification> notification() {
        return when.getFirst() instanceof Notification notification ? Optional.of(notification) : Optional.empty();
    }
}
