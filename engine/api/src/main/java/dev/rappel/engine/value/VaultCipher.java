package dev.rappel.engine.value;

import dev.rappel.engine.text.Failure;
import java.util.Optional;

/** The encryption format of ansible-vault. The implementation is found with {@link java.util.ServiceLoader}. */
public interface VaultCipher {
    /**
     * Returns the plaintext, or empty if the password is wrong or the ciphertext was modified.
     *
     * @param envelope the header line and the encoded ciphertext
     * @throws Failure if the envelope is malformed or its format is not supported
     */
    Optional<byte[]> decrypt(String envelope, byte[] password) throws Failure;
}
