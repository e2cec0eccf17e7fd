package dev.rappel.engine.value;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.DidYouMean;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** Decodes YAML nodes to an expected type and reports mismatches with their locations. */
public final class NodeDecoder {
    private final DiagnosticCollector problems;

    NodeDecoder(DiagnosticCollector problems) {
        this.problems = problems;
    }

    /** Decodes a node without templates; empty if an error was reported. */
    public static Optional<Value> decode(YamlNode node, ValueType type, DiagnosticCollector problems) {
        DiagnosticCollector own = new DiagnosticCollector();
        Optional<Value> value = new NodeDecoder(own).decode(node, DecodingTarget.of(type));
        problems.addAll(own);
        return own.hasErrors() ? Optional.empty() : value;
    }

    Optional<Value> decode(YamlNode node, DecodingTarget shape) {
        return decode(node, shape, "");
    }

    private Optional<Value> decode(YamlNode node, DecodingTarget shape, String path) {
        return switch (shape) {
            case DecodingTarget.One(ValueType type, Class<?> as) -> byType(node, type, as, path);
            case DecodingTarget.Maybe(DecodingTarget of) ->
                YamlNodes.isNull(node) ? Optional.of(new Value.Nothing()) : decode(node, of, path);
            case DecodingTarget.Many(DecodingTarget of) -> items(node, of, path);
            case DecodingTarget.Named(DecodingTarget of) -> table(node, of, path);
            case DecodingTarget.Nested(RecordSchema<?> schema) -> fields(node, schema, path);
        };
    }

    private Optional<Value> byType(YamlNode node, ValueType type, Class<?> as, String path) {
        if (node instanceof YamlNode.Scalar scalar) {
            return scalar(scalar, type, as, path);
        }
        return switch (type) {
            case ValueType.ListType(ValueType of) -> items(node, DecodingTarget.of(of), path);
            case ValueType.MapType(ValueType of) -> table(node, DecodingTarget.of(of), path);
            case ValueType.RecordType fields -> fields(node, fields, path);
            case ValueType.Secret(ValueType of) -> byType(node, of, as, path).map(Value.Secret::new);
            case ValueType.Simple.ANY -> any(node, path);
            case ValueType.Simple _, ValueType.Choice _ -> wrongKind(node, type);
        };
    }

    /** Decodes a node of any type. */
    private Optional<Value> any(YamlNode node, String path) {
        return switch (node) {
            case YamlNode.Sequence _ -> items(node, DecodingTarget.of(ValueType.Simple.ANY), path);
            case YamlNode.Mapping _ -> table(node, DecodingTarget.of(ValueType.Simple.ANY), path);
            case YamlNode.Scalar scalar -> Optional.of(UntypedDecoder.fromScalar(scalar));
        };
    }

    private Optional<Value> scalar(YamlNode.Scalar scalar, ValueType type, Class<?> as, String path) {
        return switch (ScalarConverter.of(scalar, type)) {
            case ScalarConverter.Wrong(var code, var title, var label, var help) -> {
                Diagnostic wrong = Diagnostic.error(code, title, scalar.span()).label(label);
                boolean omitted = isInsideVariable(scalar, path) && YamlNodes.isNull(scalar);
                for (String line : omitted ? List.of("give it a value, in quotes if it begins with `#`") : help) {
                    wrong = wrong.help(line);
                }
                problems.add(withPath(wrong, scalar, path));
                yield Optional.empty();
            }
            case ScalarConverter.Done(Value value) -> {
                if ((as == int.class || as == Integer.class)
                        && value instanceof Value.Int(long number, var _)
                        && number != (int) number) {
                    problems.add(Diagnostic.error(
                                    YamlErrorCode.OUT_OF_RANGE,
                                    (scalar.secret() ? "the number" : scalar.text()) + " is out of range",
                                    scalar.span())
                            .note("the allowed range is -2147483648 to 2147483647"));
                    yield Optional.empty();
                }
                yield Optional.of(
                        scalar.secret() && !(value instanceof Value.Secret) ? new Value.Secret(value) : value);
            }
        };
    }

    private Optional<Value> wrongKind(YamlNode node, ValueType type) {
        String found = switch (node) {
            case YamlNode.Scalar scalar -> UntypedDecoder.describe(UntypedDecoder.fromScalar(scalar));
            case YamlNode.Sequence _ -> "a list";
            case YamlNode.Mapping _ -> "a mapping";
        };
        Diagnostic wrong = Diagnostic.error(
                        YamlErrorCode.WRONG_TYPE, "expected " + TypeNames.name(type) + ", found " + found, node.span())
                .label("this is " + found);
        problems.add(TypeNames.example(type)
                .map(e -> wrong.help("for example: " + e))
                .orElse(wrong));
        return Optional.empty();
    }

    /** Reports a node that is not the expected kind of collection. */
    private Optional<Value> mismatch(YamlNode node, ValueType type) {
        return node instanceof YamlNode.Scalar scalar ? scalar(scalar, type, Value.class, "") : wrongKind(node, type);
    }

    private Optional<Value> items(YamlNode node, DecodingTarget of, String path) {
        if (!(node instanceof YamlNode.Sequence sequence)) {
            return mismatch(node, new ValueType.ListType(of.type()));
        }
        List<Value> values = new ArrayList<>();
        int index = 0;
        for (YamlNode item : sequence.items()) {
            decode(item, of, path + "[" + index++ + "]").ifPresent(values::add);
        }
        return Optional.of(new Value.ListValue(values));
    }

