package dev.rappel.rehearsal;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An advertised TCP URL. {@link URI} cannot parse it, because it rejects host names with underscores.
 *
 * @param host a name or an address, without brackets
 */
record MemberUrl(String scheme, String host, int port) {
    private static final Pattern URL = Pattern.compile("(https?)://\\[?([\\w.:-]+?)]?:(\\d{1,5})/?");

    /** Parses the URLs, skipping Unix sockets. */
    static List<MemberUrl> parse(List<String> urls) {
        return urls.stream()
                .map(URL::matcher)
                .filter(Matcher::matches)
                .map(url -> new MemberUrl(url.group(1), url.group(2), Integer.parseInt(url.group(3))))
                .toList();
    }

    boolean isTls() {
        return scheme.equals("https");
    }

    MemberUrl at(String otherHost) {
        return new MemberUrl(scheme, otherHost, port);
    }

    String authority() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    @Override
    public String toString() {
        return scheme + "://" + authority();
    }
}
