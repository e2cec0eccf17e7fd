package dev.rappel.engine.plan.resolve;

import dev.rappel.engine.module.Variables;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import java.util.Optional;

/** Creates the {@link Variables} that guards and modules read their settings from. */
public final class BoundVariables {
    private BoundVariables() {}

    /** @param secrets receives the values of secret settings */
    public static Variables of(NameBindings names, KnownSecrets secrets, SourceSpan span, String host) {
        return Variables.of(
                component -> {
                    if (!(component.variable().map(names::find).orElse(null)
                            instanceof NameBindings.Known(Value value))) {
                        return Optional.empty();
                    }
                    if (component.type() instanceof ValueType.Secret) {
                        SecretTexts.maskAll(value, secrets::add);
                    }
                    return Optional.of(value);
                },
                span,
                host);
    }
}
