package dev.rappel.engine.expr;

import dev.cel.common.ast.CelExpr;
import dev.cel.runtime.CelAttribute;
import dev.cel.runtime.CelAttributePattern;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime;
import dev.cel.runtime.CelUnknownSet;
import dev.cel.runtime.PartialVars;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.EmbeddedPosition;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.NameScope;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.engine.value.YamlNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A compiled CEL expression whose variables, operand types and result type have been checked.
 * Immutable and thread-safe.
 *
 * <p>In addition to standard CEL it supports {@code version('3.6')} (with {@code .major}, {@code
 * .minor}, {@code .patch}) and {@code filesize('512MB')} (with {@code .bytes}); {@code
 * duration('1m30s')} uses the playbook duration syntax. Versions, sizes and durations can only be
 * compared with values of the same type.
 */
public final class CelExpression implements Expression {
    private final SubexpressionSpans layout;
    private final ValueType expected;
    private final SequencedMap<String, NameScope.Declared> names;
    private final Map<Long, Integer> positions;
    private final CelExpr root;
    private final CelRuntime.Program program;

    CelExpression(
            SubexpressionSpans layout,
            ValueType expected,
            SequencedMap<String, NameScope.Declared> names,
            Map<Long, Integer> positions,
            CelExpr root,
            CelRuntime.Program program) {
        this.layout = layout;
        this.expected = expected;
        this.names = Collections.unmodifiableSequencedMap(names);
        this.positions = positions;
        this.root = root;
        this.program = program;
    }

    /**
     * Parses and checks an expression. Never throws on invalid input.
     *
     * @param expected the required result type, or {@link ValueType.Simple#ANY}
     * @param problems receives at least one error if the result is empty
     */
    public static Optional<Expression> compile(
            YamlNode.Scalar scalar, NameScope scope, ValueType expected, DiagnosticCollector problems) {
        return compile(scalar.text(), EmbeddedPosition.of(scalar), scope, expected, problems);
    }

    public static Optional<Expression> compile(
            String text, EmbeddedPosition place, NameScope scope, ValueType expected, DiagnosticCollector problems) {
        return new ExpressionReader(text, place, scope, expected, problems).read();
    }

    @Override
    public String text() {
        return layout.text();
    }

    @Override
    public SourceSpan span() {
        return layout.all();
    }

    @Override
    public SequencedSet<String> names() {
        return names.sequencedKeySet();
    }

    @Override
    public SequencedMap<String, Value> read(NameBindings bindings) {
        SequencedMap<String, Value> read = new LinkedHashMap<>();
        Set<String> paths = new LinkedHashSet<>();
        AstWalker.each(root, node -> AstWalker.path(node).ifPresent(paths::add));
        for (String name : names.sequencedKeySet()) {
            if (bindings.find(name) instanceof NameBindings.Known(Value value)) {
                paths.stream()
                        .filter(p -> (p + ".").startsWith(name + "."))
                        .filter(p -> paths.stream().noneMatch(q -> q.startsWith(p + ".")))
                        .forEach(p -> follow(name, value, p, read));
            }
        }
        return read;
    }

    @Override
    public boolean selects(String name, String... path) {
        List<String> wanted = Stream.concat(Stream.of(name), Stream.of(path)).toList();
        return names.containsKey(name) && SelectedPaths.of(root).contains(wanted);
    }

    private static void follow(String name, Value value, String path, SequencedMap<String, Value> read) {
        if (!name.equals(path) && value instanceof Value.MapValue(var fields)) {
            String next = path.substring(name.length() + 1).split("\\.", 2)[0];
            Value inner = fields.get(next);
            if (inner != null) {
                follow(name + "." + next, inner, path, read);
                return;
            }
        }
        read.put(name, value);
    }

    /**
     * Evaluates the expression. A result derived from a secret is wrapped in a {@link Value.Secret} unless it is a
     * boolean, so that conditions can compare secrets.
     */
    @Override
    public EvaluationResult evaluate(NameBindings bindings) {
        List<CelAttributePattern> unknown = new ArrayList<>();
        boolean secret = false;
        for (NameScope.Declared name : names.values()) {
            switch (bindings.find(name.name())) {
                case NameBindings.Unknown() -> unknown.add(CelAttributePattern.fromQualifiedIdentifier(name.name()));
                case NameBindings.Known(Value value) -> secret |= SecretTexts.isIn(value);
                case NameBindings.Absent() -> {}
            }
            secret |= name.type() instanceof ValueType.Secret;
        }
        try {
            Object result = program.eval(PartialVars.of(name -> resolve(name, bindings), unknown));
            return result instanceof CelUnknownSet set
                    ? new EvaluationResult.Unknown(unknownNames(set))
                    : known(CelValueConverter.fromCel(result), secret);
        } catch (CelEvaluationException | EvaluationError | StackOverflowError failure) {
            return new EvaluationResult.Failed(
                    new EvaluationDiagnostic(layout, positions, root, secret).diagnostic(failure));
        }
    }

    private EvaluationResult known(Value value, boolean secret) {
        if (value instanceof Value.Bool) {
            return new EvaluationResult.Known(value);
        }
        if (expected == ValueType.Simple.BOOL) {
            throw new EvaluationError(
                    ExpressionErrorCode.UNREADABLE_VALUE,
                    "the result is not a boolean",
                    "compare the result with a value");
        }
        return new EvaluationResult.Known(secret ? new Value.Secret(value) : value);
    }

    private Optional<Object> resolve(String name, NameBindings bindings) {
        NameScope.Declared declared = names.get(name);
        if (declared == null) {
            return Optional.empty();
        }
        return switch (bindings.find(name)) {
            case NameBindings.Known(Value value) -> Optional.of(CelValueConverter.toCel(name, value, declared.type()));
            case NameBindings.Unknown() -> Optional.empty();
            case NameBindings.Absent() ->
                throw new EvaluationError(
                        ExpressionErrorCode.NO_VALUE,
                        "`" + name + "` has no value here",
                        "define it for this host, or use it only on hosts that define it");
        };
    }

    private SequencedSet<String> unknownNames(CelUnknownSet set) {
        SequencedSet<String> found = new TreeSet<>();
        for (CelAttribute attribute : set.attributes()) {
            String path = attribute.toString();
            for (String name : names.keySet()) {
                if (path.equals(name) || path.startsWith(name + ".") || path.startsWith(name + "[")) {
                    found.add(name);
                }
            }
        }
        return found;
    }

    @Override
    public String toString() {
        return layout.text();
    }
}
