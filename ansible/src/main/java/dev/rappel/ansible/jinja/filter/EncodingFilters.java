package dev.rappel.ansible.jinja.filter;

import dev.rappel.ansible.jinja.runtime.Arguments;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Printer;
import dev.rappel.ansible.jinja.runtime.Py;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.UUID;

/** Filters for Base64, hashes and UUIDs. */
public final class EncodingFilters {
    private static final String UUID_NAMESPACE = "361E6D51-FAEC-444A-9079-341386DA8E2E";
    private static final Map<String, String> ALGORITHMS = Map.of(
            "md5", "MD5", "sha1", "SHA-1", "sha224", "SHA-224", "sha256", "SHA-256", "sha384", "SHA-384", "sha512",
            "SHA-512");

    private EncodingFilters() {}

    static void register(Map<String, Plugins.Plugin> filters) {
        filters.put("b64encode", (value, arguments) -> {
            requireUtf8(arguments.get("encoding", "utf-8"));
            return (arguments.flag("urlsafe") ? Base64.getUrlEncoder() : Base64.getEncoder())
                    .encodeToString(bytes(value));
        });
        filters.put("b64decode", EncodingFilters::decodeBase64);
        filters.put("hash", (value, arguments) -> hex(arguments.string("hashtype", "sha1"), value));
        filters.put("checksum", (value, _) -> hex("sha1", value));
        filters.put("sha1", (value, _) -> hex("sha1", value));
        filters.put("md5", (value, _) -> hex("md5", value));
        filters.put("to_uuid", EncodingFilters::nameBasedUuid);
    }

    public static void requireUtf8(Object encoding) {
        if (!Py.string(encoding).matches("(?i)utf-?8")) {
            throw JinjaException.unimplemented("an encoding other than UTF-8");
        }
    }

    static byte[] bytes(Object value) {
        return Printer.str(value).getBytes(StandardCharsets.UTF_8);
    }

    static MessageDigest digest(String name) {
        try {
            return MessageDigest.getInstance(ALGORITHMS.getOrDefault(name, ""));
        } catch (NoSuchAlgorithmException _) {
            throw JinjaException.unimplemented("the hash `" + name + "`");
        }
    }

    private static String hex(String algorithm, Object value) {
        return HexFormat.of().formatHex(digest(algorithm).digest(bytes(value)));
    }

    private static Object decodeBase64(Object value, Arguments arguments) {
        requireUtf8(arguments.get("encoding", "utf-8"));
        Base64.Decoder decoder = arguments.flag("urlsafe") ? Base64.getUrlDecoder() : Base64.getDecoder();
        String text = Py.string(value).replaceAll("\\s", "");
        if (text.length() % 4 != 0) {
            throw JinjaException.badValue("the Base64 text is not padded");
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(decoder.decode(text)))
                    .toString();
        } catch (IllegalArgumentException | CharacterCodingException _) {
            throw JinjaException.badValue("expected Base64 of UTF-8 text");
        }
    }

    /** Returns a UUID of version 5. */
    private static Object nameBasedUuid(Object value, Arguments arguments) {
        String namespace = arguments.string("namespace", UUID_NAMESPACE).replace("-", "");
        if (!namespace.matches("\\p{XDigit}{32}")) {
            throw JinjaException.badValue("the namespace must be a UUID");
        }
        MessageDigest sha1 = digest("sha1");
        sha1.update(HexFormat.of().parseHex(namespace));
        ByteBuffer hash = ByteBuffer.wrap(sha1.digest(bytes(value)));
        hash.put(6, (byte) ((hash.get(6) & 0x0f) | 0x50));
        hash.put(8, (byte) ((hash.get(8) & 0x3f) | 0x80));
        return new UUID(hash.getLong(0), hash.getLong(Long.BYTES)).toString();
    }
}
