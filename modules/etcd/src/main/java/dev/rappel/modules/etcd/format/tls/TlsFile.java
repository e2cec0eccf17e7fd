package dev.rappel.modules.etcd.format.tls;

import dev.rappel.engine.platform.PemReader;
import dev.rappel.engine.text.Failure;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A file that etcd loads, parsed as etcd parses it (crypto/tls.X509KeyPair, client/pkg/tlsutil.NewCertPool). Each
 * failure names the file and its flaw.
 *
 * @param text the file's bytes, one character each; never shown
 */
public record TlsFile(String name, String text) {
    public static final long MAX_BYTES = 1 << 20;
    private static final String REPLACE = "replace it with a valid one";

    public TlsFile(String name, byte[] bytes) {
        this(name, new String(bytes, StandardCharsets.ISO_8859_1));
    }

    /**
     * Reads a file on this machine that is to be installed on a host.
     *
     * @throws Failure also if etcd would load only a part of it, because its author expects all of it to count
     */
    public static TlsFile supplied(Path path) throws Failure {
        TlsFile file = new TlsFile(path.toString(), PemReader.read(path).text());
        Optional<Failure> skipped = file.skippedBlock();
        if (skipped.isPresent()) {
            throw skipped.get();
        }
        return file;
    }

    /** Returns it as a {@code cert-file}: the member's certificate, followed by those that it sends with it. */
    public List<X509Certificate> chain() throws Failure {
        List<X509Certificate> chain = new ArrayList<>();
        for (PemBlocks.Block block : PemBlocks.of(text).blocks()) {
            if (block.type().equals("CERTIFICATE")) {
                chain.add(certificate(block));
            }
        }
        if (chain.isEmpty()) {
            throw lacking("CERTIFICATE block");
        }
        if (!DerDecoder.isUsableInHandshake(chain.getFirst())) {
            throw unusable(
                    "its key is of a type or size that etcd cannot use",
                    "issue it with an RSA key of 2048 bits or more, or with ECDSA on P-256, P-384 or P-521");
        }
        return List.copyOf(chain);
    }

    /** Returns it as a {@code trusted-ca-file}, in which every block must be a certificate, whatever its label. */
    public List<X509Certificate> cas() throws Failure {
        List<X509Certificate> cas = new ArrayList<>();
        for (PemBlocks.Block block : PemBlocks.of(text).blocks()) {
            cas.add(certificate(block));
        }
        if (cas.isEmpty()) {
            throw lacking("certificate");
        }
        return List.copyOf(cas);
    }

    /** Returns it as a {@code key-file}, of which only the first key counts. */
    public PrivateKey privateKey() throws Failure {
        PemBlocks.Block block = PemBlocks.of(text).blocks().stream()
                .filter(TlsFile::isKey)
                .findFirst()
                .orElseThrow(() -> lacking("private key"));
        if (block.isEncrypted() || block.type().startsWith("ENCRYPTED ")) {
            throw unusable(
                    "its private key is encrypted", "remove the passphrase: openssl pkey -in FILE -out plain.key");
        }
        return DerDecoder.privateKey(block.der().toByteArray())
                .orElseThrow(() -> unusable(
                        "its private key is corrupt, or not an RSA, ECDSA or Ed25519 key in PKCS#8, PKCS#1 or SEC1",
                        REPLACE));
    }

    /** Whether it holds a private key, whatever it is used as, so that it must not be readable by all. */
    public boolean hasPrivateKey() {
        return text.contains("PRIVATE KEY");
    }

    /** Describes the first block that etcd passes over. */
    Optional<Failure> skippedBlock() {
        return PemBlocks.of(text).skipped().stream().findFirst().map(block -> unusable(block.why(), block.help()));
    }

    private static boolean isKey(PemBlocks.Block block) {
        return (" " + block.type()).endsWith(" PRIVATE KEY");
    }

    private X509Certificate certificate(PemBlocks.Block block) throws Failure {
        try {
            return DerDecoder.certificate(block.der().toByteArray());
        } catch (CertificateException flaw) {
            String where = "the block at line " + block.line();
            throw block.type().equals("CERTIFICATE")
                    ? unusable(where + " " + flaw.getMessage(), REPLACE)
                    : unusable(
                            where + " is " + (isKey(block) ? "a private key" : "not a plain certificate")
                                    + ", and etcd accepts only certificates in a CA file",
                            "remove that block, or replace it with a plain CERTIFICATE");
        }
    }

    private Failure lacking(String what) {
        Optional<Failure> skipped = skippedBlock();
        if (skipped.isPresent()) {
            return skipped.get();
        } else if (text.startsWith("\u00ff\u00fe") || text.startsWith("\u00fe\u00ff") || text.contains("-\0-\0")) {
            return unusable("it is saved as UTF-16", "save it as plain ASCII text");
        } else if (text.chars().anyMatch(c -> c < '\t')) {
            return unusable("it is binary (DER or PKCS#12), and etcd reads only PEM", "convert it to PEM");
        }
        return unusable(text.isBlank() ? "it is empty" : "it contains no " + what, REPLACE);
    }

    private Failure unusable(String why, String help) {
        return Failure.of(Failure.Kind.INVALID, "etcd cannot use " + name)
                .why(why)
                .help(help);
    }

    /** Returns only the name, because the content may be secret. */
    @Override
    public String toString() {
        return name;
    }
}
