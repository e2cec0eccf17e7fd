package dev.rappel.modules.etcd.format.config;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Expands unit specifiers (such as {@code %H}) and environment variables as systemd does. Unknown ones are left
 * unexpanded.
 */
final class SpecifierExpansion {
    /** The specifiers that have the same value in every system unit. */
    private static final Map<String, String> FIXED_SPECIFIERS = Map.of(
            "%",
            "%",
            "t",
            "/run",
            "S",
            "/var/lib",
            "C",
            "/var/cache",
            "L",
            "/var/log",
            "E",
            "/etc",
            "T",
            "/tmp",
            "V",
            "/var/tmp");

    private static final String NAME = "[A-Za-z_][A-Za-z0-9_]*";
    private static final Pattern BARE_VARIABLE = Pattern.compile("\\$(" + NAME + ")");
    private static final Pattern BRACED_VARIABLE = Pattern.compile("\\$(?:\\$|\\{(" + NAME + ")})");
    private static final Pattern UNEXPANDED = Pattern.compile("\\$[{A-Za-z_]|%[A-Za-z]");

    private SpecifierExpansion() {}

    /**
     * Returns the variable's name if the argument is exactly {@code $NAME}, which expands to zero
     * or more arguments.
     */
    static Optional<String> variable(UnitWord word) {
        Matcher whole = BARE_VARIABLE.matcher(word.value());
        return whole.matches() ? Optional.of(whole.group(1)) : Optional.empty();
    }

    /**
     * Expands the specifiers.
     *
     * @param known the host-specific values
     */
    static String specifiers(String text, Map<String, String> known) {
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            String letter = i + 1 < text.length() ? text.substring(i + 1, i + 2) : "";
            String value = known.getOrDefault(letter, FIXED_SPECIFIERS.get(letter));
            if (text.charAt(i) == '%' && value != null) {
                out.append(value);
                i++;
            } else {
                out.append(text.charAt(i));
            }
        }
        return out.toString();
    }

    /** Expands the variables inside a command-line argument. */
    static String variables(String text, Map<String, String> environment) {
        return BRACED_VARIABLE
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(1) == null ? "$" : environment.getOrDefault(found.group(1), found.group())));
    }

    /** Whether the value appears to contain an unexpanded variable or specifier. */
    static boolean hasUnexpanded(String value) {
        return UNEXPANDED.matcher(value).find();
    }
}
