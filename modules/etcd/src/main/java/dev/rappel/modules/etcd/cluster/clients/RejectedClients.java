package dev.rappel.modules.etcd.cluster.clients;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.MemberConnector;
import dev.rappel.modules.etcd.cluster.clients.Rejection.Cause;
import dev.rappel.modules.etcd.member.passwords.StoredAuth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the clients on the members' hosts that etcd rejects now. */
public record RejectedClients(MemberAccessByHost connections, ClusterState cluster) {
    /**
     * @param clients those on each host
     * @param hosts those of the members to judge them against
     */
    public List<ClusterProblem> among(Map<HostAccess, List<DependentClient>> clients, List<HostAccess> hosts)
            throws Failure, InterruptedException {
        ClusterChange members = new ClusterChange(Parallel.all(hosts, this::member));
        List<ClusterProblem> problems = new ArrayList<>();
        for (Map.Entry<HostAccess, List<DependentClient>> onHost : clients.entrySet()) {
            for (DependentClient client : onHost.getValue()) {
                // What it runs with is unknown once its files have changed.
                boolean isKnown = client.newerFile().isEmpty();
                for (ClientCheck.Route route :
                        members.check(client, onHost.getKey()).routes()) {
                    ClientRules.rejections(client, route.endpoint(), route.before()).stream()
                            .filter(rejection -> rejection.cause() == Cause.NO_RESTART
                                    || (isKnown && isCertain(rejection, client, route)))
                            .map(rejection -> new ClusterProblem(
                                    client.toString(),
                                    (rejection.cause() == Cause.NO_RESTART
                                                    ? "do not restart it: "
                                                    : "it cannot use etcd: ")
                                            + rejection.why(),
                                    rejection.help()))
                            .forEach(problems::add);
                }
            }
        }
        return problems.stream().distinct().toList();
    }

    private static boolean isCertain(Rejection rejection, DependentClient client, ClientCheck.Route route) {
        return switch (rejection.cause()) {
            // Some clients also accept a common name, and the version that a client runs may be unknown.
            case MEMBER_NAME, UNKNOWN_VERSION -> false;
            case OLD_CLIENT -> client.release() instanceof DependentClient.Release.Known;
            // Several grants may add up to what it needs.
            case PERMISSION ->
                route.before()
                        .users()
                        .orElseThrow()
                        .rules()
                        .grantsOf(ClientRules.user(client, route.endpoint(), route.before())
                                .orElseThrow())
                        .isEmpty();
            default -> true;
        };
    }

    private ClusterChange.MemberChange member(HostAccess on) throws Failure, InterruptedException {
        Map<String, String> options = MemberConnector.runningOptions(new Etcd(on, connections));
        StoredAuth auth = StoredAuth.on(new Etcd(on, connections));
        MemberService service = MemberService.running(
                        new Etcd(on, connections),
                        cluster.on(on.name()).orElseThrow().status().version())
                .withUsers(new MemberService.Users(
                        auth.rules(), (user, password) -> StoredAuth.matches(auth.hash(user), password)));
        return new ClusterChange.MemberChange(
                MemberListeners.of(on, name -> Optional.ofNullable(options.get(name))), service, service);
    }
}
