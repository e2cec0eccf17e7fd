package dev.rappel.engine.ssh.keys;

import dev.rappel.engine.text.SavedText;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.EdECPrivateKey;
import java.security.spec.EdECPrivateKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.schmizz.sshj.Config;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.Factory;
import net.schmizz.sshj.common.KeyType;
import net.schmizz.sshj.signature.Signature;
import net.schmizz.sshj.userauth.keyprovider.FileKeyProvider;
import net.schmizz.sshj.userauth.keyprovider.KeyFormat;
import net.schmizz.sshj.userauth.keyprovider.KeyProviderUtil;
import net.schmizz.sshj.userauth.password.PasswordFinder;
import net.schmizz.sshj.userauth.password.Resource;

/**
 * Loads private key files and caches them for the run, because decrypting a key takes a passphrase prompt and 0.1 s
 * of key derivation. Thread-safe.
 */
public final class PrivateKeyFiles {
    private static final int MAX_ATTEMPTS = 3;
    private static final int MAX_WORD_LENGTH = 24;
    private static final String INCOMPLETE =
            "it is not a complete private key; check the BEGIN and END lines and the line breaks";
    private static final String BEGIN = "-----BEGIN OPENSSH PRIVATE KEY-----";
    private static final String END = "-----END OPENSSH PRIVATE KEY-----";

    /** The result of reading a key file. */
    public sealed interface Loaded {
        /** A key to log in with. */
        record Usable(PrivateKey secret, PublicKeyBlob shown) implements Loaded {}

        /** The file does not exist. */
        record Missing() implements Loaded {}

        /** The key is encrypted and has not been unlocked. */
        record Locked() implements Loaded {}

        /** The file is not a usable key. */
        record Bad(String why) implements Loaded {}
    }

    private final Config config;
    private final KeyPassphraseSource passphrases;
    private final Map<Path, Loaded> loaded = new HashMap<>();
    private final Map<Path, Optional<String>> contents = new HashMap<>();

    /** Keys for which no passphrase was entered; the user is not prompted again. */
    private final Set<Path> unanswered = new HashSet<>();

    public PrivateKeyFiles(Config config, KeyPassphraseSource passphrases) {
        this.config = config;
        this.passphrases = passphrases;
    }

    /** Loads a key without prompting for a passphrase. */
    public synchronized Loaded load(Path file) {
        // A sign-on tool replaces the key along with its certificate.
        Optional<String> content = text(file);
        if (!content.equals(contents.put(file, content))) {
            loaded.remove(file);
        }
        return loaded.computeIfAbsent(file, f -> read(f, Optional.empty()));
    }

    /** Loads a key, prompting for its passphrase if necessary. Prompts are serialized. */
    public synchronized Loaded unlock(Path file) throws InterruptedException {
        Loaded result = load(file);
        if (unanswered.contains(file)) {
            return result;
        }
        for (int i = 0; i < MAX_ATTEMPTS && result instanceof Loaded.Locked; i++) {
            Optional<char[]> passphrase = passphrases.ask(file, i > 0);
            if (passphrase.isEmpty()) {
                unanswered.add(file);
                return result;
            }
            result = read(file, passphrase);
            Arrays.fill(passphrase.get(), '\0');
        }
        if (result instanceof Loaded.Locked) {
            result = new Loaded.Bad("the passphrase is wrong");
        }
        loaded.put(file, result);
        return result;
    }

    private Loaded read(Path file, Optional<char[]> passphrase) {
        if (!Files.isRegularFile(file)) {
            return new Loaded.Missing();
        }
        if (isSecurityKey(file)) {
            return new Loaded.Bad("it is a FIDO security key, which needs the agent or the installed ssh");
        }
        boolean[] asked = {false};
        PasswordFinder finder = new PasswordFinder() {
            @Override
            public char[] reqPassword(Resource<?> resource) {
                asked[0] = true;
                return passphrase.map(char[]::clone).orElse(new char[0]);
            }

            @Override
            public boolean shouldRetry(Resource<?> resource) {
                return false;
            }
        };
        try {
            String text = SavedText.read(file);
            KeyFormat format = KeyProviderUtil.detectKeyFileFormat(text, false);
            FileKeyProvider provider =
                    Factory.Named.Util.create(config.getFileKeyProviderFactories(), format.toString());
            if (provider == null) {
                return new Loaded.Bad("it is not a private key in a supported format");
            }
            // Given the file, SSHJ would take a certificate beside it for the public key.
            provider.init(new StringReader(text), finder);
            PrivateKey secret = wellFormed(provider.getPrivate());
            PublicKey publicKey = provider.getPublic();
            return new Loaded.Usable(secret, PublicKeyBlob.of(publicKey));
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            // Libraries report a wrong passphrase in many ways, so check whether one was requested
            // instead.
            return asked[0] ? new Loaded.Locked() : new Loaded.Bad(reason(e));
        }
    }

