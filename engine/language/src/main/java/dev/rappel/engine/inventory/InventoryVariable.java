package dev.rappel.engine.inventory;

import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlNodes;
import java.util.List;
import java.util.Optional;

/**
 * One definition of a variable.
 *
 * @param value the value; password variables are always wrapped as secrets
 * @param span the location of the name, for diagnostics
 * @param node the YAML of a value that may contain templates, for their positions and for {@code !unsafe}
 */
public record InventoryVariable(String name, Value value, SourceSpan span, Optional<YamlNode> node) {
    public InventoryVariable {
        value = SecretConnectionVariables.guard(name, value);
        node = node.filter(
                yaml -> YamlNodes.scalars(yaml).anyMatch(scalar -> scalar.text().contains("{")));
    }

    public InventoryVariable(String name, Value value, SourceSpan span) {
        this(name, value, span, Optional.empty());
    }

    /** Returns the strings of a value that may contain templates. */
    public List<String> templates() {
        return node.stream()
                .flatMap(YamlNodes::scalars)
                .map(scalar -> scalar.text())
                .toList();
    }

    /** Whether the value, or a part of it, is encrypted with ansible-vault and cannot be used. */
    public boolean isEncrypted() {
        return VaultDetector.isIn(value);
    }
}
