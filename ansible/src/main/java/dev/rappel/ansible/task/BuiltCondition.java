package dev.rappel.ansible.task;

import dev.rappel.ansible.jinja.JinjaTemplate;
import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.vars.AnsibleErrorCode;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.HostScope;
import dev.rappel.ansible.vars.Templates;
import dev.rappel.engine.value.EmbeddedPosition;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import java.util.regex.Pattern;

/**
 * A condition whose text a template yields: before ansible-core 2.19, any with tags outside its quotes; since then, only one
 * that is a single tag.
 *
 * @param text renders the condition's text
 * @param direct evaluates the condition as it is written
 */
record BuiltCondition(YamlNode.Scalar node, Evaluable text, Evaluable direct) implements Evaluable {
    private static final Pattern QUOTED = Pattern.compile("'[^']*'|\"[^\"]*\"");
    private static final Pattern TAG = Pattern.compile("(?s)\\{\\{.*?}}|\\{%.*?%}");

    /** The characters without which text cannot call a function, a filter or a lookup. */
    private static final String CALLS = "(|{";

    static Evaluable of(YamlNode.Scalar node, Evaluable direct) {
        return JinjaTemplate.isTemplate(QUOTED.matcher(node.text()).replaceAll(""))
                ? new BuiltCondition(
                        node,
                        Templates.compile(JinjaTemplate.Kind.STRING, node.text(), EmbeddedPosition.of(node)),
                        direct)
                : direct;
    }

    @Override
    public Binding evaluate(HostScope scope) {
        boolean isOneTag = TAG.matcher(node.text()).replaceFirst("").isBlank();
        if (!isOneTag && !scope.rules().buildsConditions()) {
            return direct.evaluate(scope);
        }
        Binding rendered = text.evaluate(scope);
        if (!(rendered instanceof Binding.Known(Value.Text(String condition)))) {
            return isOneTag || rendered instanceof Binding.Known(Value.Secret _) ? direct.evaluate(scope) : rendered;
        } else if (condition.isBlank() && scope.rules().buildsConditions()) {
            return new Binding.Known(new Value.Bool(false));
        }
        // Text that a host may have supplied can name variables and values, but must not run anything here.
        boolean isPassive =
                countCalls(condition) <= countCalls(TAG.matcher(node.text()).replaceAll(""));
        if (!isPassive && !text.evaluate(scope.withoutResults()).equals(rendered)) {
            return new Binding.Failed(AnsibleErrorCode.unsupported(
                            "a condition whose text comes from a fact, a result or a loop", node.span())
                    .help("write the condition without `{{ }}`; `vars[name]` reads a variable by its name"));
        }
        return Templates.compile(JinjaTemplate.Kind.CONDITION, condition, (_, _) -> node.span())
                .evaluate(scope.withoutLookups());
    }

    private static long countCalls(String text) {
        return text.chars().filter(character -> CALLS.indexOf(character) >= 0).count();
    }
}
