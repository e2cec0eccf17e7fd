package dev.rappel.engine.ssh.keys;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import net.schmizz.sshj.common.Buffer;

/**
 * Revoked host keys ({@code RevokedHostKeys} in ssh_config(5)): either one public key per line, or
 * a KRL from {@code ssh-keygen -k} (OpenSSH's PROTOCOL.krl).
 */
public final class RevokedKeys {
    private static final byte[] MAGIC = "SSHKRL\n\0".getBytes(StandardCharsets.US_ASCII);
    private static final int VERSION = 1;

    /** The identity of a certificate. */
    public record Issued(PublicKeyBlob ca, BigInteger serial, String id) {}

    private final Set<PublicKeyBlob> keys = new HashSet<>();
    private final Set<PublicKeyBlob> hashes = new HashSet<>();
    private final List<Predicate<Issued>> certificates = new ArrayList<>();

    private RevokedKeys() {}

    /**
     * Reads the file.
     *
     * @throws IOException if the file cannot be read or any part of it cannot be parsed, since no key can then be
     *     trusted
     */
    public static RevokedKeys read(Path file) throws IOException {
        byte[] all = Files.readAllBytes(file);
        RevokedKeys revoked = new RevokedKeys();
        if (all.length >= MAGIC.length && ByteBuffer.wrap(all, 0, MAGIC.length).equals(ByteBuffer.wrap(MAGIC))) {
            revoked.list(new Buffer.PlainBuffer(all));
        } else {
            revoked.lines(new String(all, StandardCharsets.ISO_8859_1));
        }
        return revoked;
    }

    private void lines(String text) throws IOException {
        for (String line : text.lines().map(String::strip).toList()) {
            if (!line.isEmpty() && !line.startsWith("#")) {
                keys.add(PublicKeyBlob.ofLine(line)
                        .orElseThrow(() -> new IOException("the file contains a line that is not a public key")));
            }
        }
    }

    private void list(Buffer.PlainBuffer all) throws IOException {
        all.readRawBytes(new byte[MAGIC.length]);
        long version = all.readUInt32();
        if (version != VERSION) {
            throw new IOException("unsupported KRL format version " + version);
        }
        // Skip the KRL version, generation date and flags.
        all.readRawBytes(new byte[3 * Long.BYTES]);
        byte[] _ = all.readBytes();
        String _ = all.readString();
        while (all.available() > 0) {
            int type = all.readByte() & 0xff;
            if (type == 4) {
                // Signatures come last; ssh ignores them too.
                return;
            }
            Buffer.PlainBuffer section = new Buffer.PlainBuffer(all.readBytes());
            switch (type) {
                case 1 -> certificates(section);
                case 2 -> each(section, keys);
                case 3, 5 -> each(section, hashes);
                case 255 -> extension(section);
                default -> throw new IOException("unsupported KRL section type " + type);
            }
        }
    }

    private static void each(Buffer.PlainBuffer section, Set<PublicKeyBlob> into) throws IOException {
        while (section.available() > 0) {
            into.add(new PublicKeyBlob(section.readBytes()));
        }
    }

    private static void extension(Buffer.PlainBuffer section) throws IOException {
        String name = section.readString();
        if (section.readBoolean()) {
            throw new IOException("unsupported critical KRL extension: " + name);
        }
    }

    private void certificates(Buffer.PlainBuffer section) throws IOException {
        byte[] key = section.readBytes();
        Optional<PublicKeyBlob> ca = key.length == 0 ? Optional.empty() : Optional.of(new PublicKeyBlob(key));
        byte[] _ = section.readBytes();
        while (section.available() > 0) {
            int type = section.readByte() & 0xff;
            Buffer.PlainBuffer subsection = new Buffer.PlainBuffer(section.readBytes());
            Predicate<Issued> matches = switch (type) {
                case 0x20 -> {
                    Set<BigInteger> serials = new HashSet<>();
                    while (subsection.available() > 0) {
                        serials.add(subsection.readUInt64AsBigInteger());
                    }
                    yield c -> serials.contains(c.serial());
                }
                case 0x21 -> {
                    BigInteger first = subsection.readUInt64AsBigInteger();
                    BigInteger last = subsection.readUInt64AsBigInteger();
                    yield c -> c.serial().compareTo(first) >= 0 && c.serial().compareTo(last) <= 0;
                }
                case 0x22 -> {
                    BigInteger offset = subsection.readUInt64AsBigInteger();
                    BigInteger bits = subsection.readMPInt();
                    yield c -> {
                        BigInteger at = c.serial().subtract(offset);
                        return at.signum() >= 0 && at.bitLength() < Integer.SIZE && bits.testBit(at.intValue());
                    };
                }
                case 0x23 -> {
                    Set<String> ids = new HashSet<>();
                    while (subsection.available() > 0) {
                        ids.add(subsection.readString());
                    }
                    yield c -> ids.contains(c.id());
                }
                case 0x39 -> {
                    extension(subsection);
                    yield _ -> false;
                }
                default -> throw new IOException("unsupported KRL certificate section type " + type);
            };
            certificates.add(c -> ca.filter(a -> !a.equals(c.ca())).isEmpty() && matches.test(c));
        }
    }

    /** Whether a plain key is revoked. */
    public boolean has(PublicKeyBlob key) {
        return keys.contains(key)
                || (!hashes.isEmpty()
                        && (hashes.contains(hash("SHA-1", key)) || hashes.contains(hash("SHA-256", key))));
    }

    /** Whether a certificate is revoked by serial number or key ID. */
    public boolean has(Issued certificate) {
        return certificates.stream().anyMatch(c -> c.test(certificate));
    }

    private static PublicKeyBlob hash(String algorithm, PublicKeyBlob key) {
        try {
            return new PublicKeyBlob(MessageDigest.getInstance(algorithm).digest(key.bytes()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK provides " + algorithm, e);
        }
    }
}
