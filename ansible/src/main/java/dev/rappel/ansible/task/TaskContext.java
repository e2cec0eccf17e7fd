package dev.rappel.ansible.task;

import dev.rappel.ansible.vars.VariableStack;
import dev.rappel.engine.playbook.model.ConditionalInclude;
import dev.rappel.engine.value.YamlNode;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a task inherits from its place in the playbook.
 *
 * @param includes the conditions of the enclosing dynamic includes
 */
public record TaskContext(VariableStack variables, Keywords keywords, List<ConditionalInclude> includes) {

    public TaskContext {
        includes = List.copyOf(includes);
    }

    public TaskContext with(VariableStack other) {
        return new TaskContext(other, keywords, includes);
    }

    /** Adds keywords without their {@code vars}, for which the caller chooses the precedence. */
    public TaskContext withKeywords(YamlNode.Mapping inner) {
        return new TaskContext(variables, keywords.with(inner), includes);
    }

    public TaskContext within(List<ConditionalInclude> inner) {
        return new TaskContext(
                variables,
                keywords,
                Stream.concat(includes.stream(), inner.stream()).toList());
    }
}
