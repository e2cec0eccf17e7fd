package dev.rappel.engine.playbook.model;

import dev.rappel.engine.expr.CelExpression;
import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.registry.ModuleUseErrorCode;
import dev.rappel.engine.template.Template;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.NameScope;
import dev.rappel.engine.value.NodeDecoder;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.engine.value.YamlNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Reads a YAML node as an expected type. Constants are decoded immediately; templates are compiled
 * and their variables checked.
 */
public record TemplatedValueReader(NameScope scope, DiagnosticCollector problems) {

    /** Reads an input of any type. */
    public Optional<TemplatedValue> any(YamlNode node) {
        return read(node, ValueType.Simple.ANY);
    }

    public Optional<TemplatedValue> read(YamlNode node, ValueType wanted) {
        if (!holdsTemplate(node)) {
            return NodeDecoder.decode(node, wanted, problems)
                    .map(value -> new TemplatedValue.Known(value, node.span()));
        }
        return switch (node) {
            case YamlNode.Scalar scalar -> filled(scalar, wanted);
            case YamlNode.Sequence list -> items(list, wanted);
            case YamlNode.Mapping mapping -> fields(mapping, wanted);
        };
    }

    /** Reads an already decoded value of any type, attributing all of its parts to the given source location. */
    Optional<TemplatedValue> any(Value value, SourceSpan place) {
        return read(TemplatedNodeFactory.of(value, place), ValueType.Simple.ANY);
    }

    /** Reads a single condition, or a list of conditions that must all be true. */
    public Optional<List<Expression>> conditions(YamlNode node) {
        List<YamlNode> written = node instanceof YamlNode.Sequence list ? list.items() : List.of(node);
        List<Expression> compiled = new ArrayList<>();
        boolean valid = true;
        for (YamlNode one : written) {
            Optional<Expression> expression = expression(one, ValueType.Simple.BOOL);
            expression.ifPresent(compiled::add);
            valid &= expression.isPresent();
        }
        return valid ? Optional.of(compiled) : Optional.empty();
    }

    public Optional<Expression> expression(YamlNode node, ValueType wanted) {
        if (node instanceof YamlNode.Scalar scalar) {
            return CelExpression.compile(scalar, scope, wanted, problems);
        }
        problems.add(DiagnosticPhrases.wrongKind(ModuleUseErrorCode.ARGUMENT_TYPE, "expected an expression", node)
                .help("write it as a string, such as `port > 80`"));
        return Optional.empty();
    }

    public static boolean holdsTemplate(YamlNode node) {
        return switch (node) {
            case YamlNode.Scalar scalar -> !scalar.verbatim() && isTemplate(scalar.text());
            case YamlNode.Sequence list -> list.items().stream().anyMatch(TemplatedValueReader::holdsTemplate);
            case YamlNode.Mapping mapping ->
                mapping.entries().stream().anyMatch(e -> holdsTemplate(e.value()) || holdsTemplate(e.key()));
        };
    }

    /**
     * Whether a string contains template syntax. Jinja statements also match, so that they are rejected rather than
     * sent to a host.
     */
    private static boolean isTemplate(String text) {
        return text.contains("{{") || (text.contains("{%") && text.contains("%}"));
    }

    private Optional<TemplatedValue> filled(YamlNode.Scalar scalar, ValueType wanted) {
        // A string marked secret stays secret, whatever variables it references.
        ValueType type =
                scalar.secret() && !(wanted instanceof ValueType.Secret) ? new ValueType.Secret(wanted) : wanted;
        return Template.compile(scalar, scope, type, problems)
                .map(template -> new TemplatedValue.Filled(template, type, scalar.span()));
    }

    private Optional<TemplatedValue> items(YamlNode.Sequence list, ValueType wanted) {
        if (wanted != ValueType.Simple.ANY && !(TypeInference.open(wanted) instanceof ValueType.ListType)) {
            // Let the decoder report the type mismatch.
            return NodeDecoder.decode(list, wanted, problems).map(v -> new TemplatedValue.Known(v, list.span()));
        }
        ValueType element = TypeInference.element(wanted).orElse(ValueType.Simple.ANY);
        List<TemplatedValue> items = new ArrayList<>();
        boolean valid = true;
        for (YamlNode node : list.items()) {
            Optional<TemplatedValue> item = read(node, element);
            item.ifPresent(items::add);
            valid &= item.isPresent();
        }
        return valid ? Optional.of(new TemplatedValue.Items(items, list.span())) : Optional.empty();
    }

    private Optional<TemplatedValue> fields(YamlNode.Mapping mapping, ValueType wanted) {
        ValueType open = TypeInference.open(wanted);
        if (open != ValueType.Simple.ANY
                && !(open instanceof ValueType.MapType)
                && !(open instanceof ValueType.RecordType)) {
            return NodeDecoder.decode(mapping, wanted, problems).map(v -> new TemplatedValue.Known(v, mapping.span()));
        }
        SequencedMap<String, TemplatedValue> fields = new LinkedHashMap<>();
        boolean valid = true;
        for (YamlNode.Entry entry : mapping.entries()) {
            if (holdsTemplate(entry.key())) {
                problems.add(Diagnostic.error(
                        PlaybookErrorCode.NEEDS_TEMPLATE_FREE_TEXT,
                        "a key cannot contain `{{…}}`",
                        entry.key().span()));
                valid = false;
                continue;
            }
            String key = entry.key().text();
            ValueType type = switch (open) {
                case ValueType.MapType table -> table.of();
                case ValueType.RecordType known -> known.fields().getOrDefault(key, ValueType.Simple.ANY);
                default -> ValueType.Simple.ANY;
            };
            Optional<TemplatedValue> field = read(entry.value(), type);
            field.ifPresent(f -> fields.put(key, f));
            valid &= field.isPresent();
        }
        return valid ? Optional.of(new TemplatedValue.Fields(fields, mapping.span())) : Optional.empty();
    }
}
