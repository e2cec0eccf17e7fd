package dev.rappel.modules.net;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The target of a request.
 *
 * @param host a host name or IP address, without brackets
 * @param path including the query; never empty
 */
public record RequestTarget(URI uri, boolean tls, String host, int port, String path) {
    /**
     * Matches an authority, including names with {@code _}, which Docker and Windows use but {@link
     * URI} rejects.
     */
    private static final Pattern SERVER = Pattern.compile("(\\[[^]]+]|[A-Za-z0-9._-]+)(?::([0-9]{0,6}))?");

    /**
     * Parses a URL.
     *
     * @throws IllegalArgumentException if it is not a valid http or https URL
     */
    public static RequestTarget of(String url) {
        URI uri;
        try {
            uri = new URI(url);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(
                    "`url` is not a valid URL: " + e.getReason() + " at " + (e.getIndex() + 1), e);
        }
        String scheme = uri.getScheme() == null ? "" : uri.getScheme().toLowerCase(Locale.ROOT);
        if (!scheme.equals("http") && !scheme.equals("https")) {
            throw new IllegalArgumentException("`url` must start with `http://` or `https://`");
        }
        String authority = uri.getRawAuthority() == null ? "" : uri.getRawAuthority();
        if (authority.indexOf('@') >= 0) {
            throw new IllegalArgumentException(
                    "`url` must not contain a user: use an `Authorization` entry in `headers`");
        }
        Matcher server = SERVER.matcher(authority);
        if (!server.matches()) {
            throw new IllegalArgumentException(
                    authority.isEmpty() ? "`url` has no host" : "`" + authority + "` is not a valid host");
        }
        String host = server.group(1);
        boolean tls = scheme.equals("https");
        String written = Objects.requireNonNullElse(server.group(2), "");
        int port = written.isEmpty() ? (tls ? 443 : 80) : Integer.parseInt(written);
        if (port < 1 || port > 65535) {
            throw new IllegalArgumentException("the port in `url` must be 1 to 65535");
        }
        String path = uri.getRawPath() == null ? "" : uri.getRawPath();
        String query = uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery();
        return new RequestTarget(
                uri,
                tls,
                host.startsWith("[") ? host.substring(1, host.length() - 1) : host,
                port,
                (path.isEmpty() ? "/" : path) + query);
    }

    /**
     * Returns the target for a path on a server.
     *
     * @param host a host name or IP address, without brackets
     * @param path starts with a slash, and is already percent-encoded
     */
    public static RequestTarget of(boolean tls, String host, int port, String path) {
        URI uri = URI.create((tls ? "https://" : "http://") + authority(tls, host, port) + path);
        return new RequestTarget(uri, tls, host, port, path);
    }

    /** The value of the Host header. */
    public String authority() {
        return authority(tls, host, port);
    }

    private static String authority(boolean tls, String host, int port) {
        String name = host.contains(":") ? "[" + host + "]" : host;
        return port == (tls ? 443 : 80) ? name : name + ":" + port;
    }

    /**
     * Resolves the target of a redirect.
     *
     * @throws IllegalArgumentException if the location is invalid
     */
    public RequestTarget to(String location) {
        return of(uri.resolve(location).toString());
    }

    public boolean sameServer(RequestTarget other) {
        return tls == other.tls && port == other.port && host.equalsIgnoreCase(other.host);
    }
}
