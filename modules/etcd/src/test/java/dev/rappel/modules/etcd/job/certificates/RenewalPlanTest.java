package dev.rappel.modules.etcd.job.certificates;

import static dev.rappel.modules.etcd.HazardAssertions.assertOpenUntilAccepted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.bouncycastle.asn1.x509.KeyPurposeId.id_kp_clientAuth;
import static org.bouncycastle.asn1.x509.KeyPurposeId.id_kp_serverAuth;

import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.etcd.change.TestMember;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.testkit.TestCa;
import dev.rappel.testkit.TestCa.Identity;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members a and b, whose certificates for each other are renewed. */
final class RenewalPlanTest {
    private Optional<RenewalStep> resumed = Optional.empty();

    private static final Duration LONG = Duration.ofDays(300);

    @TempDir
    Path directory;

    private TestCa old;
    private TestCa next;
    private String trusted;
    private Identity a;
    private Identity b;
    private String more = "";
    private String process = "";
    private String scheme = "https";
    private boolean atOnce;
    private List<String> excluded = List.of();

    @BeforeEach
    void make() throws Exception {
        old = new TestCa("old");
        next = new TestCa("next");
        trusted = old.certificate();
        a = good(old, "a");
        b = good(old, "b");
    }

    private static Identity good(TestCa authority, String host) throws Exception {
        return authority.issue(host, LONG, id_kp_serverAuth, id_kp_clientAuth);
    }

    @Test
    void certificates_of_the_same_ca_come_at_once() throws Exception {
        give("a", good(old, "a"));
        give("b", good(old, "b"));
        RenewalPlan renewal = renewal(false);
        assertThat(renewal.problems()).isEmpty();
        assertThat(renewal.step()).isEqualTo(RenewalStep.CERTIFICATES);
        assertThat(renewal.next()).isEmpty();
    }

    @Test
    void a_resumed_run_stays_in_its_step() throws Exception {
        give("a", good(old, "a"));
        give("b", good(old, "b"));
        resumed = Optional.of(RenewalStep.TRUST);
        assertThat(renewal(false).step()).isEqualTo(RenewalStep.TRUST);
        resumed = Optional.of(RenewalStep.DROP);
        assertThat(renewal(true).step()).as("an earlier step has work left").isEqualTo(RenewalStep.CERTIFICATES);
        give("a", a);
        give("b", b);
        assertThat(renewal(true).step()).isEqualTo(RenewalStep.DROP);
    }

    @Test
    void nothing_is_left_once_they_are_there() throws Exception {
        give("a", a);
        give("b", b);
        assertThat(renewal(true).step()).isEqualTo(RenewalStep.NONE);
    }

    @Test
    void a_new_ca_is_trusted_before_it_is_used_and_the_old_one_goes_last() throws Exception {
        Identity newA = good(next, "a");
        Identity newB = good(next, "b");
        give("a", newA);
        give("b", newB);
        String authority = next.certificate();
        Files.writeString(directory.resolve("ca.pem"), authority);
        assertThat(renewal(true).step()).isEqualTo(RenewalStep.TRUST);

        FileContent both = member("a", a).changes(RenewalStep.TRUST).getFirst().content();
        assertThat(both)
                .isInstanceOfSatisfying(
                        FileContent.Inline.class,
                        text -> assertThat(text.text()).isEqualTo(new Value.Text(trusted + authority)));

        trusted += authority;
        assertThat(renewal(true).step()).isEqualTo(RenewalStep.CERTIFICATES);
        assertThat(renewal(true).next()).contains("etcd_drop_old_authority");

        a = newA;
        b = newB;
        assertThat(renewal(false).step()).isEqualTo(RenewalStep.NONE);
        assertThat(renewal(true).step()).isEqualTo(RenewalStep.DROP);
        assertThat(renewal(true).problems()).isEmpty();

        trusted = authority;
        assertThat(renewal(true).step()).isEqualTo(RenewalStep.NONE);
    }

    @Test
    void the_old_ca_stays_while_a_member_needs_it() throws Exception {
        trusted += next.certificate();
        a = good(next, "a");
        give("a", a);
        Files.writeString(directory.resolve("ca.pem"), trusted.substring(trusted.lastIndexOf("-----BEGIN")));
        assertThat(problems(true)).contains("still signed by the old CA");
    }

    @Test
    void reports_invalid_certificates_before_installing_any() throws Exception {
        give("b", good(old, "b"));
        give("a", good(next, "a"));
        assertThat(problems(false)).contains("a CA that a does not trust: CN=next");
        give("a", old.issue("a", Duration.ofDays(-1), id_kp_serverAuth, id_kp_clientAuth));
        assertThat(problems(false)).contains("expired on");
        give("a", old.issue("a", LONG, id_kp_serverAuth));
        assertThat(problems(false)).contains("not valid for clients");
        give("a", good(old, "elsewhere"));
        assertThat(problems(false)).contains("is not valid for a, the member's address");
        give("a", new Identity(good(old, "a").certificate(), b.key()));
        assertThat(problems(false)).contains("do not match");
        Files.delete(directory.resolve("a/peer-key.pem"));
        assertThat(problems(false)).contains("the host's current key do not match");
    }

