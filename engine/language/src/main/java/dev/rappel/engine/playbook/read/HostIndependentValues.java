package dev.rappel.engine.playbook.read;

import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.playbook.model.TemplatedValue;
import dev.rappel.engine.playbook.model.TemplatedValueEvaluator;
import dev.rappel.engine.playbook.model.TemplatedValueReader;
import dev.rappel.engine.playbook.model.TemplatedVariables;
import dev.rappel.engine.playbook.model.TypeInference;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.NameScope;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.engine.value.YamlNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Renders templates before hosts are selected, using only the play's variables and {@code -e}. */
final class HostIndependentValues {
    private final Map<String, Value> values = new LinkedHashMap<>();
    private final NameScope scope;

    /** @param layers the available variables, in increasing order of precedence */
    HostIndependentValues(List<VariableLayers.Layer> layers) {
        List<NameScope.Declared> declared = new ArrayList<>();
        for (VariableLayers.Layer layer : layers) {
            layer.variables().values().stream()
                    .filter(v -> TemplatedVariables.isPlain(v.value()))
                    .forEach(v -> {
                        values.put(v.name(), v.value());
                        declared.add(
                                new NameScope.Declared(v.name(), TypeInference.of(v.value()), Optional.of(v.span())));
                    });
        }
        scope = NameScope.empty().with(declared);
    }

    /** Renders a template, or reports why it cannot be rendered. */
    Optional<String> fill(YamlNode.Scalar template, DiagnosticCollector problems) {
        Optional<TemplatedValue> input =
                new TemplatedValueReader(scope, problems).read(template, ValueType.Simple.TEXT);
        if (input.isEmpty()) {
            return Optional.empty();
        }
        return switch (TemplatedValueEvaluator.evaluate(input.get(), NameBindings.of(values))) {
            case EvaluationResult.Known(Value.Text(String text)) -> Optional.of(text);
            case EvaluationResult.Failed(Diagnostic diagnostic) -> {
                problems.add(diagnostic);
                yield Optional.empty();
            }
            case EvaluationResult.Known _, EvaluationResult.Unknown _ -> Optional.empty();
        };
    }
}
