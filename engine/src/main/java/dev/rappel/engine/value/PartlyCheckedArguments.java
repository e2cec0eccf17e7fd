package dev.rappel.engine.value;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Arguments whose names and constant values have been validated. Templated values are validated
 * once rendered.
 *
 * @param schema the schema they were checked against
 * @param node the arguments as written
 * @param deferred the templated scalars and their expected types
 */
public record PartlyCheckedArguments<R extends Record>(RecordSchema<R> schema, YamlNode node, List<Deferred> deferred) {
    /**
     * A scalar whose value is known only after rendering.
     *
     * @param path its path within the arguments, such as {@code env.PATH} or {@code hosts[2]}
     * @param type the expected type of the rendered value
     */
    public record Deferred(String path, YamlNode.Scalar scalar, ValueType type) {}

    public PartlyCheckedArguments {
        deferred = List.copyOf(deferred);
    }

    /**
     * Builds the record after replacing each deferred scalar with its rendered node (see {@link
     * YamlNodes#of}). If a rendered value is invalid, reports it at its template and returns empty.
     */
    public Optional<R> complete(Function<YamlNode.Scalar, YamlNode> rendered, DiagnosticCollector problems) {
        List<YamlNode.Scalar> open = deferred.stream().map(Deferred::scalar).toList();
        YamlNode full = YamlNodes.replace(node, s -> containsSame(open, s) ? rendered.apply(s) : s);
        return new PartlyCheckedArguments<>(schema, full, List.of()).record(problems);
    }

    private static boolean containsSame(List<YamlNode.Scalar> list, YamlNode.Scalar scalar) {
        return list.stream().anyMatch(s -> s.equals(scalar));
    }

    /** Builds the record from arguments without templates. */
    Optional<R> record(DiagnosticCollector problems) {
        DiagnosticCollector own = new DiagnosticCollector();
        Optional<Value> value = new NodeDecoder(own, s -> false).decode(node, new DecodingTarget.Nested(schema));
        problems.addAll(own);
        if (own.hasErrors() || !(value.orElse(null) instanceof Value.MapValue fields)) {
            return Optional.empty();
        }
        try {
            return Optional.of(schema.construct(fields));
        } catch (IllegalArgumentException e) {
            String reason = e.getMessage();
            problems.add(Diagnostic.error(
                    YamlErrorCode.OUT_OF_RANGE,
                    reason == null ? "these values are incompatible" : reason,
                    node.span()));
            return Optional.empty();
        }
    }

    /** Returns the secret strings in the arguments, for masking. */
    public List<String> secrets() {
        return YamlNodes.scalars(node)
                .filter(YamlNode.Scalar::secret)
                .map(YamlNode.Scalar::text)
                .toList();
    }
}
