package dev.rappel.ansible.jinja.runtime;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Makes one evaluation's calls of {@link ExternalPlugins}, and converts their arguments and results. */
public final class ExternalCalls {
    private final Evaluation evaluation;
    private final Map<List<Object>, Integer> counts = new HashMap<>();

    ExternalCalls(Evaluation evaluation) {
        this.evaluation = evaluation;
    }

    /** Fails if the plugin cannot be called. */
    public void require(ExternalPlugins.Reference plugin) {
        evaluation.context().plugins().findProblem(plugin).ifPresent(problem -> {
            throw JinjaException.of(problem);
        });
    }

    /** Fails with the interpreter's own error, and a remedy, if the plugin cannot take over the call. */
    public void require(ExternalPlugins.Reference plugin, JinjaException cause) {
        evaluation.context().plugins().findProblem(plugin).ifPresent(problem -> {
            Diagnostic error = cause.toDiagnostic(plugin.span(), false);
            throw JinjaException.of(problem.helps().stream()
                            .findFirst()
                            .map(error::help)
                            .orElse(error))
                    .deferrable();
        });
    }

    /** Calls a plugin with these values, followed by the keyword arguments that are left. */
    public Object call(ExternalPlugins.Reference plugin, List<Object> positional, Arguments keywords) {
        evaluation.markImpure();
        Value.ListValue values = new Value.ListValue(
                positional.stream().map(value -> export(value, plugin)).toList());
        Value.MapValue named = (Value.MapValue) export(keywords.keywords(), plugin);
        int repetition = counts.merge(List.of(plugin, values, named), 1, Integer::sum) - 1;
        Binding result =
                evaluation.context().plugins().call(new ExternalPlugins.Call(plugin, values, named, repetition));
        if (result instanceof Binding.Failed(Diagnostic error)) {
            throw JinjaException.of(error);
        }
        return ExternalObject.decode(evaluation.reveal(evaluation.select(result)), plugin, evaluation);
    }

    private Value export(Object argument, ExternalPlugins.Reference plugin) {
        return switch (new ResultExporter(false)
                .export(argument instanceof ExternalObject object ? object.fields() : argument)
                .force()) {
            case Binding.Known(Value value) -> {
                if (SecretTexts.isIn(value)) {
                    evaluation.markSecret();
                }
                yield SecretTexts.reveal(value);
            }
            // The plugin may not have read this element, so `default` must not hide it.
            case Binding.Undefined(String name) ->
                throw JinjaException.badValue("`" + name + "` is undefined in an argument of " + plugin.describe());
            case Binding.Omitted _ -> throw JinjaException.unsupported("`omit` as an argument of " + plugin.describe());
            case Binding other -> throw new Evaluation.Abort(other);
        };
    }
}
