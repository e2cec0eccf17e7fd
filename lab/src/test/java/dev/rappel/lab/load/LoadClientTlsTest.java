package dev.rappel.lab.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.rappel.engine.platform.PemReader;
import dev.rappel.engine.text.Failure;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.RSAPrivateKey;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcePEMEncryptorBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("full")
final class LoadClientTlsTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"RSA, BEGIN RSA PRIVATE KEY", "EC, BEGIN EC PRIVATE KEY"})
    void the_old_form_of_a_key_is_the_same_key_as_its_pkcs8_form(String algorithm, String marker) throws Exception {
        TestCertificates made = TestCertificates.make(directory, algorithm);
        assertThat(made.clientKey()).content().contains(marker);
        assertThat(made.clientKeyPkcs8()).content().contains("BEGIN PRIVATE KEY");

        var old = PemReader.read(made.clientKey()).privateKey();
        var pkcs8 = PemReader.read(made.clientKeyPkcs8()).privateKey();
        assertThat(old.getAlgorithm()).isEqualTo(algorithm);
        assertThat(number(old)).isEqualTo(number(pkcs8));
        assertThat(PemReader.read(made.ca()).certificates()).hasSize(1);
        assertThat(LoadClientTls.of(made.client()).isClient()).isTrue();
    }

    /** The secret number itself: the forms around it differ. */
    private static BigInteger number(PrivateKey key) {
        return switch (key) {
            case RSAPrivateKey rsa -> rsa.getPrivateExponent();
            case ECPrivateKey ec -> ec.getS();
            default -> throw new IllegalArgumentException(key.getAlgorithm());
        };
    }

    @Test
    void an_encrypted_key_is_named_as_such() throws Exception {
        Path file = directory.resolve("locked.key");
        KeyPairGenerator keys = KeyPairGenerator.getInstance("RSA");
        keys.initialize(2048);
        try (var pem = new JcaPEMWriter(Files.newBufferedWriter(file))) {
            pem.writeObject(
                    keys.generateKeyPair().getPrivate(),
                    new JcePEMEncryptorBuilder("AES-128-CBC")
                            .setProvider(new BouncyCastleProvider())
                            .build("secret".toCharArray()));
        }
        assertThatExceptionOfType(Failure.class)
                .isThrownBy(() -> PemReader.read(file).privateKey())
                .satisfies(failure -> {
                    assertThat(failure.kind()).isEqualTo(Failure.Kind.INVALID);
                    assertThat(failure.why()).isEqualTo("its private key is encrypted");
                    assertThat(failure.help()).contains("openssl pkey");
                });
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "hello | it contains no private key | it is not a PEM certificate file",
                "'' | it contains no private key | it contains no certificate",
            })
    void what_is_no_pem_file_is_said_to_be_none(String text, String noKey, String noCertificate) throws Exception {
        Path file = Files.writeString(directory.resolve("file"), text);
        assertThatExceptionOfType(Failure.class)
                .isThrownBy(() -> PemReader.read(file).privateKey())
                .satisfies(failure -> assertThat(failure.why()).isEqualTo(noKey));
        assertThatExceptionOfType(Failure.class)
                .isThrownBy(() -> PemReader.read(file).certificates())
                .satisfies(failure -> assertThat(failure.why()).isEqualTo(noCertificate));
    }

    @Test
    void a_damaged_key_never_shows_what_is_in_it() throws Exception {
        String secret = "MIIBOgIBAAJBAKj34GkxFhD90vcNLYLInFEX6Ppy1tPf9Cnzj4p4WGeKLs1Pt8Qu";
        Path file = Files.writeString(
                directory.resolve("bad.key"),
                "-----BEGIN RSA PRIVATE KEY-----\n" + secret + "\n-----END RSA PRIVATE KEY-----\n");
        assertThatExceptionOfType(Failure.class)
                .isThrownBy(() -> PemReader.read(file).privateKey())
                .satisfies(failure -> {
                    assertThat(failure.getMessage()).contains("bad.key").doesNotContain(secret.substring(0, 10));
                });
    }

    @Test
    void a_missing_file_is_said_to_be_missing() {
        assertThatExceptionOfType(Failure.class)
                .isThrownBy(() -> PemReader.read(directory.resolve("none")).certificates())
                .satisfies(failure -> assertThat(failure.why()).startsWith("no such file"));
    }
}
