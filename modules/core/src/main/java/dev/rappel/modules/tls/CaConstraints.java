package dev.rappel.modules.tls;

import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.util.IPAddress;
import org.jspecify.annotations.Nullable;

/** Applies a CA's name constraints as Go's crypto/x509 does: to every DNS name and IP address, and also for a root. */
public final class CaConstraints {
    private CaConstraints() {}

    /** Returns the CAs above a certificate, nearest first, as far as they are among the candidates. */
    public static List<X509Certificate> issuers(X509Certificate certificate, Collection<X509Certificate> candidates) {
        List<X509Certificate> path = new ArrayList<>(List.of(certificate));
        for (int i = 0; i < path.size() && !isRoot(path.get(i)); i++) {
            X500Principal issuer = path.get(i).getIssuerX500Principal();
            candidates.stream()
                    .filter(ca -> ca.getSubjectX500Principal().equals(issuer) && !path.contains(ca))
                    .findFirst()
                    .ifPresent(path::add);
        }
        return List.copyOf(path.subList(1, path.size()));
    }

    public static boolean isRoot(X509Certificate certificate) {
        return certificate.getSubjectX500Principal().equals(certificate.getIssuerX500Principal());
    }

    /** Returns why one of these CAs may not sign for one of the names. */
    public static Optional<String> violation(Collection<X509Certificate> cas, Collection<String> names) {
        for (X509Certificate ca : cas) {
            List<String> forbidden =
                    names.stream().filter(name -> !permits(ca, name)).distinct().toList();
            if (!forbidden.isEmpty()) {
                return Optional.of("the name constraints of %s do not permit %s"
                        .formatted(ca.getSubjectX500Principal().getName(), String.join(", ", forbidden)));
            }
        }
        return Optional.empty();
    }

    static boolean permits(X509Certificate ca, String name) {
        byte[] extension = ca.getExtensionValue("2.5.29.30");
        if (extension == null) {
            return true;
        }
        try {
            NameConstraints constraints = NameConstraints.getInstance(
                    ASN1OctetString.getInstance(extension).getOctets());
            List<Boolean> permitted = matches(constraints.getPermittedSubtrees(), name);
            return (permitted.isEmpty() || permitted.contains(true))
                    && !matches(constraints.getExcludedSubtrees(), name).contains(true);
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    /** Tests a name against each subtree of its own type. */
    private static List<Boolean> matches(GeneralSubtree @Nullable [] subtrees, String name) {
        boolean isAddress = IPAddress.isValid(name);
        return Stream.ofNullable(subtrees)
                .flatMap(Arrays::stream)
                .map(GeneralSubtree::getBase)
                .filter(base -> base.getTagNo() == (isAddress ? GeneralName.iPAddress : GeneralName.dNSName))
                .map(base -> isAddress
                        ? isInNetwork(
                                InetAddress.ofLiteral(name).getAddress(),
                                ASN1OctetString.getInstance(base.getName()).getOctets())
                        : isInDomain(
                                name.toLowerCase(Locale.ROOT),
                                base.getName().toString().toLowerCase(Locale.ROOT)))
                .toList();
    }

    /** @param network an address followed by its mask */
    private static boolean isInNetwork(byte[] address, byte[] network) {
        return network.length == 2 * address.length
                && IntStream.range(0, address.length)
                        .allMatch(i -> ((address[i] ^ network[i]) & network[address.length + i]) == 0);
    }

    private static boolean isInDomain(String name, String domain) {
        return domain.isEmpty() || name.equals(domain) || name.endsWith(domain.startsWith(".") ? domain : "." + domain);
    }
}
