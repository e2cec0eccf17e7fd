package dev.rappel.modules.etcd.cluster.clients;

import static dev.rappel.modules.etcd.HazardAssertions.assertOpenUntilAccepted;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.EtcdCredentials;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.cluster.clients.DependentClient.Kind;
import dev.rappel.modules.etcd.cluster.clients.DependentClient.Release;
import dev.rappel.modules.etcd.cluster.clients.MemberService.Feature;
import dev.rappel.modules.etcd.format.tls.TlsFile;
import dev.rappel.modules.etcd.member.passwords.AccessRules;
import dev.rappel.modules.etcd.member.passwords.Grant;
import dev.rappel.testkit.TestCa;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClientCheckTest {
    private static final Endpoint.Url URL = new Endpoint.Url(true, "member", 2379);

    private final TestCa ca = new TestCa("ca");

    ClientCheckTest() throws Exception {}

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        PATRONI    | 4.1.1 | pg | false | 3.7.4  |
        PATRONI    | 4.1.1 | pg | true  | 3.7.4  | has a common name
        PATRONI    | 4.1.1 |    | false | 3.7.4  | it has no user
        PATRONI    | 4.1.1 | db | false | 3.7.4  | etcd has no user db
        PATRONI    | 3.0.2 | pg | false | 3.5.27 |
        PATRONI    | 3.0.2 |    | false | 3.5.27 | set `username`
        PATRONI    | 3.0.2 | pg | false | 3.5.28 | first upgrade Patroni
        PATRONI    | 3.0.2 | pg | false | 3.6.8  |
        PATRONI    | 3.0.2 |    | false | 3.6.8  | no order of steps
        PATRONI    | 3.0.2 | pg | true  | 3.6.8  | no order of steps
        PATRONI    | 3.0.2 |    | false | 3.7.4  | no order of steps
        PATRONI_V2 | 3.0.2 |    | true  | 3.5.33 |
        API_SERVER | 1.0   |    | true  | 3.7.4  | its user pg lacks the role root
        API_SERVER | 1.0   |    | false | 3.7.4  | it has no user
        """)
    void enabling_authentication_is_blocked_for_exactly_the_clients_that_it_cuts_off(
            Kind kind,
            String version,
            @Nullable String user,
            boolean hasCommonName,
            String etcd,
            @Nullable String expected)
            throws Exception {
        DependentClient client = client(kind, version, Optional.ofNullable(user), hasCommonName);
        List<ClusterProblem> problems =
                check(client, member(etcd, false), member(etcd, true)).problems();
        if (expected == null) {
            assertThat(problems).isEmpty();
        } else {
            assertThat(problems).singleElement().asString().contains(expected);
        }
    }

    @Test
    void a_lockout_by_new_users_is_a_hazard_with_a_waiver() throws Exception {
        ClientCheck anonymous = check(
                client(Kind.PATRONI, "4.1.1", Optional.empty(), false), member("3.7.4", false), member("3.7.4", true));
        assertOpenUntilAccepted(anonymous.lockouts(false).hazards(), "etcd-auth-locks-out-client");
        assertThat(anonymous.lockouts(true).hazards()).singleElement().matches(Hazard::isAccepted);
        assertThat(check(
                                client(Kind.PATRONI, "4.1.1", Optional.of("pg"), false),
                                member("3.7.4", false),
                                member("3.7.4", true))
                        .lockouts(false))
                .isEqualTo(Notices.NONE);
    }

    @Test
    void disabling_it_is_a_hazard_for_a_patroni_that_would_not_start_again() throws Exception {
        ClientCheck check = check(
                client(Kind.PATRONI, "3.0.2", Optional.of("pg"), false), member("3.6.8", true), member("3.6.8", false));
        assertThat(check.problems()).isEmpty();
        assertOpenUntilAccepted(check.notices().hazards(), "etcd-client-cannot-restart");
        assertThat(check.notices().hazards())
                .singleElement()
                .asString()
                .contains(ClientHazards.CANNOT_RESTART.name(), "cannot start with a user", "remove `username`");
        assertThat(check(
                                client(Kind.PATRONI, "4.1.1", Optional.of("pg"), false),
                                member("3.6.8", true),
                                member("3.6.8", false))
                        .notices())
                .isEqualTo(Notices.NONE);
    }

    @Test
    void a_restart_is_not_advised_to_a_patroni_that_would_stay_down() throws Exception {
        DependentClient old = client(Kind.PATRONI, "3.0.2", Optional.of("pg"), false);
        DependentClient edited = new DependentClient(
                old.kind(),
                old.host(),
                old.endpoints(),
                old.tls(),
                old.login(),
                old.prefix(),
                old.release(),
                Optional.of("/p.yml"));
        assertOpenUntilAccepted(
                check(edited, member("3.5.27", false), member("3.5.27", true))
                        .changedSettings(ClientSettings.DEFAULTS)
                        .hazards(),
                "etcd-client-settings-changed");
        assertThat(check(edited, member("3.6.8", false), member("3.6.8", true))
                        .changedSettings(ClientSettings.DEFAULTS)
                        .hazards())
                .singleElement()
                .asString()
                .contains("do not restart it");
        assertThat(check(edited, member("3.5.27", false), member("3.5.27", true))
                        .changedSettings(ClientSettings.DEFAULTS)
                        .hazards())
                .singleElement()
                .asString()
                .contains(ClientHazards.OLD_SETTINGS.name(), "remedy=restart Patroni");
        assertThat(check(edited, member("3.5.27", false), member("3.5.27", true))
                        .changedSettings(new ClientSettings(true, false))
                        .hazards())
                .singleElement()
                .matches(Hazard::isAccepted);
        assertThat(check(old, member("3.5.27", false), member("3.5.27", true)).changedSettings(ClientSettings.DEFAULTS))
                .isEqualTo(Notices.NONE);
    }

    @Test
    void a_rejection_that_exists_already_does_not_block() throws Exception {
        DependentClient client = client(Kind.PATRONI, "4.1.1", Optional.of("pg"), true);
        assertThat(ClientRules.rejections(client, URL, member("3.7.4", true))).isNotEmpty();
        assertThat(check(client, member("3.7.4", true), member("3.7.4", true)).problems())
                .isEmpty();
    }

    @Test
    void a_new_ca_must_be_known_on_both_sides() throws Exception {
        TestCa next = new TestCa("next");
        DependentClient client = client(Kind.PATRONI, "4.1.1", Optional.empty(), true);
        MemberService before = member("3.7.4", false);
        MemberService dropped = before.withCertificates(before.chain(), cas(next));
        MemberService renewed =
                before.withCertificates(next.issue("member", Duration.ofDays(1)).chain(), before.cas());
        assertThat(check(client, before, dropped).newRejections())
                .map(Rejection::cause)
                .containsExactly(Rejection.Cause.UNTRUSTED_CLIENT);
        assertThat(check(client, before, renewed).newRejections())
                .map(Rejection::cause)
                .containsExactly(Rejection.Cause.UNTRUSTED_MEMBER);
    }

    private static ClientCheck check(DependentClient client, MemberService before, MemberService after) {
        return new ClientCheck(client, List.of(new ClientCheck.Route(URL, before, after)));
    }

    private static List<X509Certificate> cas(TestCa issuer) throws Exception {
        return new TlsFile("ca.pem", issuer.certificate()).cas();
    }

    private DependentClient client(Kind kind, String version, Optional<String> user, boolean hasCommonName)
            throws Exception {
        // TestCa gives every certificate a common name, so the other client's file counts as unread.
        List<X509Certificate> chain =
                hasCommonName ? ca.issue("pg", Duration.ofDays(1)).chain() : List.of();
        return new DependentClient(
                kind,
                "h1",
                List.of(URL),
                new DependentClient.Tls(Optional.of("client.pem"), chain, cas(ca)),
                user.map(name -> new EtcdCredentials(name, new Value.Secret(new Value.Text("word")))),
                Optional.of("/service/").filter(_ -> kind != Kind.API_SERVER),
                new Release.Known(VersionNumber.parse(version).orElseThrow()),
                Optional.empty());
    }

    private MemberService member(String version, boolean authenticates) throws Exception {
        AccessRules rules = new AccessRules(
                authenticates,
                new TreeMap<>(Map.of("pg", List.of("pg"))),
                new TreeMap<>(Map.of("pg", List.of(Grant.ofPrefix(Grant.Access.READWRITE, "/service/")))));
        return MemberService.OPEN
                .withVersion(VersionNumber.parse(version))
                .with(Feature.CERTIFICATE_USERS, true)
                .withCertificates(ca.issue("member", Duration.ofDays(1)).chain(), cas(ca))
                .withUsers(new MemberService.Users(rules, (_, password) -> password.equals("word")));
    }
}
