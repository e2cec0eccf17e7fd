package dev.rappel.modules.etcd.job.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.format.tls.KeyType;
import dev.rappel.modules.etcd.format.tls.TlsFile;
import dev.rappel.testkit.TestCa;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.Test;

final class SigningCaTest {
    private static MemberCertificate issue(SigningCa ca, String... names) throws Exception {
        SigningCa.Issued issued =
                ca.issue(new X500Principal("CN=a"), List.of(names), KeyType.ECDSA, Instant.now(), Duration.ofDays(1));
        return new MemberCertificate(new TlsFile("", issued.certificate()), new TlsFile("", issued.key()));
    }

    @Test
    void the_name_constraints_of_every_ca_apply() throws Exception {
        TestCa root = new TestCa("root");
        TestCa team = new TestCa("team");
        SigningCa ca = signer(
                team,
                team.certificate(root)
                        + root.constrainedCertificate(
                                new GeneralName(GeneralName.dNSName, "corp.example"),
                                new GeneralName(GeneralName.iPAddress, "10.0.0.0/8")));
        assertThat(Stream.of("a.CORP.example", "acorp.example", "localhost", "10.1.2.3", "127.0.0.1", "::1")
                        .filter(ca::maySign))
                .containsExactly("a.CORP.example", "10.1.2.3");
        assertThat(ca.refusal(List.of("192.0.2.1"))).isPresent();
        List<X509Certificate> trusted = List.of(ca.chain().getLast());
        assertThat(issue(ca, "10.1.2.3").problem(trusted, List.of("10.1.2.3"), true))
                .isEmpty();
        assertThat(issue(ca, "10.1.2.3", "localhost")
                        .problem(trusted, List.of("10.1.2.3"), true)
                        .orElseThrow())
                .contains("CN=root do not permit localhost");
    }

    @Test
    void a_ca_for_servers_only_is_refused() throws Exception {
        TestCa root = new TestCa("root");
        SigningCa ca = signer(root, root.certificate(Duration.ofDays(9), KeyPurposeId.id_kp_serverAuth));
        assertThat(ca.refusal(List.of())).isPresent();
        assertThat(issue(ca, "a").problem(ca.chain(), List.of("a"), true).orElseThrow())
                .contains("extended key usage");
    }

    @Test
    void notes_an_operators_ca_but_not_a_generated_one() throws Exception {
        TestCa root = new TestCa("root");
        TestCa team = new TestCa("team");
        SigningCa ca = signer(team, team.certificate(root) + root.certificate());
        Path file = Path.of("ca.pem");
        assertThat(CaNotes.ofSigner(ca, file, ca.chain()).toString())
                .contains("under the root CN=root", "no keyUsage")
                .doesNotContain("has no root");
        assertThat(CaNotes.ofSigner(ca, file, List.of(ca.certificate())).toString())
                .contains("has no root")
                .doesNotContain("under the root");
        SigningCa generated = signer(root, SigningCa.generate(Instant.now()).certificate());
        assertThat(CaNotes.ofSigner(generated, file, generated.chain())).isEmpty();
    }

    @Test
    void notes_a_root_that_has_signed_a_members_certificate_itself() throws Exception {
        TestCa root = new TestCa("root");
        assertThat(CaNotes.ofTrustedRoot(
                        Path.of("ca.pem"),
                        new TlsFile("", root.certificate()).cas(),
                        new TlsFile("", root.issue("a", Duration.ofDays(1)).certificate()).chain()))
                .hasValueSatisfying(note -> assertThat(note.text()).contains("under the root CN=root"));
    }

    @Test
    void the_key_type_changes_only_if_no_cipher_suite_takes_it() {
        String rsa = "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256";
        assertThat(KeyType.ECDSA.suitedTo(Optional.of(rsa))).isEqualTo(KeyType.RSA);
        assertThat(KeyType.ECDSA.suitedTo(Optional.of(rsa + "," + rsa.replace("RSA", "ECDSA"))))
                .isEqualTo(KeyType.ECDSA);
        assertThat(KeyType.RSA.suitedTo(Optional.empty())).isEqualTo(KeyType.RSA);
    }

    private static SigningCa signer(TestCa ca, String chain) throws Exception {
        return new SigningCa(new TlsFile("ca.pem", chain).chain(), ca.key());
    }
}
