package dev.rappel.engine.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a journal holds about one use of a lookup, and its stored form.
 *
 * @param generated whether the lookup has generated a secret
 */
public record RecordedLookup(boolean generated, Content content) {
    private static final String GENERATED = "generated ";
    private static final Pattern KEPT = Pattern.compile("(\\w+):(plain|secret):([\\w=-]*)");
    private static final Pattern DIGEST = Pattern.compile("digest (\\w+) (\\w+)( not kept)?");

    public sealed interface Content {
        String stored();
    }

    /** The result itself. Its stored form is one word, which the journal seals as a secret. */
    public record Kept(String use, boolean secret, String json) implements Content {
        @Override
        public String stored() {
            return use
                    + (secret ? ":secret:" : ":plain:")
                    + Base64.getUrlEncoder().encodeToString(json.getBytes(UTF_8));
        }
    }

    /**
     * Keyed digests of a use and its result.
     *
     * @param kept whether another record has the result itself
     */
    public record Digest(String use, String result, boolean kept) implements Content {
        @Override
        public String stored() {
            return "digest " + use + " " + result + (kept ? "" : " not kept");
        }
    }

    /** A sealed result that could not be restored. */
    public record Unreadable(String stored) implements Content {}

    public static RecordedLookup parse(String stored) {
        boolean generated = stored.startsWith(GENERATED);
        return new RecordedLookup(generated, content(generated ? stored.substring(GENERATED.length()) : stored));
    }

    private static Content content(String stored) {
        Matcher kept = KEPT.matcher(stored);
        if (kept.matches()) {
            String json = new String(Base64.getUrlDecoder().decode(kept.group(3)), UTF_8);
            return new Kept(kept.group(1), kept.group(2).equals("secret"), json);
        }
        Matcher digest = DIGEST.matcher(stored);
        return digest.matches()
                ? new Digest(digest.group(1), digest.group(2), digest.group(3) == null)
                : new Unreadable(stored);
    }

    public String stored() {
        return (generated ? GENERATED : "") + content.stored();
    }
}
