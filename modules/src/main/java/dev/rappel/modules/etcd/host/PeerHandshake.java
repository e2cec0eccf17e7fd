package dev.rappel.modules.etcd.host;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.rpc.Endpoint;
import dev.rappel.modules.etcd.rpc.ListedMember;
import dev.rappel.modules.tls.TlsSettings;
import java.security.PrivateKey;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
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

    /** The kind of a refusal. */
    public enum Cause {
        /** The other member reports this one's certificate or CA as expired. */
        EXPIRED,
        /** Any other TLS error about a certificate. */
        CERTIFICATE,
        /** The connection was closed after the handshake, as when etcd's SAN or CRL check fails. */
        CLOSED
    }

    /**
     * @param why the reason, for messages
     */
    public record Refusal(Refused who, String why, Cause cause) {}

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
     * Returns why either side refuses the other; empty if they connect, or if there is no answer.
     */
    public Optional<Refusal> with(HostAccess host, ListedMember other)
            throws Failure, InterruptedException {
        TlsSettings tls = tlsSettings();
        for (String written : other.peerUrls()) {
            Endpoint.Url url = Endpoint.Url.parse(written);
            if (!url.tls()) {
                continue;
            }
            PeerProbe.Result result = PeerProbe.run(host, url, tls);
            if (result instanceof PeerProbe.Refused) {
                // A member that is shutting down closes connections too, but not twice.
                result = PeerProbe.run(host, url, tls);
            }
            if (result instanceof PeerProbe.Refused(Refusal refusal)) {
                return Optional.of(refusal);
            }
            if (result instanceof PeerProbe.Accepted) {
                break;
            }
        }
        return Optional.empty();
    }

    TlsSettings tlsSettings() throws Failure {
        return TlsSettings.of(trusted, chain, Optional.of(key), !trusted.isEmpty());
    }

    /** The refusal that a TLS error stands for; empty if it is not about a certificate. */
    static Optional<Refusal> refusalIn(SSLException error) {
        Matcher alert = ALERT.matcher(String.valueOf(error.getMessage()));
        if (!alert.find()) {
            return ofCertificate(error)
                    .map(why -> new Refusal(Refused.THE_OTHER, why, Cause.CERTIFICATE));
        }
        String name = alert.group(1).toLowerCase(Locale.ROOT);
        // Java presents no certificate to a server that names only other CAs.
        return Optional.of(
                new Refusal(
                        Refused.THIS_ONE,
                        name.equals("certificate_required")
                                ? UNKNOWN_AUTHORITY
                                : name.replace('_', ' '),
                        name.equals("certificate_expired") ? Cause.EXPIRED : Cause.CERTIFICATE));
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
