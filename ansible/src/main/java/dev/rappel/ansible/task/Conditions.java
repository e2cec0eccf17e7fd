package dev.rappel.ansible.task;

import dev.rappel.ansible.jinja.JinjaTemplate;
import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.jinja.runtime.JinjaErrorCode;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.JinjaExpression;
import dev.rappel.ansible.vars.Templates;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.value.EmbeddedPosition;
import dev.rappel.engine.value.UntypedDecoder;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.engine.value.YamlNode;
import java.util.List;
import java.util.Optional;

/** Compiles {@code when} and the other keywords that hold conditions or booleans. */
public final class Conditions {

    private Conditions() {}

    public static List<JinjaExpression> of(List<YamlNode> conditions) {
        return conditions.stream().map(Conditions::of).toList();
    }

    /** Returns the {@code when} conditions of a task and of all that encloses it. */
    public static List<JinjaExpression> when(TaskContext context) {
        return context.keywords().all("when").stream()
                .map(node -> context.variables().play().playbook().condition(node, Conditions::of))
                .toList();
    }

    private static JinjaExpression of(YamlNode condition) {
        return JinjaExpression.condition(compile(condition), condition);
    }

    /** Returns whether all conditions are true. Evaluation stops at the first one that is false. */
    public static Evaluable all(List<JinjaExpression> conditions) {
        return scope -> {
            Binding result = new Binding.Known(new Value.Bool(true));
            for (JinjaExpression condition : conditions) {
                Binding one = condition.evaluable().evaluate(scope);
                if (!(one instanceof Binding.Known(Value.Bool holds))) {
                    result = result instanceof Binding.Known ? one : result;
                } else if (!holds.truth()) {
                    return result instanceof Binding.Unknown || result instanceof Binding.Known ? one : result;
                }
            }
            return result;
        };
    }

    /**
     * Compiles a keyword such as {@code no_log}, which is a boolean or a template that yields one.
     *
     * @param byDefault its value if it is {@code omit} wherever it is set
     * @return empty if it is set nowhere
     */
    public static Optional<JinjaExpression> flag(Keywords keywords, String keyword, boolean byDefault) {
        return keywords.get(keyword).map(innermost -> {
            Evaluable value = keywords.inherited(
                    keyword, node -> revealed(Coercion.to(ValueType.Simple.BOOL, Templates.of(node)), node));
            return JinjaExpression.of(value.orIfOmitted(new Value.Bool(byDefault)), innermost);
        });
    }

    private static Evaluable compile(YamlNode node) {
        Value value = UntypedDecoder.fromNode(node);
        if (value instanceof Value.Int || value.equals(new Value.Text(""))) {
            Value truth = new Value.Bool(!(value instanceof Value.Int number && number.number() == 0));
            return revealed(scope -> new Binding.Known(scope.rules().acceptsAnyCondition() ? truth : value), node);
        }
        if (!(node instanceof YamlNode.Scalar scalar) || !(value instanceof Value.Text)) {
            return revealed(Evaluable.of(value), node);
        }
        return revealed(
                BuiltCondition.of(
                        scalar,
                        Templates.compile(JinjaTemplate.Kind.CONDITION, scalar.text(), EmbeddedPosition.of(scalar))),
                node);
    }

    /** Requires a boolean, which is not secret even if it depends on a secret. */
    private static Evaluable revealed(Evaluable condition, YamlNode node) {
        return condition.then((value, _) -> {
            Value plain = value instanceof Value.Secret secret ? secret.reveal() : value;
            return plain instanceof Value.Bool
                    ? new Binding.Known(plain)
                    : new Binding.Failed(Diagnostic.error(
                            JinjaErrorCode.BAD_VALUE,
                            "expected a boolean, found " + UntypedDecoder.describe(value),
                            Nodes.start(node)));
        });
    }
}
