package dev.rappel.engine.secret;

import dev.rappel.engine.text.SecretAssignments.Range;
import dev.rappel.engine.text.SecretNames;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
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
 * <p>Secrets shorter than {@value #MIN_LENGTH} characters are not masked, because replacing every {@code 1}, for
 * example, would make a log unreadable and make the secret easy to guess. Inferred secrets are only guesses, so they
 * must be more distinctive to be masked everywhere.
 */
public final class SecretMasker {
    public static final String MASK = "••••••";

    static final int MIN_LENGTH = 4;
    private static final int LONG_TEXT = 2000;

    /** Inferred secrets that occur in other text by chance. They are masked only where they are assigned. */
    private static final Pattern AMBIGUOUS = Pattern.compile("(?s).{0,5}|[0-9.]{0,7}|(?i:password|secret)");

    /** Inferred secrets that may be part of a longer word, as postgres is of postgresql. */
    private static final Pattern WORD = Pattern.compile("\\p{L}{1,11}|[0-9]{1,11}");

    private static final String WORD_START = "(?<![\\p{L}0-9])";
    private static final String WORD_END = "(?![\\p{L}0-9])";

    /** The regular expression that finds each secret text. */
    private final Map<String, String> pieces = new HashMap<>();

    private final Set<String> declared;
    private final Set<String> inferred = new HashSet<>();
    private final Set<String> names;
    /** The regular expressions of the secrets, and of the names in which one occurs. */
    private final Map<String, String> alternatives = new HashMap<>();

    private final Pattern pattern;

    public SecretMasker(Collection<String> secrets) {
        this(secrets, Map.of(), Set.of());
    }

    /**
     * @param inferred the names that each inferred secret is assigned to
     * @param names texts that stay readable even if a secret occurs in them
     */
    SecretMasker(Collection<String> secrets, Map<String, Set<String>> inferred, Set<String> names) {
        inferred.forEach((value, keys) -> piecesOf(value).forEach(piece -> {
            if (!AMBIGUOUS.matcher(piece).matches() && !SecretNames.isSetting(piece) && !names.contains(piece)) {
                String literal = Pattern.quote(piece);
                pieces.put(piece, WORD.matcher(piece).matches() ? WORD_START + literal + WORD_END : literal);
            } else if (piece.equals(value.strip()) && !keys.isEmpty()) {
                pieces.putIfAbsent(piece, whereAssigned(piece, keys));
            }
        }));
        this.inferred.addAll(pieces.keySet());
        this.declared = secrets.stream()
                .flatMap(SecretMasker::piecesOf)
                .filter(piece -> piece.length() >= MIN_LENGTH)
                .collect(Collectors.toSet());
        declared.forEach(piece -> pieces.put(piece, Pattern.quote(piece)));
        this.names = names.stream().filter(this::findsSecretIn).collect(Collectors.toSet());
        alternatives.putAll(pieces);
        this.names.forEach(name -> alternatives.putIfAbsent(name, Pattern.quote(name)));
        this.pattern = compile(alternatives.keySet().stream());
    }

    private Pattern compile(Stream<String> texts) {
        // Longest first: a secret that contains another one, or a name, is masked as a whole.
        Stream<String> literals =
                texts.sorted(Comparator.comparingInt(String::length).reversed()).map(alternatives::get);
        return Pattern.compile(
                Stream.concat(Stream.of(Seal.PATTERN.pattern()), literals).collect(Collectors.joining("|")));
    }

    /** A pattern tries each alternative at each position, so a long text gets one with only those that it contains. */
    private Matcher matcher(String text) {
        return (text.length() < LONG_TEXT
                        ? pattern
                        : compile(alternatives.keySet().stream().filter(text::contains)))
                .matcher(text);
    }

    private static Stream<String> piecesOf(String secret) {
        return Stream.concat(Stream.of(secret), secret.lines())
                .map(String::strip)
                .filter(piece -> !piece.isEmpty());
    }

    private static String whereAssigned(String value, Set<String> keys) {
        String anyKey = keys.stream().map(Pattern::quote).collect(Collectors.joining("|"));
        String literal = Pattern.quote(value);
        return "(?=" + literal + ")(?<=(?:" + anyKey + ")[\"']? {0,4}[:=] {0,4}[\"']?)" + literal + WORD_END;
    }

    /** Masks the secrets, and reduces seals to plain masks. */
    public String mask(String text) {
        return replace(text, _ -> MASK, _ -> MASK);
    }

    String replace(String text, UnaryOperator<String> secret, Function<Seal, String> seal) {
        if (names.contains(text) || !(findsSecretIn(text) || text.contains(MASK))) {
            return text;
        }
        return matcher(text).replaceAll(match -> {
            String found = match.group();
            return Matcher.quoteReplacement(
                    match.group(3) != null
                            ? seal.apply(Seal.of(match))
                            : pieces.containsKey(found) ? secret.apply(found) : found);
        });
    }

    /**
     * Also replaces the given values, each as a whole and together with any secret that overlaps it.
     *
     * @param values in order
     */
    String replace(String text, List<Range> values, UnaryOperator<String> secret, Function<Seal, String> seal) {
        if (values.isEmpty()) {
            return replace(text, secret, seal);
        }
        List<Range> known = matcher(text)
                .results()
                .map(match -> new Range(match.start(), match.end()))
                .toList();
        StringBuilder replaced = new StringBuilder();
        int done = 0;
        for (Range value : values) {
            Range whole = known.stream().filter(value::overlaps).reduce(value, Range::union);
            if (whole.end() > done) {
                int start = Math.max(done, whole.start());
                String found = text.substring(start, whole.end());
                boolean masked =
                        found.equals(MASK) || Seal.PATTERN.matcher(found).matches();
                replaced.append(replace(text.substring(done, start), secret, seal))
                        .append(masked ? replace(found, secret, seal) : secret.apply(found));
                done = whole.end();
            }
        }
        return replaced.append(replace(text.substring(done), secret, seal)).toString();
    }

    /** Returns the texts that are masked. */
    Set<String> pieces() {
        return pieces.keySet();
    }

    boolean isDeclared(String piece) {
        return declared.contains(piece);
    }

    boolean isInferred(String piece) {
        return inferred.contains(piece);
    }

    boolean findsDeclaredIn(String text) {
        return declared.stream().anyMatch(text::contains);
    }

    boolean findsSecretIn(String text) {
        return pieces.keySet().stream().anyMatch(text::contains);
    }
}
