package dev.rappel.engine.text;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Every secret that has come to light in this process so far, so that any text can be masked before
 * it is shown or written. Safe for many threads.
 */
public final class KnownSecrets {
    private final Set<String> known = ConcurrentHashMap.newKeySet();
    private volatile SecretMasker masker = new SecretMasker(List.of());

    /** Masks a text from now on, also as it stands in JSON and in YAML's double quotes. */
    public void add(String secret) {
        String quoted = secret.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
        if (known.addAll(List.of(secret, quoted))) {
            synchronized (this) {
                masker = new SecretMasker(known);
            }
        }
    }

    public String mask(String text) {
        return masker.mask(text);
    }

    public boolean occurIn(String text) {
        return masker.findsSecretIn(text);
    }

    /** The same failure as it can be shown: what programs printed may hold secrets. */
    public Failure mask(Failure failure) {
        Failure masked =
                Failure.of(failure.kind(), mask(failure.what()))
                        .reason(failure.reason())
                        .why(mask(failure.why()))
                        .help(mask(failure.help()))
                        .evidence(failure.evidence().stream().map(this::mask).toList());
        return failure.getCause() == null ? masked : masked.cause(failure.getCause());
    }
}
