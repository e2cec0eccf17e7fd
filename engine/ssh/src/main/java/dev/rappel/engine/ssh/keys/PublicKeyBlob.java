package dev.rappel.engine.ssh.keys;

import dev.rappel.engine.module.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.PublicKey;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import net.schmizz.sshj.common.Buffer;

/** A public key or certificate in SSH wire format. */
public final class PublicKeyBlob {
    private final byte[] bytes;

    public PublicKeyBlob(byte[] bytes) {
        this.bytes = bytes.clone();
    }

    public static PublicKeyBlob of(PublicKey key) {
        return new PublicKeyBlob(new Buffer.PlainBuffer().putPublicKey(key).getCompactData());
    }

    /** Parses a {@code type base64} line, as found in a {@code .pub} file. */
    static Optional<PublicKeyBlob> ofLine(String line) {
        String[] fields = line.strip().split("[ \t]+", -1);
        if (fields.length < 2) {
            return Optional.empty();
        }
        try {
            PublicKeyBlob blob = new PublicKeyBlob(Base64.getDecoder().decode(fields[1]));
            return blob.type().equals(Optional.of(fields[0])) ? Optional.of(blob) : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    public byte[] bytes() {
        return bytes.clone();
    }

    /** Returns the key type encoded in the blob, or empty if the blob is malformed. */
    public Optional<String> type() {
        if (bytes.length < 8) {
            return Optional.empty();
        }
        int length = ByteBuffer.wrap(bytes).getInt();
        return length < 1 || length > 64 || length > bytes.length - 4
                ? Optional.empty()
                : Optional.of(new String(bytes, 4, length, StandardCharsets.US_ASCII));
    }

    /** The fingerprint that {@code ssh-keygen -l} prints: {@code SHA256:…}. */
    public String fingerprint() {
        return "SHA256:"
                + Base64.getEncoder()
                        .withoutPadding()
                        .encodeToString(Sha256.newDigest().digest(bytes));
    }

    public String base64() {
        return Base64.getEncoder().encodeToString(bytes);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PublicKeyBlob blob && Arrays.equals(bytes, blob.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return type().orElse("no key") + " " + fingerprint();
    }
}
