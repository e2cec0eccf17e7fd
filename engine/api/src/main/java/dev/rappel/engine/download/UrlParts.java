package dev.rappel.engine.download;

import dev.rappel.engine.value.Value;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A URL without its credentials, and those credentials. */
public record UrlParts(String url, Optional<Credentials> credentials) {
    private static final Pattern NETWORK = Pattern.compile("(?i)((?:https?|ftp)://)(?:([^/?#\\s]*)@)?([^/?#\\s]+\\S*)");
    private static final Pattern FILE = Pattern.compile("file:(?://(?:localhost)?)?(/[^\\n\\x00]*)");

    /** A user name and password. */
    public record Credentials(String user, String password) {
        public Credentials {
            if (user.contains(":") || !(user + password).matches("[^\\x00-\\x08\\x0a-\\x1f]*")) {
                throw new IllegalArgumentException(
                        "`url_username` and `url_password` must each be a single line, and `url_username` must not contain `:`");
            }
        }

        /** Returns the credentials that a task gives, or else those in its URL. */
        public static Optional<Credentials> of(Optional<String> user, Optional<String> password, UrlParts url) {
            return user.filter(name -> !name.isEmpty())
                    .map(name -> new Credentials(name, password.orElse("")))
                    .or(url::credentials);
        }

        /** The value of an Authorization header. */
        public String basic() {
            return "Basic "
                    + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public String toString() {
            return user + ":" + Value.Secret.MASK;
        }
    }

    /** Parses an http, https, ftp or file URL. A file URL becomes {@code file://} and its decoded path. */
    public static UrlParts of(String written) {
        Matcher file = FILE.matcher(written.strip());
        if (file.matches()) {
            return new UrlParts("file://" + decode(file.group(1)), Optional.empty());
        }
        Matcher network = NETWORK.matcher(written.strip());
        if (!network.matches()) {
            throw new IllegalArgumentException(
                    "a URL must start with `http://`, `https://`, `ftp://` or `file:///` and contain no spaces");
        }
        return new UrlParts(
                network.group(1) + network.group(3),
                Optional.ofNullable(network.group(2))
                        .map(userInfo -> userInfo.split(":", 2))
                        .map(parts -> new Credentials(decode(parts[0]), parts.length == 2 ? decode(parts[1]) : "")));
    }

    private static String decode(String text) {
        return URLDecoder.decode(
                text.replace("+", "%2B").replaceAll("%(?!\\p{XDigit}{2})", "%25"), StandardCharsets.UTF_8);
    }
}
