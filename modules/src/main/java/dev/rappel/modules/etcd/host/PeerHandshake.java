package dev.rappel.modules.etcd.host;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.rpc.Endpoint;
import dev.rappel.modules.etcd.rpc.ListedMember;
import dev.rappel.modules.tls.TlsSettings;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.charset.StandardCharsets;
import java.security.PrivateKey;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/**
 * Greets another member as this one will once it is restarted: from its host, with the certificates
 * that are on its disk now. The other one answers with the authorities that it has in memory, which
 * etcd reads only when it starts, so no file tells them.
 *
 * @param chain what this member shows of itself
 * @param key of the chain's first certificate
 * @param trusted the authorities by which it will know others; empty where any will do
 */
public record PeerHandshake(
        List<X509Certificate> chain, PrivateKey key, List<X509Certificate> trusted) {
    private static final Duration DEADLINE = Duration.ofSeconds(5);
    private static final String UNKNOWN_AUTHORITY = "unknown authority";

    /** The message of Java for an alert that the other side has sent (RFC 8446, section 6). */
    private static final Pattern ALERT =
            Pattern.compile(
                    "(?i)received fatal alert: (\\w*(?:certificate|unknown_ca|access)\\w*)");

    /** The side that refuses. */
    public enum Refused {
        THIS_ONE,
        THE_OTHER
    }

    /**
     * @param why in the words of TLS
     * @param isForDate whether the other member reports this one's certificate or CA as expired
     */
    public record Refusal(Refused who, String why, boolean isForDate) {}

    public PeerHandshake {
        chain = List.copyOf(chain);
        trusted = List.copyOf(trusted);
    }

    /** The same with authorities by which others are known. */
    PeerHandshake trusting(List<X509Certificate> authorities) {
        return new PeerHandshake(chain, key, authorities);
    }

    /** Never the key. */
    @Override
    public String toString() {
        return "a handshake with another member";
    }

    /**
     * The reason why the two would not speak; empty where they would, and where nobody can tell.
     */
    public Optional<Refusal> with(HostAccess host, ListedMember other)
            throws Failure, InterruptedException {
        for (String written : other.peerUrls()) {
            Endpoint.Url url = Endpoint.Url.parse(written);
            if (!url.tls()) {
                continue;
            }
            try (ByteChannel raw = host.connect(url.host(), url.port(), DEADLINE)) {
                return refusal(raw, url);
            } catch (IOException e) {
                // It ends as it likes once the question is answered.
            } catch (Failure away) {
                if (away.kind() == Failure.Kind.UNREACHABLE) {
                    throw away;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Refusal> refusal(ByteChannel raw, Endpoint.Url url) throws Failure {
        Thread late = Thread.ofVirtual().start(() -> closeLater(raw));
        try {
            greet(raw, url);
            return Optional.empty();
        } catch (EOFException ended) {
            return Optional.empty(); // it may be about to stop
        } catch (SSLException e) {
            Matcher alert = ALERT.matcher(String.valueOf(e.getMessage()));
            if (alert.find()) {
                // Java shows no certificate to those who name only other authorities.
                String why =
                        alert.group(1).equalsIgnoreCase("certificate_required")
                                ? UNKNOWN_AUTHORITY
                                : alert.group(1).replace('_', ' ');
                return Optional.of(
                        new Refusal(
                                Refused.THIS_ONE,
                                why,
                                alert.group(1).equalsIgnoreCase("certificate_expired")));
            }
            return ofCertificate(e).map(why -> new Refusal(Refused.THE_OTHER, why, false));
        } catch (IOException e) {
            return Optional.empty();
        } finally {
            late.interrupt();
        }
    }

    /** Closes the connection after a while; a reader of a closed one has waited for long enough. */
    private static void closeLater(ByteChannel raw) {
        try {
            Thread.sleep(DEADLINE);
            raw.close();
        } catch (InterruptedException | IOException e) {
            // It was answered before, or is closed already.
        }
    }

    /**
     * Sends a request after the handshake: with TLS 1.3 a refusal comes only in the place of its
     * answer.
     */
    private void greet(ByteChannel raw, Endpoint.Url url) throws Failure, IOException {
        TlsSettings client = TlsSettings.of(trusted, chain, Optional.of(key), !trusted.isEmpty());
        try (ByteChannel tls = client.over(raw, url.host(), url.port())) {
            String question =
                    "GET /version HTTP/1.1\r\nHost: "
                            + url.host()
                            + "\r\nConnection: close\r\n\r\n";
            tls.write(ByteBuffer.wrap(question.getBytes(StandardCharsets.ISO_8859_1)));
            var _ = tls.read(ByteBuffer.allocate(1 << 10));
        }
    }

    /** The fault that was found in the other one's certificate; empty where it was none. */
    private static Optional<String> ofCertificate(Throwable thrown) {
        Optional<String> found = Optional.empty();
        for (Throwable t = thrown; t != null; t = t.getCause()) {
            if (t instanceof CertificateExpiredException) {
                return Optional.of("certificate expired");
            } else if (t instanceof CertPathBuilderException) {
                return Optional.of(UNKNOWN_AUTHORITY);
            } else if (t instanceof CertificateException
                    || t instanceof CertPathValidatorException) {
                found = Optional.of(String.valueOf(t.getMessage()));
            }
        }
        return found;
    }
}
