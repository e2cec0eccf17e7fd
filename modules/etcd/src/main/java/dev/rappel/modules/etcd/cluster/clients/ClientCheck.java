package dev.rappel.modules.etcd.cluster.clients;

import dev.rappel.engine.value.Value;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.EtcdCredentials;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.cluster.clients.Rejection.Cause;
import dev.rappel.modules.etcd.member.passwords.AccessRules;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Judges a change for one client. Performs no I/O.
 *
 * <p>Only a rejection that the change brings about counts: a client that is thought to be rejected already either gets
 * by, or loses nothing. A remedy restarts the client before the change, so the state in between is judged too.
 *
 * @param routes one for each endpoint and member that the change concerns
 */
public record ClientCheck(DependentClient client, List<Route> routes) {

    /** What a client finds at one of its endpoints. */
    public record Route(Endpoint.Url endpoint, MemberService before, MemberService after) {}

    /** Returns the rejections that the change brings about. */
    public List<Rejection> newRejections() {
        // Clients turn to another endpoint if one is down, but not if one rejects them.
        boolean keepsEndpoint = client.endpoints().stream()
                .anyMatch(endpoint -> routes.stream()
                        .noneMatch(route -> route.endpoint().equals(endpoint)
                                && route.after().equals(MemberService.GONE)));
        return routes.stream()
                .flatMap(this::newAt)
                .filter(rejection -> rejection.cause() != Cause.GONE || !keepsEndpoint)
                .distinct()
                .toList();
    }

    private Stream<Rejection> newAt(Route route) {
        List<Cause> before = ClientRules.rejections(client, route.endpoint(), route.before()).stream()
                .map(Rejection::cause)
                .toList();
        return ClientRules.rejections(client, route.endpoint(), route.after()).stream()
                .filter(rejection -> switch (rejection.cause()) {
                    case PERMISSION ->
                        !before.contains(Cause.UNKNOWN_USER)
                                && (!before.contains(Cause.PERMISSION) || losesPermissions(route));
                    case PASSWORD -> !before.contains(Cause.UNKNOWN_USER) && !before.contains(Cause.PASSWORD);
                    case UNKNOWN_VERSION ->
                        !before.contains(Cause.UNKNOWN_VERSION)
                                || route.before().has(MemberService.Feature.AUTHENTICATION)
                                        != route.after().has(MemberService.Feature.AUTHENTICATION);
                    default -> !before.contains(rejection.cause());
                });
    }

    /** A client that gets by with less than it is thought to need only has to keep what it has. */
    private boolean losesPermissions(Route route) {
        String user = ClientRules.user(client, route.endpoint(), route.after()).orElseThrow();
        AccessRules after = route.after().users().orElseThrow().rules();
        return !route.before().users().orElseThrow().rules().grantsOf(user).stream()
                .allMatch(grant -> after.allows(user, grant));
    }

    /** Returns why the change must not be made yet. */
    public List<ClusterProblem> problems() {
        List<Rejection> rejections = newRejections().stream()
                .filter(rejection -> !isWarning(rejection))
                .toList();
        boolean needsLogin = rejections.stream().anyMatch(rejection -> rejection.cause() == Cause.NO_USER);
        Optional<Rejection> old = rejections.stream()
                .filter(rejection -> rejection.cause() == Cause.OLD_CLIENT)
                .findFirst();
        Optional<Rejection> stranded = rejections.isEmpty() ? Optional.empty() : failedRestart(needsLogin);
        if (stranded.isPresent() || old.isPresent()) {
            // Every other remedy would restart the old version, which might leave it down.
            String why = Stream.concat(rejections.stream(), stranded.stream())
                    .map(Rejection::why)
                    .collect(Collectors.joining("; "));
            return List.of(problem(
                    "it would be locked out, and no order of steps avoids that with its present version: " + why,
                    old.map(Rejection::help).orElse(ClientRules.UPGRADE)));
        }
        return rejections.stream()
                .map(rejection -> problem("it would be locked out: " + rejection.why(), rejection.help()))
                .toList();
    }

    /** Like {@link #problems}, for a change that must also be sure that the client runs with the settings that were read. */
    public List<ClusterProblem> problemsOrUnknownSettings() {
        List<ClusterProblem> problems = problems();
        if (!problems.isEmpty() || client.newerFile().isEmpty()) {
            return problems;
        }
        String unknown = "may be locked out: " + client.newerFile().get()
                + " has changed since its start, so it may still use its old settings";
        String override = "; if its etcd settings have not changed, set etcd_trust_client_files=true";
        return List.of(failedRestart(false)
                .map(stranded -> problem(
                        unknown + "; do not restart it, because " + stranded.why(), ClientRules.UPGRADE + override))
                .orElseGet(() -> problem(unknown, "restart Patroni" + override)));
    }

    /** Returns what does not stop the change: the client goes on working, or may do so. */
    public List<String> warnings() {
        return newRejections().stream()
                .filter(ClientCheck::isWarning)
                .map(rejection -> client + ": " + rejection.why() + "; " + rejection.help())
                .toList();
    }

    private static boolean isWarning(Rejection rejection) {
        return rejection.cause() == Cause.NO_RESTART || rejection.cause() == Cause.UNKNOWN_VERSION;
    }

    /** Returns why the client would not come up if it were restarted before the change. */
    private Optional<Rejection> failedRestart(boolean withLogin) {
        Optional<EtcdCredentials> login = client.login()
                .or(() -> Optional.of(new EtcdCredentials("", new Value.Secret(new Value.Text(""))))
                        .filter(_ -> withLogin));
        DependentClient restarted = new DependentClient(
                client.kind(),
                client.host(),
                client.endpoints(),
                client.tls(),
                login,
                client.prefix(),
                client.release(),
                Optional.empty());
        return routes.stream()
                .flatMap(route -> ClientRules.rejections(restarted, route.endpoint(), route.before()).stream())
                .filter(rejection -> rejection.cause() == Cause.NO_RESTART)
                .findFirst();
    }

    private ClusterProblem problem(String seen, String help) {
        return new ClusterProblem(client.toString(), seen, help);
    }
}
