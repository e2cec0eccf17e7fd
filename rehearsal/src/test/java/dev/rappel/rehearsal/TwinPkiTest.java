package dev.rappel.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.lab.cluster.CertificateAuthority;
import dev.rappel.lab.cluster.CertificateTerms;
import dev.rappel.lab.cluster.CrlTerms;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.rehearsal.CapturedTls.Encoding;
import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.cert.CRLException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TwinPkiTest {
    private static final FileAttributes CERTIFICATE = file("peer.pem");
    private static final FileAttributes CA = file("ca.pem");
    private static final FileAttributes CRL = file("crl");
    private static final Instant ISSUED = Instant.parse("2020-01-01T00:00:00Z");
    private static final Instant PAST = Instant.parse("2021-01-01T00:00:00Z");
    private static final Instant FUTURE = Instant.parse("2120-01-01T00:00:00Z");
    private static final List<String> SERVER_ONLY = List.of("1.3.6.1.5.5.7.3.1");

    @TempDir
    private Path directory;

    private String productionCa = "";

    @BeforeEach
    void createProductionCa() throws Exception {
        productionCa = CertificateAuthority.create(directory.resolve("production"), KeyFormat.PKCS8, Clock.systemUTC())
                .caText();
    }

    @Test
    void sound_files_are_copied_from_the_start() throws Exception {
        TwinPki.KeyFiles files = issue(FUTURE, Encoding.DER, crl(2));

        X509Certificate certificate = certificate(files.initial(), CERTIFICATE);
        X509Certificate ca = certificate(files.initial(), CA);
        certificate.verify(ca.getPublicKey());
        assertThat(CertificateTerms.of(certificate)).isEqualTo(terms(FUTURE, KeyUsage.keyAgreement));
        assertThat(certificate.getExtendedKeyUsage()).isEqualTo(SERVER_ONLY);
        assertThat(ca.getNotAfter()).isEqualTo(FUTURE);
        revocationList(files.initial()).verify(ca.getPublicKey());
        assertThat(files.initial().get(CA)).asString().endsWith(productionCa);
        assertThat(files.defective()).isEmpty();
    }

    @Test
    void expired_certificates_replace_valid_substitutes() throws Exception {
        TwinPki.KeyFiles files = issue(PAST, Encoding.DER, crl(2));

        assertThat(files.defective()).containsOnlyKeys(CERTIFICATE, CA);
        for (FileAttributes file : files.defective().keySet()) {
            X509Certificate substitute = certificate(files.initial(), file);
            substitute.checkValidity();
            assertThat(certificate(files.defective(), file).getNotAfter()).isEqualTo(PAST);
            assertThat(certificate(files.defective(), file).getPublicKey()).isEqualTo(substitute.getPublicKey());
        }
    }

    @Test
    void a_crl_keeps_its_encoding() throws Exception {
        TwinPki.KeyFiles pem = issue(FUTURE, Encoding.PEM, crl(2));
        TwinPki.KeyFiles invalid = issue(FUTURE, Encoding.INVALID, crl(2));

        assertThat(pem.initial().get(CRL)).startsWith(0x30);
        assertThat(pem.defective().get(CRL)).asString().startsWith("-----BEGIN X509 CRL");
        assertThatThrownBy(() -> revocationList(invalid.defective())).isInstanceOf(CRLException.class);
    }

    @Test
    void a_crl_keeps_its_version_expiry_and_the_revocation_of_a_member() throws Exception {
        for (CrlTerms terms : List.of(crl(1), crl(2, BigInteger.TEN))) {
            X509CRL copy = revocationList(issue(FUTURE, Encoding.DER, terms).defective());

            assertThat(CrlTerms.of(copy, List.of(BigInteger.ONE, BigInteger.TEN)))
                    .isEqualTo(terms);
        }
    }

    private TwinPki.KeyFiles issue(Instant expiry, Encoding crlEncoding, CrlTerms crl) throws Exception {
        var profile = new CertificateProfile(
                "CN=m", List.of("m"), List.of(), SERVER_ONLY, false, Optional.of(terms(expiry, KeyUsage.keyAgreement)));
        var tls = new CapturedTls(
                List.of(new CapturedKeyPair("peer", CERTIFICATE, file("peer-key.pem"), profile)),
                List.of(new CapturedTls.CaFile(
                        CA, Encoding.PEM, Optional.of(terms(expiry, KeyUsage.keyCertSign)), List.of(productionCa))),
                List.of(new CapturedTls.CrlFile(CRL, crlEncoding, Optional.of(crl))),
                Optional.empty());
        return TwinPki.create(directory, TestManifests.manifest(TestManifests.member("m", "198.51.100.1")))
                .issue(ManifestJson.read(ManifestJson.write(tls), CapturedTls.class), "198.51.100.2");
    }

    private static CertificateTerms terms(Instant expiry, int keyUsage) {
        return new CertificateTerms(BigInteger.TEN, ISSUED, expiry, keyUsage);
    }

    private static CrlTerms crl(int version, BigInteger... revoked) {
        return new CrlTerms(version, ISSUED, Optional.of(PAST), List.of(revoked));
    }

    private static X509Certificate certificate(Map<FileAttributes, byte[]> files, FileAttributes file)
            throws Exception {
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(files.get(file)));
    }

    private static X509CRL revocationList(Map<FileAttributes, byte[]> files) throws Exception {
        return (X509CRL) CertificateFactory.getInstance("X.509").generateCRL(new ByteArrayInputStream(files.get(CRL)));
    }

    private static FileAttributes file(String name) {
        return new FileAttributes("/etc/etcd/" + name, 0600, Account.ROOT);
    }
}
