package dev.rappel.modules.tls;

import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.net.Socket;
import java.nio.channels.ByteChannel;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/** The trusted CAs and the client certificate for TLS connections. */
public final class TlsSettings {
    private static final char[] NO_PASSWORD = {};

    private final SSLContext context;
    private final boolean verifiesServer;

    private TlsSettings(SSLContext context, boolean verifiesServer) {
        this.context = context;
        this.verifiesServer = verifiesServer;
    }

    /**
     * Creates the settings.
     *
     * @param trusted the certificates to trust; empty for Java's default trust store
     * @param clientChain the client certificate followed by its intermediates; empty for none
     * @param key the client's private key
     * @param verifiesServer whether to verify the server's certificate and name
     * @throws Failure of kind INVALID if these are inconsistent
     */
    public static TlsSettings of(
            List<X509Certificate> trusted,
            List<X509Certificate> clientChain,
            Optional<PrivateKey> key,
            boolean verifiesServer)
            throws Failure {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys(clientChain, key), trust(trusted, verifiesServer), null);
            return new TlsSettings(context, verifiesServer);
        } catch (GeneralSecurityException | IOException e) {
            throw Failure.of(Failure.Kind.INVALID, "cannot set up TLS with these certificates")
                    .why(String.valueOf(e.getMessage()))
                    .help("check that the key matches the certificate")
                    .cause(e);
        }
    }

    /**
     * Uses JKS for the in-memory store: PKCS#12 would spend 10,000 iterations encrypting each key.
     */
    private static KeyStore empty() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, NO_PASSWORD);
        return store;
    }

    private static KeyManager[] keys(List<X509Certificate> clientChain, Optional<PrivateKey> key)
            throws GeneralSecurityException, IOException {
        if (clientChain.isEmpty() || key.isEmpty()) {
            return new KeyManager[0];
        }
        KeyStore store = empty();
        store.setKeyEntry("own", key.get(), NO_PASSWORD, clientChain.toArray(Certificate[]::new));
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, NO_PASSWORD);
        return factory.getKeyManagers();
    }

    private static TrustManager[] trust(List<X509Certificate> trusted, boolean verifiesServer)
            throws GeneralSecurityException, IOException {
        if (!verifiesServer) {
            return new TrustManager[] {new TrustAllManager()};
        }
        KeyStore store = null;
        if (!trusted.isEmpty()) {
            store = empty();
            for (int i = 0; i < trusted.size(); i++) {
                store.setCertificateEntry("trusted" + i, trusted.get(i));
            }
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return factory.getTrustManagers();
    }

    /**
     * Starts TLS over a connection.
     *
     * @param name the server's name or address, which its certificate must match
     */
    public TlsChannel over(ByteChannel raw, String name, int port) throws IOException {
        SSLEngine engine = context.createSSLEngine(name, port);
        engine.setUseClientMode(true);
        if (verifiesServer) {
            SSLParameters parameters = engine.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            engine.setSSLParameters(parameters);
        }
        return TlsChannel.over(raw, engine);
    }

    /** Trusts every server, for {@code validate_certs: false}. */
    private static final class TrustAllManager extends X509ExtendedTrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
