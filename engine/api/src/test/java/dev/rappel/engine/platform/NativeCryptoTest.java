package dev.rappel.engine.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.Provider;
import java.security.spec.ECGenParameterSpec;
import javax.crypto.Cipher;
import javax.crypto.KeyAgreement;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

final class NativeCryptoTest {
    private static Provider conscrypt;

    @BeforeAll
    static void load() {
        conscrypt = NativeCrypto.get().orElseThrow();
    }

    /** Nobody names a provider where snapshots are decrypted and files are hashed. */
    @Test
    void bulk_algorithms_use_conscrypt_throughout_the_jvm() throws Exception {
        assertThat(MessageDigest.getInstance("SHA-256").getProvider()).isSameAs(conscrypt);
        assertThat(Cipher.getInstance("AES/GCM/NoPadding").getProvider()).isSameAs(conscrypt);
    }

    @Test
    void other_algorithms_use_the_jdk() throws Exception {
        assertThat(MessageDigest.getInstance("SHA-1").getProvider()).isNotSameAs(conscrypt);
        assertThat(Cipher.getInstance("AES/CBC/NoPadding").getProvider()).isNotSameAs(conscrypt);
    }

    /** A TLS or SSH server may choose a NIST curve, whose key agreement is the JDK's. */
    @Test
    void native_keys_agree_on_a_secret_with_those_of_the_jdk() throws Exception {
        KeyPairGenerator own = KeyPairGenerator.getInstance("EC");
        KeyPairGenerator jdk = KeyPairGenerator.getInstance("EC", "SunEC");
        own.initialize(new ECGenParameterSpec("secp256r1"));
        jdk.initialize(new ECGenParameterSpec("secp256r1"));
        KeyPair ours = own.generateKeyPair();
        KeyPair theirs = jdk.generateKeyPair();

        assertThat(own.getProvider()).isSameAs(conscrypt);
        assertThat(secret(ours, theirs)).isEqualTo(secret(theirs, ours));
    }

    private static byte[] secret(KeyPair own, KeyPair other) throws Exception {
        KeyAgreement agreement = KeyAgreement.getInstance("ECDH");
        agreement.init(own.getPrivate());
        agreement.doPhase(other.getPublic(), true);
        return agreement.generateSecret();
    }
}
