package dev.rappel.engine.value;

import dev.rappel.engine.secret.SecretSink;
import dev.rappel.engine.text.SecretNames;
import dev.rappel.engine.text.UrlSecrets;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiConsumer;

/** Finds the parts of a variable that are secret because of their {@linkplain SecretNames name}, or their {@linkplain UrlSecrets place in a URL}. */
public final class NamedSecrets {
    /** The fields of a task's result that hold what it has read. */
    private static final Set<String> OUTPUT_FIELDS = Set.of("stdout", "content", "results");

    private NamedSecrets() {}

    /** Registers them for masking. */
    public static void register(String name, Value value, SecretSink secrets) {
        forEach(name, value, secrets::addInferred);
    }

    /** Registers the output in a task's result, if the variable that stores it is named like a secret. */
    public static void registerResult(Optional<String> variable, Value.MapValue result, SecretSink secrets) {
        variable.filter(SecretNames::matches).ifPresent(name -> forEachOutput(name, result, secrets::addInferred));
    }

    /** Passes each one to the action, with the key that it is assigned to. */
    private static void forEach(String name, Value value, BiConsumer<String, String> action) {
        switch (value) {
            case Value.Scalar scalar -> {
                if (isSecret(name, scalar)) {
                    action.accept(name.substring(name.lastIndexOf('.') + 1), scalar.written());
                }
                UrlSecrets.in(scalar.written()).forEach(part -> action.accept(name, part));
            }
            case Value.ListValue(var items) -> items.forEach(item -> forEach(name, item, action));
            case Value.MapValue result
            when isResult(result) -> {
                if (SecretNames.matches(name)) {
                    forEachOutput(name, result, action);
                }
            }
            case Value.MapValue(var fields) ->
                fields.forEach((key, field) -> forEach(SecretNames.ofEntry(name, key), field, action));
            case Value.Secret _, Value.Nothing _ -> {}
        }
    }

    private static boolean isResult(Value.MapValue value) {
        return value.fields().get("changed") instanceof Value.Bool
                || value.fields().containsKey("stdout");
    }

    private static void forEachOutput(String name, Value.MapValue result, BiConsumer<String, String> action) {
        result.fields().forEach((key, field) -> {
            if (OUTPUT_FIELDS.contains(key)) {
                forEach(name, field, action);
            }
        });
    }

    /** Returns the value with these parts marked as secret, for printing. */
    public static Value conceal(String name, Value value) {
        return switch (value) {
            case Value.Scalar scalar when isSecret(name, scalar) -> new Value.Secret(value);
            case Value.ListValue(var items) ->
                new Value.ListValue(
                        items.stream().map(item -> conceal(name, item)).toList());
            case Value.MapValue(var fields) -> {
                SequencedMap<String, Value> concealed = new LinkedHashMap<>(fields);
                concealed.replaceAll((key, field) -> conceal(SecretNames.ofEntry(name, key), field));
                yield new Value.MapValue(concealed);
            }
            default -> value;
        };
    }

    private static boolean isSecret(String name, Value.Scalar value) {
        return SecretNames.isSecret(name, value.written());
    }
}
