package dev.rappel.engine.ssh.keys;

import java.util.regex.Pattern;

/** OpenSSH's host name patterns, in which {@code *} matches any text and {@code ?} one character. */
public final class NamePattern {
    private NamePattern() {}

    public static boolean isLiteral(String pattern) {
        return pattern.indexOf('*') < 0 && pattern.indexOf('?') < 0;
    }

    public static boolean matches(String pattern, String name) {
        if (isLiteral(pattern)) {
            return pattern.equals(name);
        }
        StringBuilder regex = new StringBuilder();
        for (int i = 0; i < pattern.length(); i++) {
            char c = pattern.charAt(i);
            regex.append(c == '*' ? ".*" : c == '?' ? "." : Pattern.quote(String.valueOf(c)));
        }
        return Pattern.matches(regex.toString(), name);
    }
}
