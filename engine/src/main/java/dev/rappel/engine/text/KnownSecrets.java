package dev.rappel.engine.text;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * All secrets that this process has seen so far, for masking text before it is printed or written.
 * Thread-safe.
 */
public final class KnownSecrets {
    private final Set<String> known = ConcurrentHashMap.newKeySet();
    private volatile SecretMasker masker = new SecretMasker(List.of());

    /** Registers a secret, along with its escaped form in JSON and double-quoted YAML. */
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

    /** Returns a copy of a failure with secrets masked, since its evidence may quote program output. */
    public Failure mask(Failure failure) {
        Failure masked = Failure.of(failure.kind(), mask(failure.what()))
                .reason(failure.reason())
                .why(mask(failure.why()))
                .help(mask(failure.help()))
                .evidence(failure.evidence().stream().map(this::mask).toList());
        return failure.getCause() == null ? masked : masked.cause(failure.getCause());
    }
}
