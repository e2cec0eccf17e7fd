package dev.rappel.modules.etcd.job.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.change.TestMember;
import dev.rappel.testkit.TestCa;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member named "node", whose API server's certificate is from the old CA. */
final class KubernetesAccessCheckTest {
    @TempDir
    Path directory;

    private final LinkedHashMap<String, HostFile> files = new LinkedHashMap<>();
    private TestCa old;
    private TestCa next;

    @BeforeEach
    void create() throws Exception {
        old = new TestCa("old");
        next = new TestCa("next");
        onHost("cert-file", "/pki/server.crt", issue(old, "node"));
        onHost("trusted-ca-file", "/pki/ca.crt", old.certificate() + next.certificate());
        files.put(KubernetesClients.API_SERVER_CA, files.get("trusted-ca-file"));
        onHost(KubernetesClients.API_SERVER + "cert-file", "/apiserver-etcd-client.crt", issue(old, "api"));
        Files.writeString(directory.resolve("ca.crt"), next.certificate());
    }

    private static String issue(TestCa ca, String name) throws Exception {
        return ca.issue(name, Duration.ofDays(9), KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth)
                .certificate();
    }

    private void onHost(String option, String path, String text) {
        files.put(option, new HostFile(path, "", "600", "0:0", text, 100));
    }

    private RenewedMember member() throws Failure {
        var kubernetes = new KubernetesClients(Map.of("etcd-servers", "https://node:2379", "started", "200"));
        return RenewedMember.of(new MemberTlsFiles("node", TestMember.of(), files, Map.of(), kubernetes), directory);
    }

    private String problems(RenewalStep step) throws Failure {
        return KubernetesAccessCheck.problems(member(), step).toString();
    }

    @Test
    void the_old_ca_stays_while_the_api_server_needs_it() throws Exception {
        assertThat(problems(RenewalStep.CERTIFICATES)).isEqualTo("[]");
        assertThat(problems(RenewalStep.DROP)).contains("still signed by the old CA");
        assertThat(problems(RenewalStep.REPLACE)).contains("still signed by the old CA");
        Files.writeString(directory.resolve("apiserver-etcd-client.crt"), issue(next, "api"));
        assertThat(problems(RenewalStep.DROP)).isEqualTo("[]");
    }

    @Test
    void a_client_certificate_from_an_unknown_ca_is_refused() throws Exception {
        Files.writeString(directory.resolve("apiserver-etcd-client.crt"), issue(new TestCa("other"), "api"));
        assertThat(problems(RenewalStep.CERTIFICATES)).contains("a CA that etcd will not trust");
    }

    @Test
    void the_api_server_must_accept_the_members_new_certificate() throws Exception {
        Files.writeString(directory.resolve("server.crt"), issue(next, "elsewhere"));
        assertThat(problems(RenewalStep.CERTIFICATES)).contains("is not valid for node");
        Files.writeString(directory.resolve("server.crt"), issue(next, "node"));
        assertThat(problems(RenewalStep.CERTIFICATES)).isEqualTo("[]");
        onHost(KubernetesClients.API_SERVER_CA, "/kubernetes/ca.crt", old.certificate());
        assertThat(problems(RenewalStep.CERTIFICATES)).contains("not in /kubernetes/ca.crt");
    }

    @Test
    void files_that_the_api_server_may_use_otherwise_are_not_replaced() throws Exception {
        onHost(KubernetesClients.API_SERVER + "cert-file", "/kubernetes/server.crt", issue(old, "api"));
        Files.writeString(directory.resolve("server.crt"), issue(next, "node"));
        assertThat(member().newFiles()).containsOnlyKeys("cert-file", "trusted-ca-file");
    }
}
