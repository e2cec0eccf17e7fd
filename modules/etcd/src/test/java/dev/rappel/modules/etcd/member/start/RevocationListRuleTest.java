package dev.rappel.modules.etcd.member.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rappel.engine.module.ScriptResult;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.testkit.LocalHost;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.X509v2CRLBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("shell")
final class RevocationListRuleTest {
    private final byte[] der = new X509v2CRLBuilder(new X500Name("CN=ca"), Date.from(Instant.now()))
            .build(new JcaContentSignerBuilder("SHA256withECDSA")
                    .build(KeyPairGenerator.getInstance("EC").generateKeyPair().getPrivate()))
            .getEncoded();
    private final byte[] pem = ("-----BEGIN X509 CRL-----\n"
                    + Base64.getMimeEncoder().encodeToString(der)
                    + "\n-----END X509 CRL-----\n")
            .getBytes(StandardCharsets.US_ASCII);

    RevocationListRuleTest() throws Exception {}

    @Test
    void from_3_6_on_only_der_is_read() {
        assertThat(problem(pem, 5)).isEmpty();
        assertThat(problem(der, 5)).isEmpty();
        assertThat(problem(der, 7)).isEmpty();
        assertThat(problem(pem, 6)).contains("peer-crl-file /crl is in PEM format", "only DER");
        assertThat(problem(new byte[0], 5)).contains("is not a CRL");
    }

    @Test
    void the_printed_command_converts_the_file(@TempDir Path directory) throws Exception {
        LocalHost host = new LocalHost();
        assumeTrue(host.run(ScriptFactory.reading("command -v openssl")).ok(), "no openssl on the PATH");
        Path file = Files.write(directory.resolve("peer.crl"), pem);
        String help = RevocationListRule.problem("peer-crl-file", file.toString(), pem, new MinorVersion(3, 6))
                .orElseThrow()
                .help();

        ScriptResult converted = host.run(ScriptFactory.reading(help.substring(help.indexOf("openssl crl"))));

        assertThat(converted.ok()).as(converted.err()).isTrue();
        assertThat(file).hasBinaryContent(der);
    }

    private static String problem(byte[] content, int minor) {
        return RevocationListRule.problem("peer-crl-file", "/crl", content, new MinorVersion(3, minor))
                .map(HostProblem::what)
                .orElse("");
    }
}
