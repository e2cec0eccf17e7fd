package dev.rappel.engine.text;

import java.util.Collection;
import java.util.Comparator;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Masks secrets in arbitrary text. This is the last line of defence for secrets that come back as plain strings in
 * another program's output. Each line of a multi-line secret is also masked on its own, because programs may print
 * the lines separately.
 *
 * <p>Secrets shorter than {@value #SHORTEST} characters are not masked, because replacing every {@code 1}, for
 * example, would make a log unreadable and make the secret easy to guess.
 */
public final class SecretMasker {
    public static final String MASK = "••••••";
    static final int MIN_LENGTH = 4;
    /** A mask followed by the digest of the text that it replaces. */
    private static final Pattern SEAL = Pattern.compile(MASK + "\\[([0-9a-f]{24})]");

    private final Set<String> pieces;
    private final Set<String> names;
    private final Pattern pattern;

    public SecretMasker(Collection<String> secrets) {
        this(secrets, Set.of());
    }

    /** @param names texts that stay readable even if a secret occurs in them */
    SecretMasker(Collection<String> secrets, Set<String> names) {
        this.pieces = secrets.stream()
                .flatMap(s -> Stream.concat(Stream.of(s), s.lines()))
                .map(String::strip)
                .filter(s -> s.length() >= MIN_LENGTH)
                .collect(Collectors.toSet());
        this.names = names.stream()
                .filter(name -> pieces.stream().anyMatch(name::contains))
                .collect(Collectors.toSet());
        // Longest first: a secret that contains another one, or a name, is masked as a whole.
        Stream<String> literals = Stream.concat(pieces.stream(), this.names.stream())
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(Pattern::quote);
        this.pattern = Pattern.compile(
                Stream.concat(Stream.of(SEAL.pattern()), literals).collect(Collectors.joining("|")));
    }

    /** Masks the secrets, and reduces seals to plain masks. */
    public String mask(String text) {
        return replace(text, _ -> MASK, _ -> MASK);
    }

    /** Masks each secret with a seal, from which {@link #unseal} restores it once that secret is known again. */
    String seal(String text, DigestKey key) {
        return replace(text, secret -> MASK + "[" + key.digest(secret) + "]", UnaryOperator.identity());
    }

    String unseal(String text, DigestKey key) {
        return SEAL.matcher(text)
                .replaceAll(seal -> Matcher.quoteReplacement(pieces.stream()
                        .filter(piece -> key.digest(piece).equals(seal.group(1)))
                        .findFirst()
                        .orElse(seal.group())));
    }

    private String replace(String text, UnaryOperator<String> secret, UnaryOperator<String> seal) {
        if (names.contains(text) || (pieces.isEmpty() && !text.contains(MASK))) {
            return text;
        }
        return pattern.matcher(text).replaceAll(match -> {
            UnaryOperator<String> replacement =
                    match.group(1) != null ? seal : pieces.contains(match.group()) ? secret : UnaryOperator.identity();
            return Matcher.quoteReplacement(replacement.apply(match.group()));
        });
    }

    boolean findsSecretIn(String text) {
        return pieces.stream().anyMatch(text::contains);
    }
}
