package dev.rappel.engine.ssh.keys;

import dev.rappel.engine.text.syntax.GlobPattern;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * One entry of a {@code known_hosts} file.
 *
 * @param file the file that contains it
 * @param line the line number, starting at 1
 * @param hosts the first field: patterns, or one hashed name
 * @param type the key type, such as {@code ssh-ed25519}
 * @param key the key in SSH wire format
 */
public record KnownHost(Path file, int line, Marker marker, String hosts, String type, PublicKeyBlob key) {

    enum Marker {
        HOST_KEY,
        CERT_AUTHORITY,
        REVOKED
    }

    /** Parses a line. Returns empty for comments, blank lines and lines that OpenSSH also ignores. */
    static Optional<KnownHost> parse(Path file, int number, String text) {
        String line = text.strip();
        if (line.isEmpty() || line.startsWith("#")) {
            return Optional.empty();
        }
        String[] fields = line.split("[ \t]+", -1);
        int at = 0;
        Marker marker = Marker.HOST_KEY;
        if (fields[0].startsWith("@")) {
            switch (fields[0]) {
                case "@cert-authority" -> marker = Marker.CERT_AUTHORITY;
                case "@revoked" -> marker = Marker.REVOKED;
                default -> {
                    return Optional.empty();
                }
            }
            at = 1;
        }
        if (fields.length < at + 3) {
            return Optional.empty();
        }
        try {
            PublicKeyBlob key = new PublicKeyBlob(Base64.getDecoder().decode(fields[at + 2]));
            return key.type().equals(Optional.of(fields[at + 1]))
                    ? Optional.of(new KnownHost(file, number, marker, fields[at], fields[at + 1], key))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /**
     * Whether this entry matches a host.
     *
     * @param name in lower case; {@code [name]:port} for a port other than 22
     */
    public boolean isFor(String name) {
        if (hosts.startsWith("|1|")) {
            return isHashOf(name);
        }
        boolean matched = false;
        for (String pattern : hosts.toLowerCase(Locale.ROOT).split(",", -1)) {
            if (pattern.startsWith("!")) {
                // A negated pattern wins regardless of its position.
                if (GlobPattern.withoutClasses(pattern.substring(1)).matches(name)) {
                    return false;
                }
            } else {
                matched |= GlobPattern.withoutClasses(pattern).matches(name);
            }
        }
        return matched;
    }

    private boolean isHashOf(String name) {
        List<String> parts = Arrays.asList(hosts.split("\\|", -1));
        if (parts.size() != 4) {
            return false;
        }
        try {
            byte[] salt = Base64.getDecoder().decode(parts.get(2));
            byte[] hash = Base64.getDecoder().decode(parts.get(3));
            return salt.length > 0 && MessageDigest.isEqual(hash, hash(salt, name));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Hashes a name as {@code HashKnownHosts} does. */
    public static String hashed(byte[] salt, String name) {
        Base64.Encoder base64 = Base64.getEncoder();
        return "|1|" + base64.encodeToString(salt) + "|" + base64.encodeToString(hash(salt, name));
    }

    private static byte[] hash(byte[] salt, String name) {
        try {
            Mac mac = Mac.getInstance("HmacSHA1");
            mac.init(new SecretKeySpec(salt, "HmacSHA1"));
            return mac.doFinal(name.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK provides HmacSHA1", e);
        }
    }

    /** Returns the location as {@code file:line}, which terminals and editors turn into a link. */
    public String at() {
        return file + ":" + line;
    }
}
