package dev.rappel.engine.inventory;

import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.Value;

/**
 * One definition of a variable.
 *
 * @param value the value; password variables are always wrapped as secrets
 * @param span the location of the name, for diagnostics
 */
public record InventoryVariable(String name, Value value, SourceSpan span) {
    public InventoryVariable {
        value = SecretConnectionVariables.guard(name, value);
    }

    /** Whether the value, or a part of it, is encrypted with ansible-vault and cannot be used. */
    public boolean isEncrypted() {
        return VaultDetector.isIn(value);
    }
}