    private Optional<Value> table(YamlNode node, DecodingTarget of, String path) {
        if (!(node instanceof YamlNode.Mapping mapping)) {
            return mismatch(node, new ValueType.MapType(of.type()));
        }
        SequencedMap<String, Value> fields = new LinkedHashMap<>();
        for (YamlNode.Entry entry : mapping.entries()) {
            String key = entry.key().text();
            decode(entry.value(), of, at(path, key)).ifPresent(v -> fields.put(key, v));
        }
        return Optional.of(new Value.MapValue(fields));
    }

    /** All parts of a variable's value have one position, so only the path tells them apart. */
    private static Diagnostic withPath(Diagnostic diagnostic, YamlNode.Scalar scalar, String path) {
        return isInsideVariable(scalar, path) ? diagnostic.note("at `" + path + "`") : diagnostic;
    }

    private static boolean isInsideVariable(YamlNode.Scalar scalar, String path) {
        return scalar.verbatim() && path.contains(".");
    }

    private static String at(String path, String key) {
        return path.isEmpty() ? key : path + "." + key;
    }

    private Optional<Value> fields(YamlNode node, ValueType.RecordType type, String path) {
        if (!(node instanceof YamlNode.Mapping mapping)) {
            return mismatch(node, type);
        }
        SequencedMap<String, Value> fields = new LinkedHashMap<>();
        for (YamlNode.Entry entry : mapping.entries()) {
            String key = entry.key().text();
            ValueType expected = type.fields().get(key);
            if (expected == null && !type.open()) {
                unknownKey(entry.key(), at(path, key), List.copyOf(type.fields().keySet()));
            } else {
                DecodingTarget shape = DecodingTarget.of(expected == null ? ValueType.Simple.ANY : expected);
                decode(entry.value(), shape, at(path, key)).ifPresent(v -> fields.put(key, v));
            }
        }
        type.fields().forEach((name, expected) -> {
            if (mapping.entry(name).isEmpty() && !type.optional().contains(name)) {
                missing(mapping, name, expected, "");
            }
        });
        return Optional.of(new Value.MapValue(fields));
    }

    private Optional<Value> fields(YamlNode node, RecordSchema<?> schema, String path) {
        if (YamlNodes.isNull(node)) {
            // A bare `module:` means no arguments.
            return fields(new YamlNode.Mapping(List.of(), node.span()), schema, path);
        }
        if (!(node instanceof YamlNode.Mapping mapping)) {
            return mismatch(node, schema.type());
        }
        SequencedMap<String, Value> fields = new LinkedHashMap<>();
        for (YamlNode.Entry entry : mapping.entries()) {
            String key = entry.key().text();
            if (schema.component(key).isEmpty()) {
                unknownKey(
                        entry.key(),
                        at(path, key),
                        schema.components().stream()
                                .map(RecordSchema.Component::name)
                                .toList());
            } else {
                decode(entry.value(), schema.shape(key), at(path, key)).ifPresent(v -> fields.put(key, v));
            }
        }
        for (RecordSchema.Component component : schema.components()) {
            if (mapping.entry(component.name()).isEmpty()) {
                if (component.required()) {
                    missing(mapping, component.name(), component.type(), component.doc());
                } else {
                    fields.put(component.name(), schema.defaultValue(component));
                }
            }
        }
        schema.exclusiveGroups().forEach(rule -> onlyOne(mapping, rule));
        return Optional.of(new Value.MapValue(fields));
    }

    private void unknownKey(YamlNode.Scalar key, String path, List<String> known) {
        Diagnostic unknown = Diagnostic.error(
                        YamlErrorCode.UNKNOWN_KEY,
                        "unknown key `" + UntypedDecoder.shorten(key.text()) + "`",
                        key.span())
                .label("unknown key");
        unknown = withPath(unknown, key, path);
        Optional<String> guess = DidYouMean.question(key.text(), known);
        if (guess.isPresent()) {
            unknown = unknown.help(guess.get());
        }
        problems.add(
                known.isEmpty()
                        ? unknown.note("no keys are allowed here")
                        : unknown.note("valid keys: " + listed(known)));
    }

    private void missing(YamlNode.Mapping mapping, String name, ValueType type, String doc) {
        Diagnostic missing = Diagnostic.error(YamlErrorCode.MISSING_KEY, "`" + name + "` is missing", mapping.span())
                .label("`" + name + "` is required: " + TypeNames.name(type));
        problems.add(doc.isEmpty() ? missing : missing.note("`" + name + "`: " + doc));
    }

    private void onlyOne(YamlNode.Mapping mapping, MutuallyExclusive rule) {
        List<String> names = Arrays.asList(rule.value());
        List<YamlNode.Entry> given = mapping.entries().stream()
                .filter(e -> names.contains(e.key().text()))
                .toList();
        if (given.size() > 1) {
            problems.add(Diagnostic.error(
                            YamlErrorCode.NOT_TOGETHER,
                            listed(given.stream().map(e -> e.key().text()).toList()) + " cannot be given together",
                            given.get(1).key().span())
                    .related(given.get(0).key().span(), "conflicts with this"));
        } else if (given.isEmpty() && rule.required()) {
            problems.add(Diagnostic.error(
                            YamlErrorCode.MISSING_KEY, "one of " + listed(names) + " is missing", mapping.span())
                    .label("one of these keys is required"));
        }
    }

    private static String listed(List<String> names) {
        return String.join(", ", names.stream().map(n -> "`" + n + "`").toList());
    }
}
