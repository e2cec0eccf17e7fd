package dev.rappel.engine.text;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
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
    private final Pattern secrets;

    public SecretMasker(Collection<String> secrets) {
        List<String> pieces = secrets.stream()
                .flatMap(s -> Stream.concat(Stream.of(s), s.lines()))
                .map(String::strip)
                .filter(s -> s.length() >= MIN_LENGTH)
                .distinct()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(Pattern::quote)
                .toList();
        // Longest first: a secret that contains another one is masked as a whole.
        this.secrets = Pattern.compile(pieces.isEmpty() ? "(?!)" : String.join("|", pieces));
    }

    public String mask(String text) {
        return secrets.matcher(text).replaceAll(MASK);
    }

    boolean findsSecretIn(String text) {
        return secrets.matcher(text).find();
    }
}
