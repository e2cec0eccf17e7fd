package dev.rappel.engine.ssh.keys;

import dev.rappel.engine.platform.NativeCrypto;
import java.security.Provider;
import java.security.Security;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import net.schmizz.sshj.common.SecurityUtils;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.jspecify.annotations.Nullable;

/**
 * The JCA provider for SSHJ. It uses Conscrypt's native code for the handshake and the JDK for everything else.
 * Rappel exits before the JIT has compiled the JDK's elliptic curve code, so using that code costs 20% more CPU for
 * fifty connections.
 *
 * <p>Where Conscrypt is unavailable, such as on systems without glibc, the JDK is used instead. Bouncy Castle is used
 * only for algorithms that the other providers lack, because its AES is four times slower than the JDK's.
 */
final class SshCryptoProvider extends Provider {
    private static final long serialVersionUID = 1L;
    private static final String NAME = "RappelSsh";

    /** The services taken from Conscrypt, in addition to signatures. */
    private static final Set<String> CONSCRYPT_SERVICES =
            Set.of("KeyPairGenerator X25519", "KeyFactory X25519", "KeyAgreement X25519", "Cipher AES/GCM/NoPadding");

    /**
     * The services taken from Bouncy Castle. OpenSSH uses ChaCha20 with an 8-byte nonce, and the other providers only
     * implement the RFC 8439 variant.
     */
    private static final Set<String> BOUNCY_CASTLE_SERVICES = Set.of("Cipher CHACHA", "Mac POLY1305");

    /** Holds the Bouncy Castle provider, which is created lazily because its initialization takes 0.1 s. */
    private static final class BouncyCastle {
        static final Provider PROVIDER = new BouncyCastleProvider();
    }

    private final transient Optional<Provider> conscrypt;

    private SshCryptoProvider(Optional<Provider> conscrypt) {
        super(NAME, "1", "delegates each SSH algorithm to the fastest provider");
        this.conscrypt = conscrypt;
    }

    /** Registers this provider with SSHJ. Idempotent. */
    static synchronized void use() {
        if (Security.getProvider(NAME) == null) {
            SecurityUtils.setRegisterBouncyCastle(false);
            Security.addProvider(new SshCryptoProvider(NativeCrypto.get()));
            SecurityUtils.setSecurityProvider(NAME);
        }
    }

    @Override
    public @Nullable Service getService(String type, String algorithm) {
        String key = type + " " + algorithm;
        if (BOUNCY_CASTLE_SERVICES.contains(key)) {
            return BouncyCastle.PROVIDER.getService(type, algorithm);
        }
        boolean isQuick = type.equals("Signature") || CONSCRYPT_SERVICES.contains(key);
        Service quick =
                isQuick ? conscrypt.map(c -> c.getService(type, algorithm)).orElse(null) : null;
        return quick == null ? fromOtherProviders(type, algorithm) : quick;
    }

    /**
     * Looks up a service in the other providers. SSHJ requests the key factory "ECDSA", which the
     * JDK calls "EC".
     */
    private @Nullable Service fromOtherProviders(String type, String algorithm) {
        String name = type.equals("KeyFactory") && algorithm.equals("ECDSA") ? "EC" : algorithm;
        return Arrays.stream(Security.getProviders())
                .filter(provider -> !provider.getName().equals(NAME))
                .map(provider -> provider.getService(type, name))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }
}
