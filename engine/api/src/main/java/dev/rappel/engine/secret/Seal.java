package dev.rappel.engine.secret;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A mask followed by the keyed digest of the text that it replaces, from which that text is restored once it is known.
 *
 * @param kept whether the text belongs in the {@link SecretsFile} of the document that has the seal
 * @param keyId identifies the digest's key; empty for a declared secret, whose value is never compared
 */
record Seal(boolean kept, String keyId, String digest) {
    static final int KEY_ID_LENGTH = 8;
    static final Pattern PATTERN = Pattern.compile(SecretMasker.MASK + "\\[(kept:)?(?:([0-9a-f]{8}):)?([0-9a-f]{24})]");

    /** @param match a match whose first groups are those of {@link #PATTERN} */
    static Seal of(MatchResult match) {
        return new Seal(match.group(1) != null, Objects.requireNonNullElse(match.group(2), ""), match.group(3));
    }

    static List<Seal> allIn(String text) {
        return text.contains(SecretMasker.MASK)
                ? PATTERN.matcher(text).results().map(Seal::of).toList()
                : List.of();
    }

    static String replaceAll(String text, Function<Seal, String> replacement) {
        return PATTERN.matcher(text).replaceAll(match -> Matcher.quoteReplacement(replacement.apply(of(match))));
    }

    String text() {
        return SecretMasker.MASK + "[" + (kept ? "kept:" : "") + (keyId.isEmpty() ? "" : keyId + ":") + digest + "]";
    }
}
