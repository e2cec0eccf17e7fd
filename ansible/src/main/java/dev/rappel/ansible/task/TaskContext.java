package dev.rappel.ansible.task;

import dev.rappel.ansible.vars.VariableStack;
import dev.rappel.engine.playbook.model.BlockSection;
import dev.rappel.engine.playbook.model.ConditionalInclude;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.YamlNode;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a task inherits from its place in the playbook.
 *
 * @param includes the conditions of the enclosing dynamic includes
 * @param sections the enclosing blocks that have {@code rescue} or {@code always}, outermost first
 */
public record TaskContext(
        VariableStack variables, Keywords keywords, List<ConditionalInclude> includes, List<BlockSection> sections) {

    public TaskContext {
        includes = List.copyOf(includes);
        sections = List.copyOf(sections);
    }

    /** Creates a context outside any block. */
    public TaskContext(VariableStack variables, Keywords keywords, List<ConditionalInclude> includes) {
        this(variables, keywords, includes, List.of());
    }

    public TaskContext with(VariableStack other) {
        return new TaskContext(other, keywords, includes, sections);
    }

    /** Adds keywords without their {@code vars}, for which the caller chooses the precedence. */
    public TaskContext withKeywords(YamlNode.Mapping inner) {
        return new TaskContext(variables, keywords.with(inner), includes, sections);
    }

    /** Overrides one keyword. */
    public TaskContext withKeyword(String keyword, String value, SourceSpan span) {
        return withKeywords(new YamlNode.Mapping(
                List.of(new YamlNode.Entry(Nodes.string(keyword, span), Nodes.string(value, span))), span));
    }

    public TaskContext within(List<ConditionalInclude> inner) {
        return new TaskContext(
                variables,
                keywords,
                Stream.concat(includes.stream(), inner.stream()).toList(),
                sections);
    }

    public TaskContext within(BlockSection inner) {
        return new TaskContext(
                variables,
                keywords,
                includes,
                Stream.concat(sections.stream(), Stream.of(inner)).toList());
    }

    public boolean isRescue() {
        return sections.stream().anyMatch(section -> section.part() == BlockSection.Part.RESCUE);
    }
}
