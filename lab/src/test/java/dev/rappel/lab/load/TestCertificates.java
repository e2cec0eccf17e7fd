package dev.rappel.lab.load;

import dev.rappel.testkit.TestCa;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.time.Duration;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.util.io.pem.PemObject;

/** A certificate authority and what it signed, as PEM files, with keys in the older forms. */
record TestCertificates(
        Path ca, Path serverCertificate, Path serverKey, Path clientCertificate, Path clientKey, Path clientKeyPkcs8) {

    ClientPemFiles client() {
        return ClientPemFiles.mutual(ca, clientCertificate, clientKey);
    }

    /**
     * @param algorithm RSA gives keys as PKCS#1, EC as SEC1
     */
    static TestCertificates make(Path directory, String algorithm) throws Exception {
        KeyPairGenerator keys = KeyPairGenerator.getInstance(algorithm);
        keys.initialize(algorithm.equals("RSA") ? 2048 : 256);
        TestCa ca = new TestCa("ca", keys.generateKeyPair());
        var made = new TestCertificates(
                directory.resolve("ca.crt"),
                directory.resolve("server.crt"),
                directory.resolve("server.key"),
                directory.resolve("client.crt"),
                directory.resolve("client.key"),
                directory.resolve("client-pkcs8.key"));
        Files.writeString(made.ca, ca.certificate());
        KeyPair server = keys.generateKeyPair();
        Files.writeString(
                made.serverCertificate,
                ca.issue("127.0.0.1", server, Duration.ofDays(1)).certificate());
        oldKey(made.serverKey, server.getPrivate());
        KeyPair client = keys.generateKeyPair();
        Files.writeString(
                made.clientCertificate,
                ca.issue("127.0.0.1", client, Duration.ofDays(1)).certificate());
        oldKey(made.clientKey, client.getPrivate());
        try (var pem = new JcaPEMWriter(writer(made.clientKeyPkcs8))) {
            pem.writeObject(new PemObject("PRIVATE KEY", client.getPrivate().getEncoded()));
        }
        return made;
    }

    /** As cfssl and older openssl commands write it, the curve's parameters in front included. */
    private static void oldKey(Path file, PrivateKey key) throws IOException {
        try (var pem = new JcaPEMWriter(writer(file))) {
            if (key instanceof ECPrivateKey ec) {
                var curve = SECObjectIdentifiers.secp256r1;
                pem.writeObject(new PemObject("EC PARAMETERS", curve.getEncoded()));
                var sec1 = new org.bouncycastle.asn1.sec.ECPrivateKey(256, ec.getS(), curve);
                pem.writeObject(new PemObject("EC PRIVATE KEY", sec1.getEncoded()));
            } else {
                pem.writeObject(key);
            }
        }
    }

    private static Writer writer(Path file) throws IOException {
        return Files.newBufferedWriter(file);
    }
}
