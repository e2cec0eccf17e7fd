package dev.rappel.engine.secret;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The secrets that all views of one {@link KnownSecrets} share. Thread-safe. */
final class SecretRegistry {
    /** The secrets that are never written. */
    private final Set<String> marked = new HashSet<>();

    /** The marked secrets, and the arguments of {@code no_log} tasks. */
    private final Set<String> declared = new HashSet<>();

    /** The names that each inferred secret is assigned to. */
    private final Map<String, Set<String>> inferred = new HashMap<>();

    /** The credentials of URLs. They are masked only there, where their place gives them away. */
    private final Set<String> keepable = new HashSet<>();

    private final Set<String> publicNames = new HashSet<>();

    /** The text behind each digest that this process has sealed or read from a {@link SecretsFile}. */
    private final Map<String, String> sealed = new HashMap<>();

    private volatile @Nullable SecretMasker masker;
    private @Nullable SecretMasker markedMasker;

    synchronized void addMarked(String secret) {
        if (marked.addAll(forms(secret))) {
            markedMasker = null;
        }
        addDeclared(secret);
    }

    synchronized void addDeclared(String secret) {
        if (declared.addAll(List.of(secret, escaped(secret)))) {
            masker = null;
        }
    }

    synchronized void addInferred(Collection<String> names, String value) {
        if (inferred.containsKey(value) && inferred.get(value).containsAll(names)) {
            return;
        }
        for (String form : forms(value)) {
            inferred.computeIfAbsent(form, _ -> new HashSet<>()).addAll(names);
        }
        masker = null;
    }

    synchronized void addKeepable(String text) {
        keepable.add(text);
    }

    synchronized void addPublicNames(Collection<String> names) {
        if (publicNames.addAll(names)) {
            masker = null;
        }
    }

    /** Returns a value and the forms that it takes within quotes, since it may be part of an {@code -e} argument. */
    private static List<String> forms(String value) {
        String json = escaped(value);
        return List.of(value, json, ascii(json), value.replace("'", "''"), value.replace("'", "'\\''"));
    }

    /** Returns the form of a text in JSON and double-quoted YAML. */
    private static String escaped(String text) {
        return text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }

    private static String ascii(String json) {
        return json.chars()
                .mapToObj(c -> c < 0x80 ? Character.toString(c) : "\\u%04x".formatted(c))
                .collect(Collectors.joining());
    }

    SecretMasker masker() {
        SecretMasker current = masker;
        return current != null ? current : buildMasker();
    }

    private synchronized SecretMasker buildMasker() {
        SecretMasker current = masker;
        if (current == null) {
            current = new SecretMasker(declared, inferred, publicNames);
            masker = current;
        }
        return current;
    }

    /** Returns a masker of the marked secrets alone. */
    synchronized SecretMasker markedMasker() {
        if (markedMasker == null) {
            markedMasker = new SecretMasker(marked);
        }
        return markedMasker;
    }

    synchronized boolean isMarked(String text) {
        return marked.contains(text) || markedMasker().pieces().contains(text);
    }

    /** Whether a text may be written to a {@link SecretsFile}. */
    synchronized boolean mayKeep(String text) {
        return (inferred.containsKey(text) || keepable.contains(text) || masker().isInferred(text)) && !isMarked(text);
    }

    synchronized Set<String> namesOf(String value) {
        return Set.copyOf(inferred.getOrDefault(value, Set.of()));
    }

    synchronized void putSealed(String digest, String text) {
        sealed.putIfAbsent(digest, text);
    }

    synchronized Optional<String> findSealed(String digest) {
        return Optional.ofNullable(sealed.get(digest));
    }

    /** Returns a copy without the inferred secrets. */
    synchronized SecretRegistry declaredOnly(boolean withPublicNames) {
        SecretRegistry copy = new SecretRegistry();
        copy.declared.addAll(declared);
        copy.publicNames.addAll(withPublicNames ? publicNames : Set.of());
        return copy;
    }
}
