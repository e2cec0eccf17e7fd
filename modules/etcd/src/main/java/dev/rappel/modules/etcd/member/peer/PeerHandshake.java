package dev.rappel.modules.etcd.member.peer;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.format.tls.MemberTls;
import dev.rappel.modules.etcd.format.tls.TlsRole;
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
 * Performs a TLS handshake with a peer as this member would after a restart, that is, from its host and with the
 * certificates now on disk. The result cannot be predicted from the files, because the peer uses the CAs that it
 * loaded at startup.
 *
 * @param chain this member's certificate chain
 * @param key the private key of the first certificate
 * @param trusted the CAs that verify the peer; empty to skip verification
 */
public record PeerHandshake(List<X509Certificate> chain, PrivateKey key, List<X509Certificate> trusted) {

    private static final String UNKNOWN_AUTHORITY = "unknown authority";

    /** Matches Java's message for a TLS alert received from the peer (RFC 8446, section 6). */
    private static final Pattern ALERT =
            Pattern.compile("(?i)received fatal alert: (\\w*(?:certificate|unknown_ca|access)\\w*)");

    /** The side whose certificate is rejected. */
    public enum Refused {
        THIS_ONE,
        THE_OTHER
    }

    /** Why a certificate is rejected. */
    public enum Cause {
        /** The peer reports that this member's certificate or CA has expired. */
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

    /** Returns the handshake of a member in a role; empty if it has no usable certificate and key for it. */
    public static Optional<PeerHandshake> of(MemberTls tls, TlsRole role) {
        return tls.identity(role).map(own -> new PeerHandshake(own.chain(), own.key(), tls.cas(role.side())));
    }

    /** Returns a copy that trusts these CAs. */
    public PeerHandshake withTrustedCas(List<X509Certificate> caCertificates) {
        return new PeerHandshake(chain, key, caCertificates);
    }

    /** Omits the private key. */
    @Override
    public String toString() {
        return "a handshake with another member";
    }

    /**
     * Returns why either side refuses the other; empty if they connect, or if there is no answer.
     */
    public Optional<Refusal> with(HostAccess host, ListedMember other) throws Failure, InterruptedException {
        TlsSettings tls = tlsSettings();
        for (String written : other.peerUrls()) {
            Endpoint.Url url = Endpoint.Url.parse(written);
            if (!url.tls()) {
                continue;
            }
            PeerProbe.Result result = PeerProbe.run(host, url, () -> tls);
            if (result instanceof PeerProbe.Refused) {
                // A member that is shutting down closes connections too, but not twice.
                result = PeerProbe.run(host, url, () -> tls);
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

    /** Returns the settings of a member that may have no certificate. */
    static TlsSettings tlsSettings(Optional<PeerHandshake> handshake) throws Failure {
        return handshake.isPresent()
                ? handshake.get().tlsSettings()
                : TlsSettings.of(List.of(), List.of(), Optional.empty(), false);
    }

    TlsSettings tlsSettings() throws Failure {
        return TlsSettings.of(trusted, chain, Optional.of(key), !trusted.isEmpty());
    }

    /** Converts a TLS error to a refusal; empty if the error is not about a certificate. */
    static Optional<Refusal> refusalIn(SSLException error) {
        Matcher alert = ALERT.matcher(String.valueOf(error.getMessage()));
        if (!alert.find()) {
            return ofCertificate(error).map(why -> new Refusal(Refused.THE_OTHER, why, Cause.CERTIFICATE));
        }
        String name = alert.group(1).toLowerCase(Locale.ROOT);
        // Java presents no certificate to a server that names only other CAs.
        return Optional.of(new Refusal(
                Refused.THIS_ONE,
                name.equals("certificate_required") ? UNKNOWN_AUTHORITY : name.replace('_', ' '),
                name.equals("certificate_expired") ? Cause.EXPIRED : Cause.CERTIFICATE));
    }

    /** Returns why the peer's certificate failed validation; empty for any other error. */
    private static Optional<String> ofCertificate(Throwable thrown) {
        Optional<String> found = Optional.empty();
        for (Throwable t = thrown; t != null; t = t.getCause()) {
            if (t instanceof CertificateExpiredException) {
                return Optional.of("certificate expired");
            } else if (t instanceof CertPathBuilderException) {
                return Optional.of(UNKNOWN_AUTHORITY);
            } else if (t instanceof CertificateException || t instanceof CertPathValidatorException) {
                found = Optional.of(String.valueOf(t.getMessage()));
            }
        }
        return found;
    }
}
