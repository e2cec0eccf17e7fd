package dev.rappel.engine.text;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the parts of a URL that grant access: its credentials, and a query that is signed or has a token. */
public final class UrlSecrets {
    private static final Pattern URL =
            Pattern.compile("(?i)[a-z][a-z0-9+.:-]*://(?:([^/?#\\s]*)@)?[^?#\\s]*(?:\\?([^#\\s]*))?(?:#\\S*)?");
    private static final Pattern SIGNATURE = Pattern.compile("(?i)sig|jwt|hmac|.*(?:signature|credential)");

    /** Unlike {@link #URL}, this allows for a password with characters that should have been escaped. */
    private static final Pattern CREDENTIALS_IN_TEXT =
            Pattern.compile("(?<=[a-zA-Z0-9]):(?://|\\\\/\\\\/)([^/\\s\"]{1,512})@");

    /** A password with a slash, as Base64 has them. What follows a host's colon otherwise is a port. */
    private static final Pattern SLASHED_CREDENTIALS_IN_TEXT =
            Pattern.compile("(?<=[a-zA-Z0-9])://([\\w.-]{1,64}:(?![0-9]*/|\\$)[^@\\s\"]{1,512})@(?!sha256:)");

    private static final Pattern QUERY_IN_TEXT = Pattern.compile("(?<=[a-zA-Z0-9])://[^?\\s]{1,2048}+\\?([^\\s\"']++)");

    /** A password that a shell fills in, which a reviewer needs to see. */
    private static final Pattern SHELL_VARIABLE = Pattern.compile("[^:]*:\\$(?:[A-Z_]+|\\{\\w+})");

    /** A user name without a password is taken for a token if it is long, or mixes digits in with its letters. */
    private static final Pattern TOKEN = Pattern.compile(".{16,}|(?=.{8}).*[0-9][a-zA-Z].*");

    private UrlSecrets() {}

    /** Returns the secret parts of a text that is a URL; none for any other text. */
    public static List<String> in(String text) {
        // This runs for every value that a template reads.
        if (!mayOccurIn(text) || text.contains("{{")) {
            return List.of();
        }
        Matcher url = URL.matcher(text.strip());
        if (!url.matches()) {
            return List.of();
        }
        List<String> secrets = new ArrayList<>();
        String userInfo = url.group(1);
        if (userInfo != null && isCredential(userInfo)) {
            secrets.add(userInfo);
        }
        String query = url.group(2);
        if (query != null && grantsAccess(query)) {
            secrets.add(query);
        }
        return Collections.unmodifiableList(secrets);
    }

    /** Reports the start and the end of each secret part of the URLs in a text, which need not parse. */
    public static void placesIn(String text, BiConsumer<Integer, Integer> place) {
        if (!mayOccurIn(text)) {
            return;
        }
        Stream.concat(
                        Stream.of(CREDENTIALS_IN_TEXT, SLASHED_CREDENTIALS_IN_TEXT)
                                .flatMap(
                                        credentials -> credentials.matcher(text).results())
                                .filter(url -> isCredential(url.group(1))),
                        QUERY_IN_TEXT.matcher(text).results().filter(url -> grantsAccess(url.group(1))))
                .filter(url -> !url.group(1).contains("{{"))
                .forEach(url -> place.accept(url.start(1), url.end(1)));
    }

    private static boolean mayOccurIn(String text) {
        return (text.contains("://") || text.contains(":\\/")) && (text.contains("@") || text.contains("?"));
    }

    private static boolean isCredential(String userInfo) {
        return (userInfo.contains(":") || TOKEN.matcher(userInfo).matches())
                && !SHELL_VARIABLE.matcher(userInfo).matches();
    }

    private static boolean grantsAccess(String query) {
        return Stream.of(query.split("&", -1))
                .map(parameter -> parameter.split("=", 2)[0])
                .anyMatch(name ->
                        SecretNames.matches(name) || SIGNATURE.matcher(name).matches());
    }
}
