package dev.rappel.lab.host;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;

/** Adds the keys and certificates that apt needs to trust a mirror to the image's build context. */
final class AptTrustFiles {
    /** The mirror's signing keys as one binary keyring, which both gpgv and apt can read. */
    static final String KEYS = "mirror.gpg";

    /**
     * This machine's CA certificates. A minimal Debian has none, and a corporate mirror may use a
     * private CA.
     */
    private static final String CA_BUNDLE = "mirror.crt";

    private static final Path LOCAL_CA_BUNDLE = Path.of("/etc/ssl/certs/ca-certificates.crt");

    private AptTrustFiles() {}

    static void writeTo(Path directory, DebianMirror mirror) throws IOException {
        if (!mirror.keys().isEmpty()) {
            ByteArrayOutputStream all = new ByteArrayOutputStream();
            for (Path key : mirror.keys()) {
                all.write(binary(Files.readAllBytes(key)));
            }
            Files.write(directory.resolve(KEYS), all.toByteArray());
        }
        if (mirror.url().startsWith("https:") && Files.isReadable(LOCAL_CA_BUNDLE)) {
            Files.copy(LOCAL_CA_BUNDLE, directory.resolve(CA_BUNDLE));
        }
    }

    /** Removes the ASCII armor (RFC 9580: headers, a blank line, base64, a checksum). */
    static byte[] binary(byte[] key) {
        String text = new String(key, StandardCharsets.ISO_8859_1);
        if (!text.startsWith("-----BEGIN PGP")) {
            return key;
        }
        String body = text.replace("\r", "").split("\n\\s*\n", 2)[1];
        return Base64.getMimeDecoder().decode(body.split("\n(=|-----END)", 2)[0]);
    }
}
