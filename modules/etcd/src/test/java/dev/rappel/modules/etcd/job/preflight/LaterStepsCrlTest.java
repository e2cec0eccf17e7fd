package dev.rappel.modules.etcd.job.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.change.TestMember;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.passwords.KeptAuthentication;
import dev.rappel.modules.etcd.member.start.Waivers;
import dev.rappel.testkit.LocalHost;
import java.nio.charset.StandardCharsets;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.X509v2CRLBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Test;

/** A CRL that only a later step cannot read is reported before the first step. */
final class LaterStepsCrlTest {
    private final byte[] der = new X509v2CRLBuilder(new X500Name("CN=ca"), Date.from(Instant.now()))
            .build(new JcaContentSignerBuilder("SHA256withECDSA")
                    .build(KeyPairGenerator.getInstance("EC").generateKeyPair().getPrivate()))
            .getEncoded();
    private final byte[] pem = ("-----BEGIN X509 CRL-----\n"
                    + Base64.getMimeEncoder().encodeToString(der)
                    + "\n-----END X509 CRL-----\n")
            .getBytes(StandardCharsets.US_ASCII);

    LaterStepsCrlTest() throws Exception {}

    @Test
    void a_pem_crl_blocks_a_ladder_from_3_4_to_3_6_or_later() throws Exception {
        for (int target : List.of(6, 7)) {
            assertThat(problems(pem, 4, target)).singleElement().satisfies(problem -> {
                assertThat(problem.hosts()).containsExactly("here");
                assertThat(problem.help()).contains("openssl crl -in /peer.crl -outform DER");
            });
        }
    }

    @Test
    void a_der_crl_does_not() throws Exception {
        assertThat(problems(der, 4, 7)).isEmpty();
    }

    @Test
    void a_single_step_and_a_downgrade_are_left_to_the_preflight() throws Exception {
        assertThat(problems(pem, 5, 6)).isEmpty();
        assertThat(problems(pem, 7, 5)).isEmpty();
    }

    private static List<Hazard> problems(byte[] crl, int from, int to) throws Exception {
        String discovered = String.join(
                "\n",
                "property LoadState=loaded",
                "user 0",
                TestMember.unit(
                        "[Service]\nExecStart=/bin/etcd --peer-cert-file /peer.pem --peer-crl-file /peer.crl\n"),
                "binary etcd 00 3." + from + ".40 - /bin/etcd",
                "pid 7",
                "exe_sha 00",
                "exe_version 3." + from + ".40",
                "cmdline /bin/etcd",
                "cmdline --peer-cert-file=/peer.pem",
                "cmdline --peer-crl-file=/peer.crl",
                "clock 1000",
                "age 100");
        HostAccess host = new LocalHost() {
            @Override
            public List<HostAccess> partitionHosts() {
                return List.of(this);
            }

            @Override
            public ScriptResult run(Script script) {
                return new ScriptResult(0, script.impact() instanceof Script.Impact.Shared ? discovered : "", "");
            }

            @Override
            public Optional<byte[]> read(String path, long limit) {
                return path.equals("/peer.crl") ? Optional.of(crl) : Optional.empty();
            }
        };
        return LaterSteps.ofCluster(
                        new Etcd(host, _ -> MemberAccess.DEFAULTS),
                        TestMember.discovery(),
                        new MinorVersion(3, from),
                        new MinorVersion(3, to),
                        KeptAuthentication.NO,
                        Waivers.NONE)
                .notices()
                .hazards();
    }
}
