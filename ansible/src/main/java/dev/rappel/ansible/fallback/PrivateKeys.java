package dev.rappel.ansible.fallback;

import dev.rappel.engine.value.UntypedDecoder;
import dev.rappel.engine.value.Value;

/** Recognizes the private keys that modules take and return under any name. */
public final class PrivateKeys {
    private PrivateKeys() {}

    /** Marks each string that contains a PEM private key as secret. */
    public static Value conceal(Value value) {
        return UntypedDecoder.map(
                value,
                leaf -> leaf instanceof Value.Text(String text) && text.contains("PRIVATE KEY-----")
                        ? new Value.Secret(leaf)
                        : leaf);
    }
}
