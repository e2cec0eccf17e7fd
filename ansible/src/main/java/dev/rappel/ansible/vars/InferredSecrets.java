package dev.rappel.ansible.vars;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.engine.secret.SecretSink;
import dev.rappel.engine.text.SecretNames;
import dev.rappel.engine.value.NamedSecrets;
import dev.rappel.engine.value.Value;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Registers the values of variables that are secret because of their name or use, although they are not marked. */
final class InferredSecrets {
    private static final int MIN_COPIED_LENGTH = 8;

    private InferredSecrets() {}

    /** Returns the same value, whose parts with secret names are registered as they are evaluated. */
    static Binding watch(String name, Binding binding, SecretSink secrets) {
        return switch (binding) {
            case Binding.Known(Value value) -> {
                NamedSecrets.register(name, value, secrets);
                yield binding;
            }
            case Binding.Mapping(var entries, var keys) ->
                new Binding.Mapping(key -> watch(SecretNames.ofEntry(name, key), entries.apply(key), secrets), keys);
            case Binding.Sequence(var items) ->
                new Binding.Sequence(items.stream()
                        .<Supplier<Binding>>map(item -> () -> watch(name, item.get(), secrets))
                        .toList());
            default -> binding;
        };
    }

    /** Registers the parts of a value that pass a test, whatever their names. Switches and paths are left out. */
    static void registerAll(String name, Binding binding, Predicate<String> isSecret, SecretSink secrets) {
        if (binding.force() instanceof Binding.Known(Value value)) {
            registerAll(name, value, isSecret, secrets);
        }
    }

    private static void registerAll(String name, Value value, Predicate<String> isSecret, SecretSink secrets) {
        switch (value) {
            case Value.Scalar scalar -> {
                String text = scalar.written();
                if (!text.isBlank() && !SecretNames.isSetting(text) && isSecret.test(text)) {
                    secrets.addInferred(name, text);
                }
            }
            case Value.ListValue(var items) -> items.forEach(item -> registerAll(name, item, isSecret, secrets));
            case Value.MapValue(var fields) ->
                fields.forEach((key, field) -> registerAll(key, field, isSecret, secrets));
            case Value.Secret _, Value.Nothing _ -> {}
        }
    }

    /** Whether a text occurs in a value, and is too long to do so by chance. */
    static boolean isCopiedInto(Value value, String text) {
        return text.length() >= MIN_COPIED_LENGTH
                && switch (value) {
                    case Value.Scalar scalar -> scalar.written().contains(text);
                    case Value.ListValue(var items) -> items.stream().anyMatch(item -> isCopiedInto(item, text));
                    case Value.MapValue(var fields) ->
                        fields.values().stream().anyMatch(field -> isCopiedInto(field, text));
                    case Value.Secret secret -> isCopiedInto(secret.reveal(), text);
                    case Value.Nothing _ -> false;
                };
    }
}