    /**
     * Re-encodes an Ed25519 key. SSHJ labels it PKCS #8 version 2 but omits that version's extra
     * fields, which BoringSSL rejects.
     */
    private static PrivateKey wellFormed(PrivateKey key) throws GeneralSecurityException {
        if (key instanceof EdECPrivateKey ed && ed.getBytes().isPresent()) {
            return KeyFactory.getInstance("Ed25519")
                    .generatePrivate(
                            new EdECPrivateKeySpec(ed.getParams(), ed.getBytes().get()));
        }
        return key;
    }

    /**
     * Returns an error message that cannot leak the key. Libraries quote the line they fail to
     * parse, which is the whole key if a CI variable has collapsed it to one line.
     */
    private static String reason(Exception e) {
        String message = String.valueOf(e.getMessage());
        boolean quotes = message.contains("[")
                || Arrays.stream(message.split(" ", -1)).anyMatch(word -> word.length() > MAX_WORD_LENGTH);
        return quotes ? INCOMPLETE : message;
    }

    /**
     * Returns the public key for a key file. It is read from {@code FILE.pub}, from the file itself if that is a
     * public key, or from the unencrypted part of an OpenSSH private key.
     */
    public static Optional<PublicKeyBlob> publicKey(Path file) {
        return readCompanion(file, ".pub")
                .or(() -> text(file).flatMap(t -> PublicKeyBlob.ofLine(t).or(() -> embeddedPublicKey(t))));
    }

    /** Whether the key needs a FIDO device to sign ({@code ssh-keygen -t ed25519-sk}). */
    public static boolean isSecurityKey(Path file) {
        return publicKey(file)
                .flatMap(PublicKeyBlob::type)
                .filter(t -> t.startsWith("sk-"))
                .isPresent();
    }

    /** Extracts the public key from a private key file (OpenSSH's {@code PROTOCOL.key}). */
    private static Optional<PublicKeyBlob> embeddedPublicKey(String text) {
        int begin = text.indexOf(BEGIN);
        int end = text.indexOf(END);
        if (begin < 0 || end < begin) {
            return Optional.empty();
        }
        try {
            Buffer.PlainBuffer all =
                    new Buffer.PlainBuffer(Base64.getMimeDecoder().decode(text.substring(begin + BEGIN.length(), end)));
            all.readRawBytes(new byte["openssh-key-v1\0".length()]);
            for (String _ : List.of("cipher", "kdf", "options of the kdf")) {
                byte[] _ = all.readBytes();
            }
            long _ = all.readUInt32(); // number of keys, always 1
            return Optional.of(new PublicKeyBlob(all.readBytes()))
                    .filter(b -> b.type().isPresent());
        } catch (IOException | RuntimeException e) {
            return Optional.empty();
        }
    }

    /** Reads the companion file of a key: {@code FILE.pub} or {@code FILE-cert.pub}. */
    public static Optional<PublicKeyBlob> readCompanion(Path file, String suffix) {
        return line(Path.of(file + suffix));
    }

    /** Reads a key or certificate from a one-line file. */
    public static Optional<PublicKeyBlob> line(Path file) {
        return text(file).flatMap(PublicKeyBlob::ofLine);
    }

    private static Optional<String> text(Path file) {
        try {
            return Files.isRegularFile(file) ? Optional.of(SavedText.read(file)) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns a signer that uses the algorithm for the key's type. */
    public LoginKey.Signer signer(Loaded.Usable key) {
        String type = KeyType.fromKey(key.secret()).toString();
        String algorithm = LoginKey.algorithm(type);
        return data -> {
            Signature signature = config.getKeyAlgorithms().stream()
                    .filter(a -> a.getName().equals(algorithm))
                    .findFirst()
                    .orElseThrow(() -> new IOException("cannot sign with key type " + type))
                    .create()
                    .newSignature();
            signature.initSign(key.secret());
            signature.update(data);
            byte[] signed = signature.encode(signature.sign());
            return new Buffer.PlainBuffer()
                    .putString(algorithm)
                    .putBytes(signed)
                    .getCompactData();
        };
    }
}