    @Test
    void peers_may_accept_only_certain_names() throws Exception {
        give("a", good(old, "a"));
        give("b", good(old, "b"));
        more = "--peer-cert-allowed-cn a,b";
        assertThat(renewal(false).problems()).isEmpty();
        more = "--peer-cert-allowed-hostname b";
        assertThat(problems(false)).contains("is issued to CN=a, but a accepts only b");
        more = "--peer-cert-allowed-cn etcd";
        assertThat(problems(false)).contains("is issued to CN=a, but a accepts only etcd");
    }

    @Test
    void files_of_the_same_name_are_told_apart_by_their_paths() throws Exception {
        give("a", good(old, "a"));
        Path whole = directory.resolve("a/pki/peer.pem");
        Files.createDirectories(whole.getParent());
        Files.writeString(whole, a.certificate());
        assertThat(member("a", a).newFiles("peer-cert-file").orElseThrow().name())
                .isEqualTo(whole.toString());
    }

    @Test
    void a_link_has_the_name_that_the_option_says() throws Exception {
        Path own = Files.createDirectories(directory.resolve("a"));
        Files.writeString(own.resolve("current.pem"), a.certificate());
        assertThat(member("a", a).newFiles()).containsOnlyKeys("peer-cert-file");
    }

    @Test
    void the_key_usage_of_the_ca_counts() throws Exception {
        give("a", good(old, "a"));
        give("b", good(old, "b"));
        trusted = old.certificate(LONG, id_kp_serverAuth);
        assertThat(problems(false))
                .contains("not valid for clients: the extended key usage of a CA")
                .doesNotContain("for servers");
    }

    @Test
    void an_expired_ca_is_replaced_together_with_the_certificates() throws Exception {
        trusted = old.expiredCertificate();
        String authority = next.certificate();
        Files.writeString(directory.resolve("ca.pem"), authority);
        give("a", good(next, "a"));
        assertThat(problems(false)).contains("still signed by the old CA");
        give("b", good(next, "b"));

        assertThat(renewal(false).step()).isEqualTo(RenewalStep.REPLACE);
        assertThat(renewal(false).problems()).isEmpty();
        List<RenewedFile> changes = member("a", a).changes(RenewalStep.REPLACE);
        assertThat(changes).hasSize(3);
        assertThat(changes.get(1).content().sha256())
                .isEqualTo(file("", authority).sha256());

        more = "--initial-cluster a=x,b=x,c=x,d=x,e=x";
        assertThat(problems(false)).contains("only 2 of 5");
    }

    @Test
    void an_expired_ca_counts_until_the_member_has_restarted() throws Exception {
        trusted = next.certificate();
        MemberTlsFiles replaced = member("a", good(next, "a")).current();
        assertThat(replaced.expiredCaOptions()).isEmpty();
        assertThat(new MemberTlsFiles(
                                "a",
                                replaced.member(),
                                replaced.files(),
                                Map.of(
                                        "peer-trusted-ca-file",
                                        file("", old.expiredCertificate()).parsed()),
                                KubernetesClients.NONE)
                        .expiredCaOptions())
                .containsExactly("peer-trusted-ca-file");
    }

    @Test
    void an_expired_ca_that_is_left_in_a_bundle_causes_no_outage() throws Exception {
        trusted += new TestCa("older").expiredCertificate();
        Files.writeString(directory.resolve("ca.pem"), next.certificate());
        give("a", good(next, "a"));
        give("b", good(next, "b"));
        assertThat(renewal(false).step()).isEqualTo(RenewalStep.TRUST);
        assertThat(notices(List.of())).isEqualTo(Notices.NONE);
    }

    @Test
    void expired_certificates_get_a_new_ca_only_with_an_accepted_outage() throws Exception {
        a = old.issue("a", Duration.ofDays(-1), id_kp_serverAuth, id_kp_clientAuth);
        Files.writeString(directory.resolve("ca.pem"), next.certificate());
        give("a", good(next, "a"));
        give("b", good(next, "b"));
        assertOpenUntilAccepted(notices(List.of()).hazards(), "etcd-ca-replaced-at-once");
        assertThat(renewal(false).step()).as("planned as if it were accepted").isEqualTo(RenewalStep.REPLACE);
        assertThat(renewal(false).problems()).isEmpty();

        atOnce = true;
        assertThat(notices(List.of()).hazards()).singleElement().matches(Hazard::isAccepted);
        assertThat(renewal(false).step()).isEqualTo(RenewalStep.REPLACE);
        assertThat(renewal(false).problems()).isEmpty();
    }

