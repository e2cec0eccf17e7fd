package dev.rappel.engine.text;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Decides from the name of a variable or key whether its value is a secret. */
public final class SecretNames {
    /** Rejects most names without splitting them. */
    private static final List<String> HINTS = List.of("pass", "pasw", "pwd", "secret", "token");

    private static final Pattern WORD_BREAK = Pattern.compile("[^A-Za-z]+|(?<=[a-z])(?=[A-Z])");

    /** Matches a name in snake case up to the end of its last word that names a secret, with usual typos. */
    private static final Pattern SECRET_WORD = Pattern.compile(".*(?:(?:pas{1,3}w[or]{0,2}d|passphrase|secret|token)s?"
            + "|(?<!by|com|sur)pass|_pwd|(?:api|private)_?key|client_key_data|masterauth|sst_auth)(?=_|$)");

    /** Words that make a name describe a secret instead of holding it, as in {@code password_file}. */
    private static final Set<String> ATTRIBUTES = Set.of("""
            age algorithm auth authentication backend changed check cmd command count days dest dir directory enable
            enabled encryption endpoint engine env exists expiration expire expires expiry file filename files format
            group header host id interval issuer kind label length lifetime limit location lock max method min mode
            mount name names namespace owner path paths period policy port prefix prompt provider ref regex required
            retries role scheme script size source src stat state status store timeout ttl type uri url user username
            users validity version""".split("\\s+"));

    /** Named like secrets, but not: a cluster's bootstrap token only tells clusters apart. */
    private static final Pattern EXEMPT =
            Pattern.compile("(?:.*_)?(?:initial_cluster_token|update_password|(?:num|max)_tokens)");

    /** Switches, the types of an {@code auth-token}, and file paths. */
    private static final Pattern SETTING =
            Pattern.compile("(?i:true|false|yes|no|on|off|none|null|~)|simple|jwt(?:,.*)?|~?(?:/[a-z0-9._-]+){2,}+/?");

    /** A name and its value, as in {@code tls_privatekey=server.key}. */
    private static final Pattern KEY_FILE = Pattern.compile("(?i:.*private_?key)=[a-z0-9._-]+\\.(?:key|pem)");

    /** A reference to a variable is not a secret, although its value may be. */
    private static final Pattern TEMPLATE = Pattern.compile("(?s)\\{\\{.*}}");

    private SecretNames() {}

    /** Whether this is the name of a password, secret or token. */
    public static boolean matches(String name) {
        if (!mayOccurIn(name)) {
            return false;
        }
        String words = String.join("_", WORD_BREAK.split(name)).toLowerCase(Locale.ROOT);
        var secret = SECRET_WORD.matcher(words);
        return secret.lookingAt()
                && !EXEMPT.matcher(words).matches()
                && List.of(words.substring(secret.end()).split("_", -1)).stream()
                        .noneMatch(ATTRIBUTES::contains);
    }

    /** Whether a value with this name is a secret. */
    public static boolean isSecret(String name, String value) {
        return !value.isBlank()
                && matches(name)
                && !isSetting(value)
                && !KEY_FILE.matcher(name + "=" + value).matches()
                && !TEMPLATE.matcher(value).matches();
    }

    /** Whether a value is a switch or a path, whatever its name. */
    public static boolean isSetting(String value) {
        return SETTING.matcher(value).matches();
    }

    /** Returns the name of an entry in a mapping. The entries of {@code passwords} are secrets, for example. */
    public static String ofEntry(String mapping, String key) {
        return matches(mapping) && !matches(key) ? mapping + "." + key : key;
    }

    /** Whether a text may contain the name of a secret. It must hold for every word of {@link #SECRET_WORD}. */
    static boolean mayOccurIn(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        // A loop, as this runs for every value that a template reads.
        for (String hint : HINTS) {
            if (lower.contains(hint)) {
                return true;
            }
        }
        if (lower.contains("key") && (lower.contains("api") || lower.contains("private") || lower.contains("client"))) {
            return true;
        }
        return lower.contains("auth") && (lower.contains("master") || lower.contains("sst"));
    }
}
