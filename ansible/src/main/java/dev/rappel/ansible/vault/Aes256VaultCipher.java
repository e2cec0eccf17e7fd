package dev.rappel.ansible.vault;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VaultCipher;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Vault formats 1.1 and 1.2: AES-256 in CTR mode, authenticated with HMAC-SHA256, with keys from PBKDF2. */
public final class Aes256VaultCipher implements VaultCipher {
    private static final Set<String> VERSIONS = Set.of("1.1", "1.2");
    private static final String HMAC = "HmacSHA256";
    private static final int ITERATIONS = 10_000;
    private static final int AES_BLOCK_BYTES = 16;

    @Override
    public Optional<byte[]> decrypt(String envelope, byte[] password) throws Failure {
        List<byte[]> fields = parse(envelope);
        byte[] salt = fields.get(0);
        byte[] signature = fields.get(1);
        byte[] ciphertext = fields.get(2);
        try {
            // The derived bytes are the AES key, the HMAC key and the initial counter, one PBKDF2 block each.
            Mac prf = hmac(password);
            if (!MessageDigest.isEqual(
                    signature, hmac(deriveBlock(prf, salt, 2)).doFinal(ciphertext))) {
                return Optional.empty();
            }
            Cipher aes = Cipher.getInstance("AES/CTR/NoPadding");
            aes.init(
                    Cipher.DECRYPT_MODE,
                    new SecretKeySpec(deriveBlock(prf, salt, 1), "AES"),
                    new IvParameterSpec(deriveBlock(prf, salt, 3), 0, AES_BLOCK_BYTES));
            return Optional.of(removePadding(aes.doFinal(ciphertext)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JDK lacks AES or HMAC-SHA256", e);
        }
    }

    /** Returns the salt, the signature and the ciphertext, which are hex lines that are hex-encoded once more. */
    private static List<byte[]> parse(String envelope) throws Failure {
        List<String> lines = envelope.strip().lines().map(String::strip).toList();
        String[] header = lines.isEmpty() ? new String[0] : lines.getFirst().split(";", -1);
        if (header.length < 3 || !header[0].equals("$ANSIBLE_VAULT")) {
            throw damaged();
        }
        if (!VERSIONS.contains(header[1]) || !header[2].equals("AES256")) {
            throw Failure.of(Failure.Kind.INVALID, "only the vault formats 1.1 and 1.2 with AES256 are supported")
                    .help("encrypt it again with `ansible-vault rekey`");
        }
        HexFormat hex = HexFormat.of();
        try {
            byte[] body = hex.parseHex(String.join("", lines.subList(1, lines.size())));
            List<byte[]> fields = new String(body, StandardCharsets.US_ASCII)
                    .lines()
                    .map(hex::parseHex)
                    .toList();
            if (fields.size() != 3) {
                throw damaged();
            }
            return fields;
        } catch (IllegalArgumentException e) {
            throw damaged().cause(e);
        }
    }

    /** Computes one block of PBKDF2 (RFC 8018). The JDK's version takes characters, but a password may be binary. */
    private static byte[] deriveBlock(Mac prf, byte[] salt, int number) {
        prf.update(salt);
        byte[] round =
                prf.doFinal(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
        byte[] block = round.clone();
        for (int iteration = 1; iteration < ITERATIONS; iteration++) {
            round = prf.doFinal(round);
            for (int i = 0; i < block.length; i++) {
                block[i] ^= round[i];
            }
        }
        return block;
    }

    private static Mac hmac(byte[] key) throws GeneralSecurityException {
        Mac mac = Mac.getInstance(HMAC);
        mac.init(new SecretKeySpec(key, HMAC));
        return mac;
    }

    /** Removes the PKCS #7 padding, which ansible-vault adds although CTR mode needs none. */
    private static byte[] removePadding(byte[] padded) throws Failure {
        int padding = padded.length == 0 ? 0 : padded[padded.length - 1];
        if (padding < 1 || padding > Math.min(AES_BLOCK_BYTES, padded.length)) {
            throw damaged();
        }
        return Arrays.copyOf(padded, padded.length - padding);
    }

    private static Failure damaged() {
        return Failure.of(Failure.Kind.INVALID, "the encrypted text is damaged")
                .help("restore it from version control or a backup");
    }
}
