package dev.rappel.ansible.vars;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.jinja.runtime.JinjaErrorCode;
import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.playbook.model.TemplatedValue;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.engine.value.YamlNode;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An {@link Evaluable} as the engine sees it. {@code omit} evaluates to null.
 *
 * @param testsForChange whether the expression may test a variable's {@code changed}
 */
public record JinjaExpression(
        Evaluable evaluable, String text, SourceSpan span, SequencedSet<String> names, Predicate<String> testsForChange)
        implements Expression {

    private static final Pattern NAME = Pattern.compile("(?<![\\w.])[A-Za-z_]\\w*");

    private static final Set<String> KEYWORDS =
            Set.of("and", "or", "not", "in", "is", "if", "else", "defined", "undefined", "true", "false", "none");

    /** Wraps what was compiled from a node. */
    public static JinjaExpression of(Evaluable evaluable, YamlNode node) {
        String text = node instanceof YamlNode.Scalar scalar
                ? scalar.toString().strip()
                : node.span().text();
        return new JinjaExpression(evaluable, text, node.span(), new TreeSet<>(), _ -> false);
    }

    /** Wraps a condition. Its variables are approximated by the identifiers in its text. */
    public static JinjaExpression condition(Evaluable evaluable, YamlNode node) {
        String text = of(evaluable, node).text();
        SequencedSet<String> names = NAME.matcher(text)
                .results()
                .map(MatchResult::group)
                .filter(name -> !KEYWORDS.contains(name))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        return new JinjaExpression(
                evaluable, text, node.span(), names, name -> names.contains(name) && text.contains("change"));
    }

    public TemplatedValue toValue(ValueType type) {
        return new TemplatedValue.Computed(this, type, span);
    }

    @Override
    public EvaluationResult evaluate(NameBindings bindings) {
        // Without a host's scope, as for a title that must fit all hosts, nothing is known.
        return bindings instanceof HostScope scope
                ? evaluate(evaluable, scope, span)
                : new EvaluationResult.Unknown(names);
    }

    /** @param span the position of an error that has none of its own */
    public static EvaluationResult evaluate(Evaluable evaluable, HostScope scope, SourceSpan span) {
        try {
            return switch (evaluable.evaluate(scope).force()) {
                case Binding.Known(Value value) -> new EvaluationResult.Known(value);
                case Binding.Unknown(String name) -> new EvaluationResult.Unknown(new TreeSet<>(Set.of(name)));
                case Binding.Undefined(String name) ->
                    new EvaluationResult.Failed(
                            Diagnostic.error(JinjaErrorCode.UNDEFINED, "`" + name + "` is undefined", span));
                case Binding.Failed(Diagnostic error) ->
                    new EvaluationResult.Failed(error.span().isPresent() ? error : error.at(span));
                default -> new EvaluationResult.Known(new Value.Nothing());
            };
        } catch (StackOverflowError containsItself) {
            return new EvaluationResult.Failed(Diagnostic.error(
                    PlaybookErrorCode.VARIABLE_CYCLE, "a variable contains itself or is nested too deeply", span));
        }
    }

    @Override
    public SequencedMap<String, Value> read(NameBindings bindings) {
        SequencedMap<String, Value> values = new LinkedHashMap<>();
        if (bindings instanceof HostScope scope) {
            HostScope passive = scope.withoutLookups();
            for (String name : names) {
                if (passive.lookup(name) instanceof Binding.Known(Value.Scalar value)) {
                    values.put(name, value);
                }
            }
        }
        return values;
    }

    @Override
    public boolean selects(String name, String... path) {
        return path[path.length - 1].equals("changed") && testsForChange.test(name);
    }
}
