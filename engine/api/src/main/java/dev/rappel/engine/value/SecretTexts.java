package dev.rappel.engine.value;

import java.util.function.Consumer;

/** Extracts the secret strings from values, for masking. */
public final class SecretTexts {
    private SecretTexts() {}

    /** Whether there is a secret anywhere in a value. */
    public static boolean isIn(Value value) {
        return UntypedDecoder.anyLeaf(value, Value.Secret.class::isInstance);
    }

    /** Passes every secret string in a value to {@code mask}. */
    public static void maskSecrets(Value value, Consumer<String> mask) {
        switch (value) {
            case Value.Secret secret -> maskAll(secret.reveal(), mask);
            case Value.ListValue(var items) -> items.forEach(i -> maskSecrets(i, mask));
            case Value.MapValue(var fields) -> fields.values().forEach(f -> maskSecrets(f, mask));
            case Value.Scalar _, Value.Nothing _ -> {}
        }
    }

    /** Passes every string in a value to {@code mask}, treating the whole value as secret. */
    public static void maskAll(Value value, Consumer<String> mask) {
        switch (value) {
            // Masking every `true` would garble the output without protecting the secret.
            case Value.Bool _, Value.Nothing _ -> {}
            case Value.Scalar scalar -> mask.accept(scalar.written());
            case Value.Secret secret -> maskAll(secret.reveal(), mask);
            case Value.ListValue(var items) -> items.forEach(i -> maskAll(i, mask));
            case Value.MapValue(var fields) -> fields.values().forEach(f -> maskAll(f, mask));
        }
    }

    /** Returns a value with every secret in it replaced by its plain value. */
    public static Value reveal(Value value) {
        return UntypedDecoder.map(value, leaf -> leaf instanceof Value.Secret secret ? reveal(secret.reveal()) : leaf);
    }
}
