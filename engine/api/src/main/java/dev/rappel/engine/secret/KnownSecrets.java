package dev.rappel.engine.secret;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.SecretAssignments;
import dev.rappel.engine.text.SecretAssignments.Range;
import dev.rappel.engine.text.UrlSecrets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * All secrets that this process has seen so far, for masking text before it is printed or written. Views share the
 * secrets, and differ in what they put in their place. Thread-safe.
 */
public final class KnownSecrets implements SecretSink {
    /** What replaces a secret. */
    private enum Mode {
        /** A plain mask. */
        MASK,
        /** A plain mask, and file content is treated like any other text. */
        MASK_DECLARED,
        /** A {@link Seal}. */
        SEAL
    }

    private final SecretRegistry registry;
    private final DigestKey key;
    private final Mode mode;

    /** Creates a registry for a process that stores nothing. */
    public KnownSecrets() {
        this(DigestKey.PUBLIC);
    }

    public KnownSecrets(DigestKey key) {
        this(new SecretRegistry(), key, Mode.MASK);
    }

    private KnownSecrets(SecretRegistry registry, DigestKey key, Mode mode) {
        this.registry = registry;
        this.key = key;
        this.mode = mode;
    }

    @Override
    public void add(String secret) {
        registry.addMarked(secret);
    }

    @Override
    public void addHidden(String text) {
        registry.addDeclared(text);
    }

    @Override
    public void addInferred(String name, String value) {
        registry.addInferred(List.of(name), value);
    }

    /** Registers names that are never masked, such as those of hosts and of the files on the command line. */
    public void addPublicNames(Collection<String> names) {
        registry.addPublicNames(names);
    }

    /**
     * Returns a view for text that is stored and read back. Its masks carry a keyed digest, so that a path or a result
     * that merely contains a secret survives. The writer passes such text to a {@link SecretsFile}.
     */
    public KnownSecrets sealing() {
        return new KnownSecrets(registry, key, Mode.SEAL);
    }

    /** Returns a copy that masks only marked secrets and the arguments of {@code no_log} tasks, for comparisons. */
    public KnownSecrets declaredOnly() {
        return new KnownSecrets(registry.declaredOnly(true), key, Mode.MASK_DECLARED);
    }

    /** Returns a copy that masks as journals of formats 1 and 2 did, which also spared no name. */
    public KnownSecrets withoutPublicNames() {
        return new KnownSecrets(registry.declaredOnly(false), key, Mode.MASK_DECLARED);
    }

    /** Whether this view omits the content of tasks with {@code diff: false}. */
    public boolean hidesContent() {
        return mode != Mode.MASK_DECLARED;
    }

    /** Whether this view is for display, so that it writes no digests. */
    public boolean isForDisplay() {
        return mode == Mode.MASK;
    }

    /** Masks the known secrets, and the credentials in any URL. */
    public String mask(String text) {
        return mask(text, List.of());
    }

    private String mask(String text, List<Range> values) {
        List<Range> places = new ArrayList<>(values);
        if (mode != Mode.MASK_DECLARED) {
            UrlSecrets.placesIn(text, (start, end) -> {
                places.add(new Range(start, end));
                if (mode == Mode.SEAL) {
                    registry.addKeepable(text.substring(start, end));
                }
            });
            places.sort(Comparator.comparingInt(Range::start));
        }
        return registry.masker().replace(text, places, this::replacement, this::replacement);
    }

    /** Masks the value of a mapping's entry as a whole; empty unless it is a secret that was inferred from this name. */
    public Optional<String> maskEntry(String name, String value) {
        return registry.namesOf(value).contains(name) ? Optional.of(replacement(value)) : Optional.empty();
    }

    /** Masks the content of a file: the known secrets, and the value of every key that is named like one. */
    public String maskContent(String text) {
        return mode == Mode.MASK_DECLARED ? mask(text) : mask(text, SecretAssignments.find(text));
    }

    /** Returns a seal that tells whether two texts are equal, and from which no text is ever restored. */
    public String digestOf(String text) {
        return new Seal(false, key.id(), key.digest("content " + text)).text();
    }

    private String replacement(String secret) {
        if (mode != Mode.SEAL) {
            return SecretMasker.MASK;
        }
        String digest = key.digest(secret);
        registry.putSealed(digest, secret);
        boolean kept = registry.mayKeep(secret);
        return new Seal(kept, kept || !registry.masker().isDeclared(secret) ? key.id() : "", digest).text();
    }

    private String replacement(Seal seal) {
        return mode == Mode.SEAL ? seal.text() : SecretMasker.MASK;
    }

    /** Restores the known secrets in a text that a {@linkplain #sealing sealing view} has masked. */
    public String unseal(String text) {
        // A kept value may itself contain the seal of a marked secret.
        return text.contains(SecretMasker.MASK) ? unsealOnce(unsealOnce(text)) : text;
    }

    private String unsealOnce(String text) {
        return Seal.replaceAll(
                text,
                seal -> registry.findSealed(seal.digest())
                        .or(() -> registry.masker().pieces().stream()
                                .filter(piece -> key.digest(piece).equals(seal.digest()))
                                .findFirst())
                        .orElseGet(seal::text));
    }

    /** Restores the stored content of a file, also with the values of the keys in its current content. */
    public String unsealContent(String stored, String current) {
        if (stored.contains(SecretMasker.MASK)) {
            var _ = sealing().maskContent(current);
        }
        return unseal(stored);
    }

    /** Whether a text has a secret that no {@link SecretsFile} holds, so that the operator must pass it again. */
    public boolean needsInput(String text) {
        String sealed = sealing().mask(text);
        String withoutKept = Seal.replaceAll(sealed, seal -> seal.kept() ? "" : seal.text());
        // A kept value may contain a marked secret.
        return withoutKept.contains(SecretMasker.MASK)
                || (!sealed.equals(text) && registry.markedMasker().findsSecretIn(text));
    }

    /** Whether a sealed text lacks a value that its {@link SecretsFile} should have provided. */
    public boolean lacksKept(String text) {
        return Seal.allIn(unseal(text)).stream().anyMatch(Seal::kept);
    }

    /** Whether a text has seals that cannot be compared, because they were computed with another key. */
    public boolean hasForeignSeal(String text) {
        return Seal.allIn(text).stream()
                .anyMatch(seal -> !seal.keyId().isEmpty() && !seal.keyId().equals(key.id()));
    }

    /**
     * A secret as a {@link SecretsFile} holds it.
     *
     * @param value the secret, with any marked secret in it sealed
     * @param names the names that it is assigned to
     */
    record Kept(String digest, String value, Set<String> names) {}

    /** Returns the secret behind a seal, if it is known and may be written. */
    Optional<Kept> kept(Seal seal) {
        return registry.findSealed(seal.digest())
                .filter(secret -> seal.kept() && !registry.isMarked(secret))
                .map(secret -> new Kept(
                        seal.digest(),
                        registry.markedMasker()
                                .replace(secret, marked -> new Seal(false, "", key.digest(marked)).text(), Seal::text),
                        registry.namesOf(secret)));
    }

    /** Registers a secret that an earlier process has kept. */
    void restore(Kept kept) {
        registry.putSealed(kept.digest(), kept.value());
        if (!kept.value().contains(SecretMasker.MASK)) {
            registry.addInferred(kept.names(), kept.value());
        }
    }

    public DigestKey key() {
        return key;
    }

    /** Whether a text contains a declared secret. */
    public boolean occurIn(String text) {
        return registry.masker().findsDeclaredIn(text);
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
