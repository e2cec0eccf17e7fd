package dev.rappel.engine.text;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * All secrets that this process has seen so far, for masking text before it is printed or written.
 * Thread-safe.
 */
public final class KnownSecrets {
    /** The state that a registry shares with its {@linkplain #sealing sealing view}. */
    private static final class Registry {
        private final Set<String> secrets = ConcurrentHashMap.newKeySet();
        private final Set<String> names = ConcurrentHashMap.newKeySet();
        private volatile SecretMasker masker = new SecretMasker(List.of());

        synchronized void rebuild() {
            masker = new SecretMasker(secrets, names);
        }
    }

    private final Registry registry;
    private final DigestKey key;
    private final boolean seals;

    /** Creates a registry for a process that stores nothing. */
    public KnownSecrets() {
        this(DigestKey.PUBLIC);
    }

    public KnownSecrets(DigestKey key) {
        this(new Registry(), key, false);
    }

    private KnownSecrets(Registry registry, DigestKey key, boolean seals) {
        this.registry = registry;
        this.key = key;
        this.seals = seals;
    }

    /** Registers a secret, along with its escaped form in JSON and double-quoted YAML. */
    public void add(String secret) {
        String quoted = secret.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
        if (registry.secrets.addAll(List.of(secret, quoted))) {
            registry.rebuild();
        }
    }

    /** Registers names that are never masked, such as those of hosts and of the files on the command line. */
    public void addPublicNames(Collection<String> names) {
        if (registry.names.addAll(names)) {
            registry.rebuild();
        }
    }

    public String mask(String text) {
        return seals ? registry.masker.seal(text, key) : registry.masker.mask(text);
    }

    /** Returns a copy that masks as journals of formats 1 and 2 did, which spared no name. */
    public KnownSecrets withoutPublicNames() {
        KnownSecrets copy = new KnownSecrets(key);
        copy.registry.secrets.addAll(registry.secrets);
        copy.registry.rebuild();
        return copy;
    }

    /**
     * Returns a view for text that is stored and read back. Its masks carry a keyed digest, so that a path or a result
     * that merely contains a secret survives.
     */
    public KnownSecrets sealing() {
        return new KnownSecrets(registry, key, true);
    }

    /** Restores the known secrets in a text that a {@linkplain #sealing sealing view} has masked. */
    public String unseal(String text) {
        return registry.masker.unseal(text, key);
    }

    public DigestKey key() {
        return key;
    }

    public boolean occurIn(String text) {
        return registry.masker.findsSecretIn(text);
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