    @Test
    void a_working_ca_is_not_replaced_at_once_without_one_of_the_hosts() throws Exception {
        Files.writeString(directory.resolve("ca.pem"), next.certificate());
        give("a", good(next, "a"));
        give("b", good(next, "b"));
        process = """
            pid 7
            exe /usr/bin/etcd
            cwd /
            cmdline /usr/bin/etcd
            process_age 1""";
        atOnce = true;
        assertThat(renewal(false).problems()).isEmpty();
        excluded = List.of("c");
        assertThat(problems(false)).contains("would be cut off");
        a = old.issue("a", Duration.ofDays(-1), id_kp_serverAuth, id_kp_clientAuth);
        assertThat(renewal(false).problems())
                .as("a repair may leave out a host that is down")
                .isEmpty();

        a = good(next, "a");
        assertThat(renewal(false).working()).as("its peers do not trust a").isFalse();
        assertThat(renewal(false).problems()).isEmpty();
    }

    @Test
    void a_name_that_the_new_server_certificate_lacks_is_a_hazard() throws Exception {
        give("b", good(old, "b"));
        Path own = Files.createDirectories(directory.resolve("a"));
        LinkedHashMap<String, HostFile> files = new LinkedHashMap<>();
        files.put("cert-file", file("/pki/server.pem", good(old, "balancer").certificate()));
        MemberTlsFiles current = new MemberTlsFiles("a", discovered("a"), files, Map.of(), KubernetesClients.NONE);

        Files.writeString(own.resolve("server.pem"), good(old, "a").certificate());
        assertThat(notices(List.of(RenewedMember.of(current, directory))).hazards())
                .singleElement()
                .asString()
                .contains(CertificateHazards.LOSES_NAME.name(), "valid for balancer");
        assertOpenUntilAccepted(
                notices(List.of(RenewedMember.of(current, directory))).hazards(), "etcd-certificate-loses-name");

        Files.writeString(own.resolve("server.pem"), good(old, "balancer").certificate());
        assertThat(notices(List.of(RenewedMember.of(current, directory)))).isEqualTo(Notices.NONE);
    }

    @Test
    void an_address_that_is_still_advertised_without_tls_stays_in_the_certificate() throws Exception {
        scheme = "http";
        give("a", good(old, "elsewhere"));
        give("b", good(old, "b"));
        assertThat(problems(false)).contains("is not valid for a, the member's address");
    }

    private Notices notices(List<RenewedMember> servers) throws Exception {
        return RenewalPreflightModule.notices(renewal(false), servers, atOnce);
    }

    private String problems(boolean drop) throws Exception {
        return renewal(drop).problems().toString();
    }

    private RenewalPlan renewal(boolean drop) throws Exception {
        return RenewalPlan.of(List.of(member("a", a), member("b", b)), drop, atOnce, resumed, excluded, Instant.now());
    }

    private void give(String host, Identity identity) throws Exception {
        Path own = Files.createDirectories(directory.resolve(host));
        Files.writeString(own.resolve("peer.pem"), identity.certificate());
        Files.writeString(own.resolve("peer-key.pem"), identity.key());
    }

    private RenewedMember member(String host, Identity identity) throws Exception {
        LinkedHashMap<String, HostFile> files = new LinkedHashMap<>();
        files.put("peer-cert-file", file("/pki/peer.pem", identity.certificate()));
        files.put("peer-trusted-ca-file", file("/pki/ca.pem", trusted));
        files.put("peer-key-file", file("/pki/peer-key.pem", identity.key()));
        return RenewedMember.of(
                new MemberTlsFiles(host, discovered(host), files, Map.of(), KubernetesClients.NONE), directory);
    }

    private static HostFile file(String path, String text) {
        return new HostFile(path, Sha256.of(text.getBytes(StandardCharsets.UTF_8)), "600", "0:0", text, 100);
    }

    private Member discovered(String host) {
        String unit = """
            [Service]
            ExecStart=/usr/bin/etcd --initial-advertise-peer-urls %s://%s:2380 \\
              --peer-cert-file /links/current.pem %s
            """.formatted(scheme, host, more);
        return TestMember.of("node " + host, TestMember.unit(unit), "binary etcd 00 3.6.14 - /usr/bin/etcd", process);
    }

    @Test
    void members_behind_an_expired_intermediate_ca_do_not_count_as_working() throws Exception {
        String expired = next.certificate(old, Duration.ofDays(-1));
        Identity leaf = good(next, "a");
        a = new Identity(leaf.certificate() + expired, leaf.key());
        Instant now = Instant.now();

        assertThat(member("a", a).current().hasExpiredCertificate(now)).isTrue();

        trusted += expired;
        assertThat(member("a", a).current().expiredCaOptions()).containsExactly("peer-trusted-ca-file");

        trusted = next.certificate();
        assertThat(member("a", a).current().hasExpiredCertificate(now))
                .as("with a path that avoids the expired certificate")
                .isFalse();
    }
}
