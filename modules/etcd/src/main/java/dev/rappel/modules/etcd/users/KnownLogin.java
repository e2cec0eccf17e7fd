package dev.rappel.modules.etcd.users;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.platform.PemReader;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.etcd.auth.AccessRules;
import dev.rappel.modules.etcd.auth.Grant;
import dev.rappel.modules.etcd.cluster.ClusterProblem;
import dev.rappel.modules.etcd.cluster.CommonName;
import dev.rappel.modules.etcd.cluster.MemberAccess;
import dev.rappel.modules.etcd.rpc.Endpoint;
import dev.rappel.modules.etcd.rpc.EtcdClientTls;
import dev.rappel.modules.etcd.rpc.EtcdCredentials;
import dev.rappel.modules.etcd.urls.DependentClient;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A client that a change to the users must not lock out.
 *
 * @param user empty if it is anonymous
 * @param password empty if its certificate names the user
 * @param needs the permissions that it is known to use; none if it needs the role root
 */
record KnownLogin(
        String client, Optional<String> user, Optional<Value.Secret> password, List<Grant> needs, String help) {
    private static final String OWN_HELP =
            "set etcd_auth_user and etcd_auth_password to a user that has the role root afterwards;"
                    + " to change that user's password, log in as another one";
    private static final String CLIENT_HELP =
            "declare a user that the client can use; if it uses another cluster, set etcd_auth_ignore_clients=true";

    /**
     * Returns Rappel's own login to a member.
     *
     * @param certificatesName whether the member takes the name in a client certificate for a user
     */
    static KnownLogin own(MemberAccess access, Endpoint endpoint, boolean certificatesName) {
        Optional<String> certified = endpoint.tls()
                .filter(_ -> certificatesName)
                .flatMap(EtcdClientTls::identity)
                .map(identity -> userOf(identity.chain()));
        return new KnownLogin(
                "Rappel",
                access.user().or(() -> certified),
                access.credentials().map(EtcdCredentials::password),
                List.of(),
                OWN_HELP);
    }

    /** Returns the logins of the API server and the Patronis on a host. */
    static List<KnownLogin> ofClients(HostAccess host, List<DependentClient> clients, boolean certificatesName)
            throws Failure, InterruptedException {
        List<KnownLogin> logins = new ArrayList<>();
        for (DependentClient client : clients) {
            DependentClient.Usage usage = client.usage();
            Optional<String> user = usage.user();
            if (usage.grpc() && certificatesName && client.certificate().isPresent()) {
                String path = client.certificate().get();
                Optional<byte[]> pem = host.read(path, PemReader.MAX_FILE_BYTES);
                user = pem.isEmpty()
                        ? Optional.empty()
                        : Optional.of(userOf(new PemReader(path, pem.get()).certificates()));
            }
            logins.add(new KnownLogin(
                    client.toString(),
                    user,
                    usage.password(),
                    usage.prefix().map(prefix -> Grant.ofPrefix(Grant.Access.READWRITE, prefix)).stream()
                            .toList(),
                    CLIENT_HELP));
        }
        return logins;
    }

    private static String userOf(List<X509Certificate> chain) {
        return CommonName.of(chain.getFirst().getSubjectX500Principal());
    }

    /** Returns why the client would be locked out after a change. */
    Optional<ClusterProblem> lockOut(AuthDifference change) {
        AccessRules after = change.after();
        return after.enabled()
                ? obstacle(change, after)
                        .filter(_ -> losesAccess(change, after))
                        .map(why -> new ClusterProblem(client, "it would be locked out: " + why, help))
                : Optional.empty();
    }

    private Optional<String> obstacle(AuthDifference change, AccessRules after) {
        if (user.isEmpty()) {
            return Optional.of("it has no user");
        }
        String name = user.get();
        if (!after.users().containsKey(name)) {
            return Optional.of("its user " + name + " would not exist");
        } else if (password.filter(secret -> !change.willAccept(name, EtcdCredentials.reveal(secret)))
                .isPresent()) {
            return Optional.of("its user " + name + " would have another password");
        } else if (needs.isEmpty() && !after.isRoot(name)) {
            return Optional.of("its user " + name + " would lack the role root");
        }
        return needs.stream()
                .filter(grant -> !after.allows(name, grant))
                .findFirst()
                .map(grant -> "its user " + name + " would lack " + grant);
    }

    /** A client that gets by with less than it is thought to need only has to keep what it has. */
    private boolean losesAccess(AuthDifference change, AccessRules after) {
        AccessRules before = change.before();
        return !before.enabled()
                || user.filter(name -> (before.isRoot(name) && !after.isRoot(name))
                                || !before.grantsOf(name).stream().allMatch(grant -> after.allows(name, grant))
                                || password.map(EtcdCredentials::reveal)
                                        .filter(text -> change.accepts(name, text) && !change.willAccept(name, text))
                                        .isPresent())
                        .isPresent();
    }
}
