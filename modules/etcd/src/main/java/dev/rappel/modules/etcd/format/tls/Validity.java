package dev.rappel.modules.etcd.format.tls;

import dev.rappel.modules.tls.CaConstraints;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.security.auth.x500.X500Principal;

/** Decides when certificates stop working. A file may hold surplus certificates, whose expiry harms nobody. */
public final class Validity {
    private static final Comparator<X509Certificate> BY_END = Comparator.comparing(Validity::end);

    private Validity() {}

    public static Instant end(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }

    public static Instant start(X509Certificate certificate) {
        return certificate.getNotBefore().toInstant();
    }

    public static boolean hasExpired(X509Certificate certificate, Instant now) {
        return end(certificate).isBefore(now);
    }

    /**
     * Returns the certificate whose expiry ends a chain: its leaf, or an intermediate without which it is not trusted.
     *
     * @param cas those that verify it; empty if they are unknown
     */
    public static X509Certificate limitOfChain(List<X509Certificate> chain, List<X509Certificate> cas) {
        X509Certificate limit = chain.getFirst();
        Set<X500Principal> seen = new HashSet<>();
        X500Principal issuer = limit.getIssuerX500Principal();
        while (seen.add(issuer) && named(issuer, cas).isEmpty()) {
            // A verifier takes its root from its own CAs, never from the chain.
            Optional<X509Certificate> next = named(issuer, chain).stream()
                    .filter(ca -> !CaConstraints.isRoot(ca))
                    .max(BY_END);
            if (next.isEmpty()) {
                break;
            }
            limit = Collections.min(List.of(limit, next.get()), BY_END);
            issuer = next.get().getIssuerX500Principal();
        }
        return limit;
    }

    /**
     * Returns the certificate whose expiry ends a CA file: the last of those that verify the chain, or else the last
     * of all.
     *
     * @param verified empty if it is unknown which certificates the file verifies, as for those of clients
     */
    public static X509Certificate limitOfCas(List<X509Certificate> cas, List<X509Certificate> verified, Instant now) {
        // No path leads through an expired intermediate.
        List<X509Certificate> usable = verified.stream()
                .filter(each -> each.equals(verified.getFirst()) || !hasExpired(each, now))
                .toList();
        return issuersOf(usable, cas).stream().max(BY_END).orElseGet(() -> Collections.max(cas, BY_END));
    }

    /** Returns the CA that expires next and has no successor in the file. Some client may depend on it. */
    public static X509Certificate nextCaToExpire(List<X509Certificate> cas) {
        return cas.stream()
                .map(ca -> Collections.max(named(ca.getSubjectX500Principal(), cas), BY_END))
                .min(BY_END)
                .orElseThrow();
    }

    /** Returns the CAs that a certificate in the chain names as its issuer. */
    public static List<X509Certificate> issuersOf(List<X509Certificate> chain, List<X509Certificate> cas) {
        return chain.stream()
                .flatMap(certificate -> named(certificate.getIssuerX500Principal(), cas).stream())
                .toList();
    }

    private static List<X509Certificate> named(X500Principal subject, List<X509Certificate> certificates) {
        return certificates.stream()
                .filter(each -> each.getSubjectX500Principal().equals(subject))
                .toList();
    }
}
