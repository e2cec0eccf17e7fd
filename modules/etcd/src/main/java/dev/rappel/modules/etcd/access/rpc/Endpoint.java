package dev.rappel.modules.etcd.access.rpc;

import dev.rappel.engine.text.Failure;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The address at which a member serves clients.
 *
 * @param address the address as seen from the member's own host
 * @param name the host name or address that the member's certificate must be valid for
 * @param tls empty for plain HTTP
 * @param web the separate endpoint for non-gRPC requests, if any
 */
public record Endpoint(String address, int port, String name, Optional<EtcdClientTls> tls, Optional<Endpoint> web) {
    public static final int PORT = 2379;

    /** Returns the URL, such as {@code https://10.0.0.7:2379}. */
    public String url() {
        return (tls.isPresent() ? "https://" : "http://") + authority(address);
    }

    /** Returns the HTTP authority, {@code name:port}. */
    public String authority() {
        return authority(name);
    }

    private String authority(String host) {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    /** Whether a host name or address is a loopback or wildcard address. */
    public static boolean isLocal(String host) {
        return host.matches("localhost|127\\..*|0\\.0\\.0\\.0|::1?");
    }

    /** Whether the host of a member URL is a loopback or wildcard address. */
    public static boolean isLocalUrl(String url) {
        return isLocal(url.replaceFirst("^.*//\\[?(.*?)]?:[0-9]+/?$", "$1"));
    }

    /** The scheme, host and port of an etcd URL. */
    public record Url(boolean tls, String host, int port) {
        /**
         * Matches host and port. {@link URI} rejects host names with underscores, which etcd
         * accepts.
         */
        private static final Pattern SERVER = Pattern.compile("(?:\\[([^]]+)]|([A-Za-z0-9._-]+))(?::([0-9]{1,5}))?");

        /** Returns the URL as an option has it. */
        public String written() {
            return (tls ? "https://" : "http://") + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
        }

        public Url withHost(String other) {
            return new Url(tls, other, port);
        }

        public Url withTls() {
            return new Url(true, host, port);
        }

        /** Returns the HTTP and HTTPS URLs of an option's list. It may also name Unix sockets. */
        public static List<Url> allIn(String list) throws Failure {
            List<Url> urls = new ArrayList<>();
            for (String entry : list.split(",", -1)) {
                if (entry.strip().startsWith("http")) {
                    urls.add(parse(entry));
                }
            }
            return urls;
        }

        /** Returns the distinct hosts of these URLs, except loopback and wildcard addresses. */
        public static Set<String> routableHosts(List<Url> urls) {
            return urls.stream()
                    .map(Url::host)
                    .filter(name -> !isLocal(name))
                    .collect(Collectors.toCollection(LinkedHashSet::new));
        }

        public static Url parse(String text) throws Failure {
            try {
                URI uri = URI.create(text.strip());
                boolean https = "https".equals(uri.getScheme());
                Matcher server = SERVER.matcher(Objects.requireNonNullElse(uri.getRawAuthority(), ""));
                if (server.matches() && (https || "http".equals(uri.getScheme()))) {
                    String port = server.group(3);
                    return new Url(
                            https,
                            Objects.requireNonNullElse(server.group(1), server.group(2)),
                            port == null ? PORT : Integer.parseInt(port));
                }
            } catch (IllegalArgumentException e) {
                // reported below
            }
            throw Failure.of(Failure.Kind.USAGE, "\"" + text + "\" is not a valid member URL")
                    .help("use the form https://10.0.0.7:2379");
        }
    }
}
