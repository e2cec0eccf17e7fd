package dev.rappel.e2e.kubernetes;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Base64;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An administrator's HTTP client for one API server. */
record ApiConnection(HttpClient http, URI server) implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(6);

    static ApiConnection open(Path kubeconfig, String address) throws IOException, GeneralSecurityException {
        HttpClient http = HttpClient.newBuilder()
                .sslContext(tls(Files.readString(kubeconfig)))
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(TIMEOUT)
                .build();
        return new ApiConnection(http, URI.create("https://" + address + ":6443"));
    }

    boolean isReady() throws InterruptedException {
        try {
            return http.send(request("/readyz").build(), HttpResponse.BodyHandlers.discarding())
                            .statusCode()
                    == 200;
        } catch (IOException e) {
            return false;
        }
    }

    /** Creates an object with only a name, and returns whether the server acknowledged it. */
    boolean create(String collection, String name) throws InterruptedException {
        HttpRequest post = request(collection)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"metadata\": {\"name\": \"" + name + "\"}}"))
                .build();
        try {
            return http.send(post, HttpResponse.BodyHandlers.discarding()).statusCode() == 201;
        } catch (IOException e) {
            return false;
        }
    }

    JsonNode list(String collection) throws IOException, InterruptedException {
        var response = http.send(request(collection).build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException(response.body());
        }
        return parse(response.body());
    }

    /** Returns the events after a resource version, one JSON object per line, until the server ends the watch. */
    Stream<String> watch(String collection, String version) throws IOException, InterruptedException {
        HttpRequest get = request(collection + "?watch=1&allowWatchBookmarks=true&resourceVersion=" + version)
                .build();
        return http.send(get, HttpResponse.BodyHandlers.ofLines()).body();
    }

    static JsonNode parse(String text) throws IOException {
        return JsonMapper.shared().readTree(text);
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(server.resolve(path)).timeout(TIMEOUT);
    }

    @Override
    public void close() {
        http.shutdownNow();
    }

    private static SSLContext tls(String kubeconfig) throws IOException, GeneralSecurityException {
        char[] password = {};
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, password);
        store.setCertificateEntry("ca", certificate(data(kubeconfig, "certificate-authority")));
        try (PEMParser key = new PEMParser(
                new StringReader(new String(data(kubeconfig, "client-key"), StandardCharsets.US_ASCII)))) {
            store.setKeyEntry(
                    "admin",
                    new JcaPEMKeyConverter()
                            .getKeyPair((PEMKeyPair) key.readObject())
                            .getPrivate(),
                    password,
                    new Certificate[] {certificate(data(kubeconfig, "client-certificate"))});
        }
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, password);
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    private static Certificate certificate(byte[] pem) throws GeneralSecurityException {
        return CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(pem));
    }

    private static byte[] data(String kubeconfig, String name) {
        return Base64.getDecoder()
                .decode(Pattern.compile(name + "-data: (\\S+)")
                        .matcher(kubeconfig)
                        .results()
                        .findFirst()
                        .orElseThrow()
                        .group(1));
    }
}
