package dev.rappel.engine.download;

import dev.rappel.engine.platform.PemReader;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** The proxy and the trusted CAs that the control machine's environment sets for downloads. */
public final class NetworkSettings {
    /** The trust stores of Debian, Red Hat, SUSE and Alpine. The bundled Java runtime knows none of them. */
    private static final List<String> SYSTEM_BUNDLES = List.of(
            "/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/tls/certs/ca-bundle.crt",
            "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
            "/etc/ssl/ca-bundle.pem",
            "/etc/ssl/cert.pem");

    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;
    private static final int MAX_PORT = 65535;

    private final Map<String, String> environment;

    public NetworkSettings(Map<String, String> environment) {
        this.environment = environment;
    }

    Optional<HttpProxy> proxy(URI target) throws Failure {
        boolean https = target.getScheme().equalsIgnoreCase("https");
        String name = https ? "https_proxy" : "http_proxy";
        Optional<String> proxy = variable(name, name.toUpperCase(Locale.ROOT));
        NoProxy exceptions = new NoProxy(variable("no_proxy", "NO_PROXY").orElse(""));
        return proxy.isEmpty() || exceptions.matches(target.getHost(), port(target, https ? HTTPS_PORT : HTTP_PORT))
                ? Optional.empty()
                : Optional.of(parseProxy(name, proxy.get()));
    }

    private static HttpProxy parseProxy(String name, String written) throws Failure {
        try {
            UrlParts parts = UrlParts.of(written.contains("://") ? written : "http://" + written);
            // URI finds no host in a name with an underscore, which resolvers accept.
            URI uri = URI.create(parts.url().replace('_', 'x'));
            if (uri.getScheme().equalsIgnoreCase("http") && uri.getHost() != null && uri.getPort() <= MAX_PORT) {
                int start = uri.toString().indexOf(uri.getHost(), "http://".length());
                return new HttpProxy(
                        parts.url().substring(start, start + uri.getHost().length()),
                        port(uri, HTTP_PORT),
                        parts.credentials().map(UrlParts.Credentials::basic));
            }
        } catch (IllegalArgumentException _) {
            // Reported below, without the exception's message, which may quote the password.
        }
        throw Failure.of(Failure.Kind.INVALID, name + " does not name an HTTP proxy")
                .help("set it to http://[USER:PASSWORD@]HOST:PORT, with special characters percent-encoded");
    }

    private static int port(URI uri, int otherwise) {
        return uri.getPort() < 0 ? otherwise : uri.getPort();
    }

    /** Trusts the system's CAs and those in {@code SSL_CERT_FILE}, or Java's if there are none. */
    Optional<SSLContext> tls() throws Failure {
        List<X509Certificate> trusted = new ArrayList<>();
        Optional<String> own = variable("SSL_CERT_FILE");
        if (own.isPresent()) {
            try {
                trusted.addAll(PemReader.readBundle(LocalPaths.of(own.get())).certificates());
            } catch (Failure e) {
                throw e.help("set SSL_CERT_FILE to a PEM file with CA certificates, or unset it");
            }
        }
        Optional<Path> system = SYSTEM_BUNDLES.stream()
                .map(Path::of)
                .filter(bundle -> Files.isReadable(bundle) && bundle.toFile().length() > 0)
                .findFirst();
        if (system.isPresent()) {
            trusted.addAll(PemReader.readBundle(system.get()).certificates());
        }
        return trusted.isEmpty() ? Optional.empty() : Optional.of(trusting(trusted));
    }

    private static SSLContext trusting(List<X509Certificate> certificates) {
        try {
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            for (X509Certificate certificate : certificates) {
                store.setCertificateEntry("ca" + store.size(), certificate);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("this Java runtime cannot set up TLS", e);
        }
    }

    private Optional<String> variable(String... names) {
        return Stream.of(names)
                .map(name -> environment.getOrDefault(name, "").strip())
                .filter(value -> !value.isEmpty())
                .findFirst();
    }
}
