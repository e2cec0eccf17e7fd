package dev.rappel.engine.platform;

import java.security.Provider;
import java.security.Security;
import java.util.Optional;
import java.util.Set;
import org.conscrypt.Conscrypt;
import org.jspecify.annotations.Nullable;

/**
 * Routes the hashing of files, the decryption of snapshots and the curve arithmetic of TLS handshakes to Conscrypt's
 * native code throughout the JVM. Native code needs no warm-up, whereas the JDK's implementations are fast only after C2
 * compilation, which Rappel's commands disable.
 */
public final class NativeCrypto extends Provider {
    private static final long serialVersionUID = 1L;

    private static final Set<String> SERVICES = Set.of(
            "Cipher AES/GCM/NoPadding",
            "MessageDigest SHA-256",
            "KeyPairGenerator EC",
            "Signature SHA256withECDSA",
            "Signature SHA384withECDSA");

    /** Holds the provider, which is initialized lazily because loading it takes tens of milliseconds. */
    private static final class Loaded {
        static final Optional<Provider> PROVIDER = load();

        private static Optional<Provider> load() {
            try {
                Provider conscrypt = Conscrypt.newProvider();
                int _ = Security.insertProviderAt(new NativeCrypto(conscrypt), 1);
                return Optional.of(conscrypt);
            } catch (LinkageError e) {
                return Optional.empty();
            }
        }
    }

    private final transient Provider conscrypt;

    private NativeCrypto(Provider conscrypt) {
        super("RappelNative", "1", "native hashing, encryption and signatures");
        this.conscrypt = conscrypt;
    }

    /**
     * Returns the Conscrypt provider, or empty if it is unavailable on this platform, such as
     * without glibc. The first call installs it for the whole JVM.
     */
    public static Optional<Provider> get() {
        return Loaded.PROVIDER;
    }

    @Override
    public @Nullable Service getService(String type, String algorithm) {
        return SERVICES.contains(type + " " + algorithm) ? conscrypt.getService(type, algorithm) : null;
    }
}
