package dev.rappel.modules.etcd.format.tls;

import java.util.Arrays;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;

/** The name by which etcd knows the owner of a certificate. */
public final class CommonName {
    private CommonName() {}

    /**
     * Returns the common name as Go reads it, which is the last CN of the subject, or an empty string if there is
     * none.
     */
    public static String of(X500Principal subject) {
        return Arrays.stream(X500Name.getInstance(subject.getEncoded()).getRDNs())
                .flatMap(rdn -> Arrays.stream(rdn.getTypesAndValues()))
                .filter(attribute -> attribute.getType().equals(BCStyle.CN))
                .map(attribute -> attribute.getValue().toString())
                .reduce("", (_, last) -> last);
    }
}
