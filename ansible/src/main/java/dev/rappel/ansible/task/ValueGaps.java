package dev.rappel.ansible.task;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.HostScope;
import dev.rappel.ansible.vars.Templates;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.UnimplementedValues;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import java.util.List;
import java.util.Optional;

/** Finds the arguments of a task that have one of their {@link UnimplementedValues} or none at all, when the playbook is read. */
record ValueGaps(TaskCompiler.Constants constants, TaskContext context, Optional<Loop> loop) {
    private static final Value TRUE = new Value.Bool(true);

    static Optional<UnimplementedValues> declared(ModuleSpec<?> spec, String argument) {
        return spec.schema()
                .component(argument)
                .map(component -> spec.schema().declared(component).getAnnotation(UnimplementedValues.class));
    }

    /** Returns whether the argument, which must have {@link #declared} values, has one of them. */
    static Evaluable matches(ModuleSpec<?> spec, String argument, YamlNode node) {
        String pattern = declared(spec, argument).orElseThrow().value();
        return Coercion.to(spec.argument(argument).orElseThrow().type(), Templates.of(node))
                .then((value, _) -> new Binding.Known(new Value.Bool(
                        switch (SecretTexts.reveal(value)) {
                            case Value.Bool(boolean truth, String _) ->
                                String.valueOf(truth).matches(pattern);
                            case Value.Text(String text) -> text.matches(pattern);
                            default -> false;
                        })));
    }

    /** Whether the value is known to be unimplemented for every host and loop item. */
    boolean has(ModuleSpec<?> spec, String argument, YamlNode node) {
        if (declared(spec, argument).isEmpty()) {
            return false;
        }
        return holdsAlways(matches(spec, argument, node), node);
    }

    /** Whether a value is known to be {@code omit} for every host and loop item. */
    boolean isOmitted(YamlNode node) {
        return Templates.containsTemplate(node) && holdsAlways(omitted(node), node);
    }

    /** Returns whether a value is {@code omit}. */
    static Evaluable omitted(YamlNode node) {
        Evaluable value = Templates.of(node);
        return scope -> switch (value.evaluate(scope).force()) {
            case Binding.Omitted _ -> new Binding.Known(TRUE);
            case Binding.Known _ -> new Binding.Known(new Value.Bool(false));
            case Binding other -> other;
        };
    }

    private boolean holdsAlways(Evaluable once, YamlNode node) {
        Evaluable always = loop.filter(_ -> Templates.containsTemplate(node))
                .map(one ->
                        one.items().then((items, scope) -> forAll(one, ((Value.ListValue) items).items(), once, scope)))
                .orElse(once);
        return isTrue(once, node) || isTrue(always, node);
    }

    private boolean isTrue(Evaluable condition, YamlNode node) {
        try {
            return constants.evaluate(condition, node, context.variables()).equals(TRUE);
        } catch (Refusal _) {
            return false; // The module itself reports an error or such a value.
        }
    }

    private static Binding forAll(Loop loop, List<Value> items, Evaluable condition, HostScope scope) {
        Binding result = new Binding.Known(new Value.Bool(false));
        for (int i = 0; i < items.size(); i++) {
            result = condition.evaluate(scope.with(loop.variables(items, i)));
            if (!result.equals(new Binding.Known(TRUE))) {
                break;
            }
        }
        return result;
    }
}
