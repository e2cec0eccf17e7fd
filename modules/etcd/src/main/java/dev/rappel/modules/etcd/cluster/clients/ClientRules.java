package dev.rappel.modules.etcd.cluster.clients;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.EtcdCredentials;
import dev.rappel.modules.etcd.cluster.clients.DependentClient.Kind;
import dev.rappel.modules.etcd.cluster.clients.DependentClient.Release;
import dev.rappel.modules.etcd.cluster.clients.MemberService.Feature;
import dev.rappel.modules.etcd.cluster.clients.Rejection.Cause;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.member.passwords.AccessRules;
import dev.rappel.modules.etcd.member.passwords.Grant;
import dev.rappel.modules.tls.CertificateChainCheck;
import dev.rappel.modules.tls.CertificateNames;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Why a client cannot use a member. Performs no I/O. No rule hides another, so that two states can be compared, and no
 * rule applies to what is unknown.
 */
public final class ClientRules {
    /** The first patch of each minor version of Patroni that sends its token with every call, and reads errors of 3.6. */
    private static final List<VersionNumber> FIXED_PATRONIS = Stream.of("3.3.9", "4.0.8", "4.1.1")
            .map(version -> VersionNumber.parse(version).orElseThrow())
            .toList();

    static final String UPGRADE =
            "first upgrade Patroni to 3.3.9, 4.0.8, 4.1.1 or a successor, and restart it; if it has that fix backported, set patroni_assume_compatible=true";

    private final DependentClient client;
    private final Endpoint.Url endpoint;
    private final MemberService member;
    private final List<Rejection> found = new ArrayList<>();

    private ClientRules(DependentClient client, Endpoint.Url endpoint, MemberService member) {
        this.client = client;
        this.endpoint = endpoint;
        this.member = member;
    }

    public static List<Rejection> rejections(DependentClient client, Endpoint.Url endpoint, MemberService member) {
        ClientRules rules = new ClientRules(client, endpoint, member);
        rules.checkListener();
        if (endpoint.tls()) {
            rules.checkCertificates();
        }
        switch (client.kind()) {
            case RAPPEL, API_SERVER -> rules.checkUser();
            case PATRONI -> {
                rules.checkGateway();
                rules.checkPatroniVersion();
                rules.checkUser();
            }
            // The v2 API has users of its own (v2http/client_auth.go).
            case PATRONI_V2 -> rules.checkV2();
        }
        return List.copyOf(rules.found);
    }

    /** Whether a member with these CAs accepts a client's certificate. */
    public static boolean acceptsCertificate(List<X509Certificate> cas, List<X509Certificate> chain) {
        return cas.isEmpty() || CertificateChainCheck.of(chain, cas, CertificateChainCheck.CLIENT_AUTH);
    }

    /** Whether a client with these CAs accepts a member's certificate, apart from its names. */
    public static boolean trustsMember(List<X509Certificate> cas, List<X509Certificate> chain) {
        return cas.isEmpty() || CertificateChainCheck.of(chain, cas);
    }

    private void checkListener() {
        if (!member.has(Feature.PLAIN_HTTP) && !member.has(Feature.TLS)) {
            add(
                    Cause.GONE,
                    "no member listens at " + endpoint.written(),
                    "add the new addresses to its endpoints first, and restart it");
        } else if (!endpoint.tls() && !member.has(Feature.PLAIN_HTTP)) {
            add(Cause.SCHEME, "it uses " + endpoint.written(), reconfigure());
        } else if (endpoint.tls() && !member.has(Feature.TLS)) {
            add(
                    Cause.SCHEME,
                    "it uses " + endpoint.written() + ", where the member has no TLS",
                    "give it http:// endpoints, and restart it");
        }
    }

    private String reconfigure() {
        return "give it https:// endpoints, ca.pem and a client certificate"
                + (client.kind() == Kind.PATRONI ? " without a common name" : "") + " first, and restart it";
    }

    private void checkCertificates() {
        DependentClient.Tls tls = client.tls();
        if (tls.certificate().isEmpty() && !member.cas().isEmpty()) {
            add(Cause.NO_CERTIFICATE, "it has no client certificate", reconfigure());
        } else if (!tls.chain().isEmpty() && !acceptsCertificate(member.cas(), tls.chain())) {
            add(
                    Cause.UNTRUSTED_CLIENT,
                    certificate() + " is signed by another CA, has expired, or is not valid for clients",
                    "give it a client certificate from the CA that the members trust, and restart it");
        }
        if (member.chain().isEmpty()) {
            return;
        }
        if (!trustsMember(tls.cas(), member.chain())) {
            add(
                    Cause.UNTRUSTED_MEMBER,
                    "its CA file does not verify the member's certificate",
                    "add the CA of the member's certificate to that file, and restart it");
        }
        if (!CertificateNames.of(member.chain().getFirst()).has(endpoint.host())) {
            add(
                    Cause.MEMBER_NAME,
                    "the member's certificate is not valid for " + endpoint.host(),
                    "issue a certificate with that address as a subjectAltName");
        }
    }

    private String certificate() {
        return client.tls().certificate().orElseThrow();
    }

