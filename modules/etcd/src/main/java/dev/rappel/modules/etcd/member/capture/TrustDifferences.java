package dev.rappel.modules.etcd.member.capture;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Finds what a copy loses by having a single CA that issues every certificate itself. Performs no I/O. */
final class TrustDifferences {
    private TrustDifferences() {}

    /** Returns one line for each difference. */
    static List<String> of(KeyMaterial material, HostPaths paths) {
        List<String> lines = new ArrayList<>();
        List<Set<X509Certificate>> bundles = material.caFiles().stream()
                .map(path -> Set.copyOf(paths.certificates(path)))
                .distinct()
                .toList();
        List<X509Certificate> cas = bundles.stream().flatMap(Set::stream).toList();
        if (cas.size() > 1) {
            lines.add("the twin's certificates come from one CA, unlike those trusted by "
                    + String.join(
                            " and ", material.caFiles().stream().distinct().toList()));
        }
        for (KeyMaterial.KeyPairPaths pair : material.keyPairs()) {
            List<X509Certificate> chain = paths.certificates(pair.certificate());
            if (chain.size() > 1) {
                lines.add("the CA certificates in " + pair.certificate() + " were not copied");
            }
            if (!cas.isEmpty() && chain.stream().noneMatch(link -> cas.stream().anyMatch(ca -> isTrusted(link, ca)))) {
                lines.add(pair.certificate() + " is not issued by a CA that the member trusts, but its copy is");
            }
        }
        return lines.stream().distinct().toList();
    }

    private static boolean isTrusted(X509Certificate certificate, X509Certificate ca) {
        try {
            certificate.verify(ca.getPublicKey());
            return true;
        } catch (GeneralSecurityException _) {
            return certificate.equals(ca);
        }
    }
}
