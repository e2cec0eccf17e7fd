package dev.rappel.modules.etcd.format.tls;

import static java.util.Objects.requireNonNull;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.jce.ECNamedCurveTable;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.jce.spec.ECParameterSpec;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.Arrays;

/** Writes a member's certificate, key and CA files in the forms that people and their tools produce. */
final class TlsForms {
    private static final String BOM = "\u00ef\u00bb\u00bf";
    private static final BouncyCastleProvider PROVIDER = new BouncyCastleProvider();

    /** What happens to a file between its creation and its use. Each applies to any of the three. */
    private static final Map<String, UnaryOperator<String>> EDITS = new TreeMap<>(Map.ofEntries(
            Map.entry("bom", text -> BOM + text),
            Map.entry("bom-and-comment", text -> BOM + "# etcd\n" + text),
            Map.entry("crlf", text -> text.replace("\n", "\r\n")),
            Map.entry("cr", text -> text.replace("\n", "\r")),
            Map.entry("cr-cr-lf", text -> text.replace("\n", "\r\r\n")),
            Map.entry(
                    "utf-16",
                    text -> new String(
                            ("\ufeff" + text).getBytes(StandardCharsets.UTF_16LE), StandardCharsets.ISO_8859_1)),
            Map.entry("indented", text -> text.indent(2)),
            Map.entry("indented-body", text -> text.replaceAll("(?m)^(?=[^-])", "\t")),
            Map.entry("indented-end", text -> text.replace("\n-----END", "\n -----END")),
            Map.entry("trailing-blanks", text -> text.replace("\n", " \t\n")),
            Map.entry("blank-lines", text -> text.replace("\n", "\n\n")),
            Map.entry("no-final-newline", String::strip),
            Map.entry("one-line", text -> text.replace("\n", " ")),
            Map.entry("escaped-newlines", text -> text.replace("\n", "\\n")),
            Map.entry("unwrapped", text -> text.replaceAll("(?<=[^-])\n(?=[^-])", "")),
            Map.entry("quoted", text -> "\"" + text.strip() + "\"\n"),
            Map.entry(
                    "bag-attributes",
                    text -> "Bag Attributes\n    localKeyID: 01 00\n    friendlyName: ENCRYPTED\n" + text),
            Map.entry("text-after", text -> text + "Issued for etcd\n"),
            Map.entry("prompt-after", text -> text.strip() + "root@host:~# \n"),
            Map.entry("header", text -> text.replaceFirst("-----\n", "-----\nComment: etcd\n\n")),
            Map.entry("four-dashes", text -> text.strip().replaceFirst("-\\z", "\n")),
            Map.entry("en-dashes", text -> text.replaceFirst("-----", "\u00e2\u0080\u0093---")),
            Map.entry("lower-case", text -> text.replace("BEGIN", "begin").replace("END ", "end ")),
            Map.entry("no-break-space", text -> text.replaceFirst("(?<=[^-])\n", "\u00c2\u00a0\n")),
            Map.entry("lost-line", text -> text.replaceFirst("(?m)^[^-].*\n", "")),
            Map.entry("lost-character", text -> text.replaceFirst("(?m)^[^-\n]", "")),
            Map.entry("truncated", text -> text.substring(0, text.indexOf('\n') + 70)),
            Map.entry("truncated-then-whole", text -> text.substring(0, text.indexOf('\n') + 70) + "\n" + text),
            Map.entry("twice", text -> text + text),
            Map.entry("twice-without-newline", text -> text.strip() + text),
            Map.entry("commented-copy", text -> text.replaceAll("(?m)^", "#") + text),
            Map.entry("nul-padding", text -> text + "\0\0\0\0"),
            Map.entry(
                    "base64-again",
                    text -> Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.ISO_8859_1))),
            Map.entry(
                    "der",
                    text -> new String(
                            Base64.getMimeDecoder().decode(text.replaceAll("-----.*-----", "")),
                            StandardCharsets.ISO_8859_1)),
            Map.entry("empty", _ -> "")));

    /** The three files of a member's client side, one character for each byte. */
    record TlsSet(String certificate, String key, String ca) {
        List<TlsFault> faults() {
            return MemberTls.of(Map.of(
                            "cert-file",
                            new TlsFile("cert.pem", certificate),
                            "key-file",
                            new TlsFile("key.pem", key),
                            "trusted-ca-file",
                            new TlsFile("ca.pem", ca)))
                    .faults(Instant.now(), Optional.empty());
        }

        /** Returns Rappel's verdict for a current release of etcd. */
        boolean areUsable() {
            return faults().stream().allMatch(fault -> fault.kind() == TlsFault.Kind.PARTLY_SKIPPED);
        }

        TlsSet edited(String file, String edit) {
            UnaryOperator<String> change = requireNonNull(EDITS.get(edit));
            return new TlsSet(
                    file.equals("cert") ? change.apply(certificate) : certificate,
                    file.equals("key") ? change.apply(key) : key,
                    file.equals("ca") ? change.apply(ca) : ca);
        }
    }

    private final KeyPair caKey = ec("secp256r1");
    private final KeyPair key = ec("secp256r1");
    private final String ca = certificate("CN=ca", caKey, 1);
    private final String leaf = certificate("CN=member", key, 2);
    private final TlsSet clean = new TlsSet(leaf, pkcs8(key), ca);

    TlsForms() throws Exception {}

    /** Returns files that any client can use to log in. */
    TlsSet client() {
        return clean;
    }

    /** Returns every form by its name. */
    SortedMap<String, TlsSet> all() throws Exception {
        SortedMap<String, TlsSet> forms = new TreeMap<>(Map.of("clean", clean));
        for (String edit : EDITS.keySet()) {
            Stream.of("cert", "key", "ca").forEach(file -> forms.put(file + " " + edit, clean.edited(file, edit)));
        }
        keyForms().forEach((name, text) -> forms.put("key " + name, new TlsSet(leaf, text, ca)));
        caForms().forEach((name, text) -> forms.put("ca " + name, new TlsSet(leaf, pkcs8(key), text)));
        chainForms().forEach((name, text) -> forms.put("cert " + name, new TlsSet(text, pkcs8(key), ca)));
        for (Map.Entry<String, KeyPair> type : keyTypes().entrySet()) {
            String certificate = certificate("CN=member", type.getValue(), 3);
            forms.put("type " + type.getKey(), new TlsSet(certificate, pkcs8(type.getValue()), ca));
            if (type.getKey().equals("rsa-2048")) {
                byte[] pkcs1 = PrivateKeyInfo.getInstance(
                                type.getValue().getPrivate().getEncoded())
                        .parsePrivateKey()
                        .toASN1Primitive()
                        .getEncoded();
                forms.put("key pkcs1", new TlsSet(certificate, pem("RSA PRIVATE KEY", pkcs1), ca));
                forms.put("key pkcs1-as-pkcs8", new TlsSet(certificate, pem("PRIVATE KEY", pkcs1), ca));
            }
        }
        return forms;
    }

    /** Returns bundles with two edits of one file, which no recorded verdict covers. */
    SortedMap<String, TlsSet> random(long seed, int count) {
        Random random = new Random(seed);
        List<String> edits = EDITS.keySet().stream()
                .filter(edit -> !edit.matches("der|truncated.*"))
                .toList();
        SortedMap<String, TlsSet> forms = new TreeMap<>();
        while (forms.size() < count) {
            String file = List.of("cert", "key", "ca").get(random.nextInt(3));
            String first = edits.get(random.nextInt(edits.size()));
            String second = edits.get(random.nextInt(edits.size()));
            forms.put(
                    String.join(" ", file, first, second),
                    new TlsSet(leaf + ca, leaf + pkcs8(key), ca + ca)
                            .edited(file, first)
                            .edited(file, second));
        }
        return forms;
    }

    private Map<String, String> keyForms() throws Exception {
        byte[] sec1 = PrivateKeyInfo.getInstance(key.getPrivate().getEncoded())
                .parsePrivateKey()
                .toASN1Primitive()
                .getEncoded();
        String parameters = pem("EC PARAMETERS", HexFormat.of().parseHex("06082a8648ce3d030107"));
        return Map.of(
                "sec1",
                pem("EC PRIVATE KEY", sec1),
                "sec1-after-parameters",
                parameters + pem("EC PRIVATE KEY", sec1),
                "pkcs8-as-rsa",
                pem("RSA PRIVATE KEY", key.getPrivate().getEncoded()),
                "after-certificate",
                leaf + pkcs8(key),
                "after-another-key",
                pkcs8(caKey) + pkcs8(key),
                "before-another-key",
                pkcs8(key) + pkcs8(caKey),
                "encrypted",
                pem("ENCRYPTED PRIVATE KEY", new byte[96]),
                "openssh",
                pem("OPENSSH PRIVATE KEY", "openssh-key-v1".getBytes(StandardCharsets.US_ASCII)),
                "public",
                pem("PUBLIC KEY", key.getPublic().getEncoded()),
                "is-certificate",
                leaf);
    }

    private Map<String, String> caForms() throws Exception {
        String other = certificate("CN=other", ec("secp256r1"), 4);
        return Map.ofEntries(
                Map.entry("after-another", other + ca),
                Map.entry("bom-hides-needed", BOM + ca + other),
                Map.entry("bom-hides-surplus", BOM + other + ca),
                Map.entry("bom-in-the-middle", other + BOM + ca),
                Map.entry("with-key", ca + pkcs8(caKey)),
                Map.entry("with-crl", ca + pem("X509 CRL", new byte[] {0x30, 0})),
                Map.entry("with-damaged", ca + other.replaceFirst("(?m)^[^-].*\n", "")),
                Map.entry("with-secp256k1", ca + certificate("CN=other", ec("secp256k1"), 5)),
                Map.entry("with-negative-serial", ca + certificate("CN=other", key, -5)),
                Map.entry("old-label", ca.replace("CERTIFICATE", "X509 CERTIFICATE")),
                Map.entry(
                        "trusted",
                        pem(
                                "TRUSTED CERTIFICATE",
                                Arrays.concatenate(der(ca), HexFormat.of().parseHex("300c300a06082b06010505070302")))));
    }

    private Map<String, String> chainForms() throws Exception {
        return Map.of(
                "with-ca", leaf + ca,
                "after-ca", ca + leaf,
                "with-key", pkcs8(key) + leaf,
                "bom-with-ca", BOM + leaf + ca,
                "with-damaged", leaf + ca.replaceFirst("(?m)^[^-].*\n", ""),
                "old-label", leaf.replace("CERTIFICATE", "X509 CERTIFICATE"),
                "request", leaf.replace("CERTIFICATE", "CERTIFICATE REQUEST"),
                "negative-serial", certificate("CN=member", key, -2),
                "empty-subject", certificate("", key, 6));
    }

    private static Map<String, KeyPair> keyTypes() throws Exception {
        var named = ECNamedCurveTable.getParameterSpec("secp256r1");
        KeyPairGenerator explicit = KeyPairGenerator.getInstance("EC", PROVIDER);
        explicit.initialize(new ECParameterSpec(named.getCurve(), named.getG(), named.getN(), named.getH()));
        return Map.of(
                "p-224", ec("secp224r1"),
                "p-384", ec("secp384r1"),
                "p-521", ec("secp521r1"),
                "secp256k1", ec("secp256k1"),
                "explicit-curve", explicit.generateKeyPair(),
                "rsa-512", rsa("RSA", 512),
                "rsa-2048", rsa("RSA", 2048),
                "rsa-pss", rsa("RSASSA-PSS", 2048),
                "ed25519", KeyPairGenerator.getInstance("Ed25519").generateKeyPair(),
                "ed448", KeyPairGenerator.getInstance("Ed448").generateKeyPair());
    }

    private static KeyPair ec(String curve) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC", PROVIDER);
        generator.initialize(new ECGenParameterSpec(curve));
        return generator.generateKeyPair();
    }

    private static KeyPair rsa(String algorithm, int bits) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(bits);
        return generator.generateKeyPair();
    }

    /** Returns a certificate from the CA. Only the CA's own may sign. */
    private String certificate(String subject, KeyPair pair, int serial) throws Exception {
        Instant now = Instant.now();
        JcaX509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                new X500Principal("CN=ca"),
                BigInteger.valueOf(serial),
                Date.from(now.minusSeconds(3600)),
                Date.from(now.plusSeconds(36000)),
                new X500Principal(subject),
                pair.getPublic());
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(pair.equals(caKey)));
        builder.addExtension(
                Extension.subjectAlternativeName,
                false,
                new GeneralNames(new GeneralName(GeneralName.iPAddress, "127.0.0.1")));
        return pem(
                "CERTIFICATE",
                builder.build(new JcaContentSignerBuilder("SHA256withECDSA")
                                .setProvider(PROVIDER)
                                .build(caKey.getPrivate()))
                        .getEncoded());
    }

    private static String pkcs8(KeyPair pair) {
        return pem("PRIVATE KEY", pair.getPrivate().getEncoded());
    }

    private static byte[] der(String pem) {
        return Base64.getMimeDecoder().decode(pem.replaceAll("-----.*-----", ""));
    }

    private static String pem(String label, byte[] der) {
        return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
                .formatted(label, Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der));
    }
}