    private void checkV2() {
        if (member.version().isPresent() && !member.isIn(EtcdVersions.V2_API)) {
            add(
                    Cause.NO_API,
                    "it uses etcd's v2 API, which etcd 3.6 has removed",
                    "pause the cluster, change `etcd:` to `etcd3:` in each member's configuration, restart Patroni, and resume");
        } else if (!member.has(Feature.V2_API)) {
            add(Cause.NO_API, "it uses etcd's v2 API, which is not enabled", "set the member's option enable-v2");
        }
    }

    private void checkGateway() {
        if (!member.has(Feature.GATEWAY)) {
            add(
                    Cause.NO_API,
                    "it uses etcd's HTTP gateway, which is disabled",
                    "set the member's option enable-grpc-gateway");
        }
        // The gateway answers 400, whatever the login (server/embed/serve.go, accessController).
        if (member.has(Feature.AUTHENTICATION) && certifiedUser().isPresent()) {
            add(
                    Cause.COMMON_NAME,
                    certificate()
                            + " has a common name, which etcd's HTTP gateway rejects while authentication is enabled",
                    "give it a client certificate without a common name, such as the client.pem of etcd-issue-certificates.yml, and restart it");
        }
    }

    private void checkPatroniVersion() {
        String etcd = "etcd " + member.version().map(VersionNumber::written).orElse("");
        if (member.has(Feature.AUTHENTICATION) && member.isIn(EtcdVersions.TOKEN_FOR_MEMBER_LIST)) {
            unlessFixed(Cause.OLD_CLIENT, "authenticate with " + etcd, UPGRADE);
        } else if (!member.has(Feature.AUTHENTICATION)
                && client.login().isPresent()
                && member.isIn(EtcdVersions.GATEWAY_V2_ERRORS)) {
            unlessFixed(
                    Cause.NO_RESTART,
                    "start with a user while " + etcd + " has no authentication",
                    "remove `username` and `password` from its etcd3 settings; or "
                            + UPGRADE.replaceFirst("first ", ""));
        }
    }

    private void unlessFixed(Cause cause, String action, String help) {
        switch (client.release()) {
            case Release.Compatible _ -> {}
            case Release.Known(VersionNumber version) -> {
                if (!isFixed(version)) {
                    add(cause, "Patroni " + version.written() + " cannot " + action, help);
                }
            }
            // Its next start has the new version.
            case Release.Replaced _ when cause == Cause.NO_RESTART -> {}
            case Release.Replaced _ ->
                add(
                        cause,
                        "it has been upgraded since its start, and may still be unable to " + action,
                        "restart Patroni");
            case Release.Unknown _ ->
                add(Cause.UNKNOWN_VERSION, "its version is unknown, so it may be unable to " + action, help);
        }
    }

    private static boolean isFixed(VersionNumber patroni) {
        return patroni.compareTo(FIXED_PATRONIS.getLast()) >= 0
                || FIXED_PATRONIS.stream()
                        .anyMatch(first -> first.major() == patroni.major()
                                && first.minor() == patroni.minor()
                                && patroni.compareTo(first) >= 0);
    }

    private Optional<String> certifiedUser() {
        return client.tls().commonName().filter(_ -> endpoint.tls() && member.has(Feature.CERTIFICATE_USERS));
    }

    /** Returns the name by which a member knows a client; empty if it is anonymous. */
    static Optional<String> user(DependentClient client, Endpoint.Url endpoint, MemberService member) {
        return client.login()
                .map(EtcdCredentials::user)
                .or(() -> client.usesGrpc()
                        ? new ClientRules(client, endpoint, member).certifiedUser()
                        : Optional.empty());
    }

    private void checkUser() {
        if (!member.has(Feature.AUTHENTICATION) || member.users().isEmpty()) {
            return;
        }
        String help = client.kind() == Kind.RAPPEL
                ? "set etcd_auth_user and etcd_auth_password to a user that has the role root afterwards; to change that user's password, log in as another one"
                : "declare a user that the client can use";
        AccessRules rules = member.users().get().rules();
        Optional<String> user = user(client, endpoint, member);
        if (user.isEmpty()) {
            add(
                    Cause.NO_USER,
                    "it has no user",
                    client.kind() == Kind.PATRONI
                            ? "set `username` and `password` in its etcd3 settings, restart it, and declare that user"
                            : help);
            return;
        }
        String name = user.get();
        if (!rules.users().containsKey(name)) {
            add(Cause.UNKNOWN_USER, "etcd has no user " + name, help);
            return;
        }
        if (client.login()
                .filter(login -> !member.users().get().accepts().test(name, EtcdCredentials.reveal(login.password())))
                .isPresent()) {
            add(Cause.PASSWORD, "its user " + name + " has another password", help);
        }
        Optional<Grant> needed = client.prefix().map(prefix -> Grant.ofPrefix(Grant.Access.READWRITE, prefix));
        if (!needed.map(grant -> rules.allows(name, grant)).orElseGet(() -> rules.isRoot(name))) {
            add(
                    Cause.PERMISSION,
                    "its user " + name + " lacks " + needed.map(Grant::toString).orElse("the role root"),
                    help);
        }
    }

    private void add(Cause cause, String why, String help) {
        found.add(new Rejection(cause, why, help));
    }
}
