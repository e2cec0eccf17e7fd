package dev.rappel.engine.ledger;

import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.secret.SecretMasker;
import dev.rappel.engine.value.Value;

/** Detects values that have lost a secret on their way through a journal. */
public final class StoredValues {
    private StoredValues() {}

    public static boolean isIncomplete(Value value) {
        return switch (value) {
            case Value.Secret secret -> secret.reveal() instanceof Value.Nothing;
            case Value.Scalar scalar -> isIncomplete(scalar.written());
            case Value.ListValue(var items) -> items.stream().anyMatch(StoredValues::isIncomplete);
            case Value.MapValue(var fields) ->
                fields.entrySet().stream()
                        .anyMatch(field -> isIncomplete(field.getKey()) || isIncomplete(field.getValue()));
            case Value.Nothing _ -> false;
        };
    }

    public static boolean isIncomplete(Step step) {
        return switch (step) {
            case Step.Run(Script script) ->
                isIncomplete(script.text())
                        || isIncomplete(new Value.ListValue(script.parameters()))
                        || isIncomplete(new Value.MapValue(script.environment()));
            case Step.Put(Upload upload) ->
                isIncomplete(upload.target())
                        || (upload.content() instanceof FileContent.Inline inline && isIncomplete(inline.text()));
        };
    }

    private static boolean isIncomplete(String text) {
        return text.contains(SecretMasker.MASK);
    }

    /** Restores the secrets in the stored content of a file, as far as they are known or in its current content. */
    public static Value restoreContent(Value stored, Value current, KnownSecrets secrets) {
        return stored instanceof Value.Text(String sealed) && current instanceof Value.Text(String text)
                ? new Value.Text(secrets.unsealContent(sealed, text))
                : stored;
    }
}
