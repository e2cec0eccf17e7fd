package dev.rappel.engine.value;

import dev.rappel.engine.text.Failure;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * The vault passwords of a command. They apply only inside {@link #whileUnlocked}, so YAML that is later read from a
 * host is never decrypted.
 */
public final class Vault {
    /** The remedy for anything that could not be decrypted. */
    public static final String PASSWORD_HELP =
            "pass its password with `--vault-password-file FILE`, `--vault-id ID@FILE` or `--ask-vault-pass`";

    private static final ScopedValue<Vault> CURRENT = ScopedValue.newInstance();
    private static final Vault LOCKED = new Vault(List.of());

    private final List<byte[]> passwords;

    public Vault(List<byte[]> passwords) {
        this.passwords = List.copyOf(passwords);
    }

    /** Returns the vault that is unlocked on this thread, or one without passwords. */
    public static Vault current() {
        return CURRENT.orElse(LOCKED);
    }

    /** Runs a reader of the user's files with these passwords. */
    public <T, X extends Exception> T whileUnlocked(ScopedValue.CallableOp<T, X> reader) throws X {
        return ScopedValue.where(CURRENT, this).call(reader);
    }

    public boolean hasPasswords() {
        return !passwords.isEmpty();
    }

    /**
     * Decrypts with the first password that fits. As in Ansible, every password is tried, whatever its vault ID.
     *
     * @throws Failure if no password fits, or the envelope is malformed
     */
    public byte[] decrypt(String envelope) throws Failure {
        if (!hasPasswords()) {
            throw Failure.of(Failure.Kind.INVALID, "no vault password was given")
                    .help(PASSWORD_HELP);
        }
        VaultCipher cipher = ServiceLoader.load(VaultCipher.class)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no VaultCipher is installed"));
        for (byte[] password : passwords) {
            Optional<byte[]> plaintext = cipher.decrypt(envelope, password);
            if (plaintext.isPresent()) {
                return plaintext.get();
            }
        }
        throw Failure.of(
                        Failure.Kind.INVALID,
                        "the vault password is wrong, or the encrypted text was modified" + encodingHint())
                .help(PASSWORD_HELP);
    }

    /** Decrypts a {@code !vault} value. Returns empty on failure, which is an error only where the value is used. */
    public Optional<String> decryptValue(String envelope) {
        try {
            return Optional.of(StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(decrypt(envelope)))
                    .toString());
        } catch (Failure | CharacterCodingException e) {
            return Optional.empty();
        }
    }

    /** Explains why {@link #decryptValue} returned empty. */
    public String valueFailureReason() {
        return hasPasswords()
                ? "the vault password is wrong, or the value is damaged or is not UTF-8 text" + encodingHint()
                : "no vault password was given";
    }

    /** A password keeps its bytes, as in Ansible, so an editor's additions are part of it. */
    private String encodingHint() {
        return passwords.stream()
                        .anyMatch(bytes -> new String(bytes, StandardCharsets.UTF_8).matches("(?s)\ufeff.*|.*\0.*"))
                ? "; the password file has a byte order mark or is in UTF-16, so save it as plain UTF-8"
                : "";
    }
}
