package dev.rappel.engine.playbook.model;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.template.Template;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** A task input: either a constant or a value to evaluate for each host. */
public sealed interface TemplatedValue {
    /** The source location. */
    SourceSpan span();

    /** A constant, already decoded to the expected type. */
    record Known(Value value, SourceSpan span) implements TemplatedValue {}

    /**
     * A string template.
     *
     * @param wanted the type to decode the rendered value to
     */
    record Filled(Template template, ValueType wanted, SourceSpan span) implements TemplatedValue {}

    /**
     * An expression. It is a condition if {@code wanted} is {@code BOOL}. As a declared argument, it is omitted if it
     * evaluates to null.
     */
    record Computed(Expression expression, ValueType wanted, SourceSpan span) implements TemplatedValue {}

    /**
     * The value of the variable that supplies an argument when the task omits it. On hosts where the variable is
     * undefined, the argument's default applies.
     */
    record Fallback(String variable, TemplatedValue value) implements TemplatedValue {
        @Override
        public SourceSpan span() {
            return value.span();
        }
    }

    /** A list with at least one templated element. */
    record Items(List<TemplatedValue> items, SourceSpan span) implements TemplatedValue {
        public Items {
            items = List.copyOf(items);
        }
    }

    /** A mapping with at least one templated value. */
    record Fields(SequencedMap<String, TemplatedValue> fields, SourceSpan span) implements TemplatedValue {
        public Fields {
            fields = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(fields));
        }
    }

    /** A local file that existed when the playbook was read. */
    record LocalFile(Path file, SourceSpan span) implements TemplatedValue {}

    /** A local template file, compiled when the playbook was read. */
    record TemplateFile(Path file, Template template, SourceSpan span) implements TemplatedValue {}
}
