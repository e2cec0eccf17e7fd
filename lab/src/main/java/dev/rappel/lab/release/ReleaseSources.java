package dev.rappel.lab.release;

import dev.rappel.engine.download.NetworkSettings;
import dev.rappel.engine.text.Failure;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The sources that a store tries, in order, for a release that it does not have. */
record ReleaseSources(List<ReleaseSource> inOrder) {
    /** The environment variable that specifies a directory or mirror. */
    static final String VARIABLE = "RAPPEL_RELEASES";

    ReleaseSources {
        inOrder = List.copyOf(inOrder);
    }

    /**
     * Returns all sources in the order in which they are tried: the user's directory or mirror, the official
     * downloads, Go modules and Debian's packages.
     *
     * @param etcd the base URL of the official downloads
     * @throws Failure USAGE if the user's source is neither a directory nor a mirror URL
     */
    static ReleaseSources of(Map<String, String> environment, URI etcd, ReleaseTimeouts timeouts, GoBuildCache goCache)
            throws Failure {
        List<ReleaseSource> all = new ArrayList<>();
        NetworkSettings network = new NetworkSettings(environment);
        String named = environment.getOrDefault(VARIABLE, "").strip();
        if (!named.isEmpty()) {
            all.add(named(named, timeouts, network));
        }
        all.add(MirrorReleaseSource.ofEtcd(etcd, timeouts, network));
        all.add(new GoReleaseSource(timeouts.build(), goCache));
        all.add(new DebianReleaseSource(timeouts.build()));
        return new ReleaseSources(all);
    }

    private static ReleaseSource named(String text, ReleaseTimeouts timeouts, NetworkSettings network) throws Failure {
        int colon = text.indexOf(':');
        String scheme = colon < 0 ? "" : text.substring(0, colon).toLowerCase(Locale.ROOT);
        if (!scheme.matches("[a-z][a-z0-9+.-]*")) {
            return new DirectoryReleaseSource(Path.of(text).toAbsolutePath().normalize());
        }
        try {
            URI uri = new URI(text);
            boolean plain = uri.getRawQuery() == null && uri.getRawFragment() == null;
            if (scheme.equals("file") && plain) {
                return new DirectoryReleaseSource(
                        Path.of(uri.getPath()).toAbsolutePath().normalize());
            }
            if ((scheme.equals("http") || scheme.equals("https")) && plain && uri.getHost() != null) {
                return MirrorReleaseSource.ofUser(uri, timeouts, network);
            }
        } catch (URISyntaxException e) {
            // The parser's message would repeat the URL, which may contain a password.
            throw unusable();
        }
        throw unusable();
    }

    private static Failure unusable() {
        return Failure.of(Failure.Kind.USAGE, VARIABLE + " is neither a directory nor a mirror URL")
                .help("use a directory, or a URL without a query string, such as https://mirror.example/etcd");
    }
}
