package dev.rappel.rehearsal;

import java.net.URI;
import java.util.List;
import java.util.regex.Pattern;

/** Validates the values of a manifest, which is untrusted input. Violations throw {@link IllegalArgumentException}. */
final class BundleSyntax {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.@:$-]{0,252}");
    private static final Pattern PATH = Pattern.compile("(/(?!\\.{1,2}(?:/|$))[^/\\p{Cntrl}]++)++");
    private static final int MAX_PATH_LENGTH = 4095;

    private BundleSyntax() {}

    static void require(boolean valid, String what, Object value) {
        if (!valid) {
            throw new IllegalArgumentException(
                    "invalid %s \"%s\"".formatted(what, String.valueOf(value).replaceAll("\\p{Cntrl}", "?")));
        }
    }

    /** Requires the name of a host, user, group or unit. */
    static void name(String what, String name) {
        require(NAME.matcher(name).matches(), what, name);
    }

    /** Requires an absolute, normalized path other than the root directory. */
    static void path(String what, String path) {
        require(path.length() <= MAX_PATH_LENGTH && PATH.matcher(path).matches(), what, path);
    }

    static void line(String what, String text) {
        require(text.matches("\\P{Cntrl}+"), what, text);
    }

    static List<String> urls(String what, List<String> urls) {
        require(!urls.isEmpty(), what, urls);
        for (String url : urls) {
            require(url.matches("(http|unix)s?://[^\\s,=]+") && URI.create(url).getScheme() != null, what, url);
        }
        return List.copyOf(urls);
    }
}
