package dev.rappel.engine.secret;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.function.Supplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * The key of the digests and the sealed values in journals and plans. It is stored apart from them, so that they alone
 * allow neither reading nor guessing a secret. Thread-safe.
 */
public final class DigestKey {
    /** A key that is not secret, for processes that store nothing. */
    public static final DigestKey PUBLIC = new DigestKey(() -> new byte[1]);

    private static final String ALGORITHM = "HmacSHA256";
    private static final int DIGEST_BYTES = 12;

    private final Supplier<byte[]> source;
    private byte @Nullable [] material;
    private @Nullable Mac mac;
    private @Nullable Sealer sealer;

    /** @param source called once, when the key is first needed */
    public DigestKey(Supplier<byte[]> source) {
        this.source = source;
    }

    /** Returns the digest of a text as hexadecimal digits. */
    public synchronized String digest(String text) {
        if (mac == null) {
            try {
                mac = Mac.getInstance(ALGORITHM);
                mac.init(new SecretKeySpec(material(), ALGORITHM));
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("every Java runtime has " + ALGORITHM, e);
            }
        }
        return HexFormat.of().formatHex(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)), 0, DIGEST_BYTES);
    }

    public synchronized Sealer sealer() {
        if (sealer == null) {
            sealer = new Sealer(material());
        }
        return sealer;
    }

    private synchronized byte[] material() {
        if (material == null) {
            material = source.get();
        }
        return material;
    }

    /** Identifies the key without revealing it. */
    public String fingerprint() {
        return digest("");
    }

    /** Returns the start of the {@link #fingerprint}, which is stored with a digest. */
    public String id() {
        return fingerprint().substring(0, Seal.KEY_ID_LENGTH);
    }
}
