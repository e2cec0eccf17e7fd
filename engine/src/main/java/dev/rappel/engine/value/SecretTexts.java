package dev.rappel.engine.value;

import java.util.function.Consumer;

/** Extracts the secret strings from values, for masking. */
public final class SecretTexts {
    private SecretTexts() {}

    /** Whether there is a secret anywhere in a value. */
    public static boolean isIn(Value value) {
        return switch (value) {
            case Value.Secret _ -> true;
            case Value.Items(var items) -> items.stream().anyMatch(SecretTexts::isIn);
            case Value.Fields(var fields) -> fields.values().stream().anyMatch(SecretTexts::isIn);
            case Value.Scalar _, Value.Nothing _ -> false;
        };
    }

    /** Passes every secret string in a value to {@code mask}. */
    public static void tell(Value value, Consumer<String> mask) {
        switch (value) {
            case Value.Secret secret -> tellAll(secret.reveal(), mask);
            case Value.Items(var items) -> items.forEach(i -> tell(i, mask));
            case Value.Fields(var fields) -> fields.values().forEach(f -> tell(f, mask));
            case Value.Scalar _, Value.Nothing _ -> {}
        }
    }

    /** Passes every string in a value to {@code mask}, treating the whole value as secret. */
    public static void tellAll(Value value, Consumer<String> mask) {
        switch (value) {
            // Masking every `true` would garble the output without protecting the secret.
            case Value.Bool _, Value.Nothing _ -> {}
            case Value.Scalar scalar -> mask.accept(scalar.written());
            case Value.Secret secret -> tellAll(secret.reveal(), mask);
            case Value.Items(var items) -> items.forEach(i -> tellAll(i, mask));
            case Value.Fields(var fields) -> fields.values().forEach(f -> tellAll(f, mask));
        }
    }
}
