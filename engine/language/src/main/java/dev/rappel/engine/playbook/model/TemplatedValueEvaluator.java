package dev.rappel.engine.playbook.model;

import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.NodeDecoder;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlNodes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Evaluates a {@link TemplatedValue} and lists the variables that it references. */
public final class TemplatedValueEvaluator {
    private TemplatedValueEvaluator() {}

    /** Evaluates an input with the given bindings and decodes it to its expected type. */
    public static EvaluationResult evaluate(TemplatedValue input, NameBindings bindings) {
        return switch (input) {
            case TemplatedValue.Known known -> new EvaluationResult.Known(known.value());
            case TemplatedValue.Filled filled -> decode(filled.template().render(bindings), filled);
            case TemplatedValue.Computed computed -> computed.expression().evaluate(bindings);
            case TemplatedValue.Fallback offered -> evaluate(offered.value(), bindings);
            case TemplatedValue.Items items -> items(items, bindings);
            case TemplatedValue.Fields fields -> fields(fields, bindings);
            case TemplatedValue.LocalFile file ->
                new EvaluationResult.Known(new Value.Text(file.file().toString()));
            case TemplatedValue.TemplateFile file -> file.template().render(bindings);
        };
    }

    private static EvaluationResult items(TemplatedValue.Items items, NameBindings bindings) {
        List<Value> values = new ArrayList<>();
        SequencedSet<String> unknown = new TreeSet<>();
        for (TemplatedValue item : items.items()) {
            switch (evaluate(item, bindings)) {
                case EvaluationResult.Known(Value value) -> values.add(value);
                case EvaluationResult.Unknown(var names) -> unknown.addAll(names);
                case EvaluationResult.Failed failed -> {
                    return failed;
                }
            }
        }
        return unknown.isEmpty()
                ? new EvaluationResult.Known(new Value.ListValue(values))
                : new EvaluationResult.Unknown(unknown);
    }

    private static EvaluationResult fields(TemplatedValue.Fields fields, NameBindings bindings) {
        SequencedMap<String, Value> values = new LinkedHashMap<>();
        SequencedSet<String> unknown = new TreeSet<>();
        for (var field : fields.fields().entrySet()) {
            switch (evaluate(field.getValue(), bindings)) {
                case EvaluationResult.Known(Value value) -> values.put(field.getKey(), value);
                case EvaluationResult.Unknown(var names) -> unknown.addAll(names);
                case EvaluationResult.Failed failed -> {
                    return failed;
                }
            }
        }
        return unknown.isEmpty()
                ? new EvaluationResult.Known(new Value.MapValue(values))
                : new EvaluationResult.Unknown(unknown);
    }

    private static EvaluationResult decode(EvaluationResult rendered, TemplatedValue.Filled filled) {
        if (!(rendered instanceof EvaluationResult.Known(Value value)) || filled.wanted() == ValueType.Simple.ANY) {
            return rendered;
        }
        DiagnosticCollector problems = new DiagnosticCollector();
        YamlNode node = YamlNodes.of(value, filled.span());
        Value open = value instanceof Value.Secret hidden ? hidden.reveal() : value;
        if (open instanceof Value.Scalar && takesOneElement(filled.wanted())) {
            node = new YamlNode.Sequence(List.of(node), filled.span());
        }
        Optional<Value> decoded = NodeDecoder.decode(node, filled.wanted(), problems);
        if (decoded.isEmpty()) {
            return new EvaluationResult.Failed(problems.sorted().getFirst());
        }
        boolean secret = value instanceof Value.Secret;
        return new EvaluationResult.Known(secret ? new Value.Secret(decoded.get()) : decoded.get());
    }

    /**
     * Whether a scalar is accepted as a one-element list. True for list arguments, but not for
     * {@code loop}, whose elements are untyped.
     */
    private static boolean takesOneElement(ValueType wanted) {
        return TypeInference.open(wanted) instanceof ValueType.ListType(ValueType element)
                && element != ValueType.Simple.ANY;
    }

    /** Visits every template and expression in an input. */
    public static void each(TemplatedValue input, Consumer<TemplatedValue> leaf) {
        switch (input) {
            case TemplatedValue.Fallback offered -> each(offered.value(), leaf);
            case TemplatedValue.Items items -> items.items().forEach(i -> each(i, leaf));
            case TemplatedValue.Fields fields -> fields.fields().values().forEach(i -> each(i, leaf));
            case TemplatedValue.Known _, TemplatedValue.LocalFile _ -> {}
            case TemplatedValue.Filled _, TemplatedValue.Computed _, TemplatedValue.TemplateFile _ ->
                leaf.accept(input);
        }
    }

    /** Returns the names of the declared variables that an input references. */
    public static SequencedSet<String> names(TemplatedValue input) {
        SequencedSet<String> names = new TreeSet<>();
        each(input, leaf -> {
            switch (leaf) {
                case TemplatedValue.Filled filled ->
                    names.addAll(filled.template().names());
                case TemplatedValue.Computed computed ->
                    names.addAll(computed.expression().names());
                case TemplatedValue.TemplateFile file ->
                    names.addAll(file.template().names());
                default -> {}
            }
        });
        return names;
    }
}
