package dev.rappel.modules.etcd.format.tls;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;

/** A certificate chain, and the key that matches its first certificate. */
public record TlsIdentity(List<X509Certificate> chain, PrivateKey key) {
    /** Omits the key. */
    @Override
    public String toString() {
        return chain.getFirst().getSubjectX500Principal().getName();
    }
}
