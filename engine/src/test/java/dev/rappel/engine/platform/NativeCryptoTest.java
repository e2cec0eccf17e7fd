package dev.rappel.engine.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.MessageDigest;
import java.security.Provider;
import javax.crypto.Cipher;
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
}
