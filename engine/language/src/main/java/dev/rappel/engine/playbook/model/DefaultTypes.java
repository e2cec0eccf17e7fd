package dev.rappel.engine.playbook.model;

import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.value.NodeDecoder;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.engine.value.YamlNode;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Converts a string to the type of the variable that it overrides, if that is a boolean or a number. Values from {@code
 * -e} and from INI inventories are strings, and so are those that YAML quotes.
 */
final class DefaultTypes {
    private DefaultTypes() {}

    static boolean applyTo(ValueType wanted, InventoryVariable variable) {
        return variable.value() instanceof Value.Text
                && (wanted == ValueType.Simple.INT
                        || wanted == ValueType.Simple.DECIMAL
                        || wanted == ValueType.Simple.BOOL);
    }

    /** Returns empty unless the conversion {@linkplain #applyTo applies}, and the string is such a value. */
    static Optional<InventoryVariable> convert(InventoryVariable variable, ValueType wanted) {
        if (!applyTo(wanted, variable) || !(variable.value() instanceof Value.Text(String text))) {
            return Optional.empty();
        }
        YamlNode.Scalar scalar = new YamlNode.Scalar(text, YamlNode.Style.PLAIN, false, variable.span());
        return NodeDecoder.decode(scalar, wanted, new DiagnosticCollector())
                .map(value -> new InventoryVariable(variable.name(), value, variable.span()));
    }

    /** Returns the layer itself if nothing is converted. Any other string stays, since a default does not declare a type. */
    static VariableLayers.Layer convert(VariableLayers.Layer layer, VariableLayers.Layer defaults) {
        SequencedMap<String, InventoryVariable> converted = new LinkedHashMap<>();
        defaults.variables()
                .forEach((name, byDefault) -> Optional.ofNullable(
                                layer.variables().get(name))
                        .flatMap(variable -> convert(variable, TypeInference.of(byDefault.value())))
                        .ifPresent(variable -> converted.put(name, variable)));
        if (converted.isEmpty()) {
            return layer;
        }
        SequencedMap<String, InventoryVariable> all = new LinkedHashMap<>(layer.variables());
        all.putAll(converted);
        return new VariableLayers.Layer(layer.origin(), all, layer.undecrypted());
    }
}
