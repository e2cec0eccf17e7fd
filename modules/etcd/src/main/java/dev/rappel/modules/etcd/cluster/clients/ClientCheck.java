package dev.rappel.modules.etcd.cluster.clients;

import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.EtcdCredentials;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.cluster.clients.Rejection.Cause;
import dev.rappel.modules.etcd.member.passwords.AccessRules;
import java.util.ArrayList;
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
    private static final NoteKind UNKNOWN_VERSION = new NoteKind("etcd-client-unknown-version");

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
                .filter(rejection -> !keepsRunning(rejection))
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

    /** Returns the {@link #problems} as hazards, for a change of users: the client may use another cluster. */
    public Notices lockouts(boolean waived) {
        return Notices.of(problems().stream()
                .map(problem -> ClientHazards.LOCKED_OUT
                        .of(problem.who() + ": " + problem.seen(), waived)
                        .withRemedy(problem.help() + "; if it uses another cluster, set etcd_auth_ignore_clients=true")
                        .on(client.host()))
                .toList());
    }

    /** Returns the hazard for a change that must also be sure that the client runs with the settings that were read. */
    public Notices changedSettings(ClientSettings settings) {
        if (client.newerFile().isEmpty() || !problems().isEmpty()) {
            return Notices.NONE;
        }
        String evidence = client + " may be locked out: " + client.newerFile().get()
                + " has changed since its start, so it may still use its old settings";
        Optional<Rejection> stranded = failedRestart(false);
        Hazard hazard = stranded.isEmpty()
                ? ClientHazards.OLD_SETTINGS.of(evidence, settings.trustClientFiles())
                : ClientHazards.OLD_SETTINGS
                        .of(
                                evidence + "; do not restart it, because "
                                        + stranded.get().why(),
                                settings.trustClientFiles())
                        .withRemedy(ClientRules.UPGRADE);
        return Notices.of(hazard.on(client.host()));
    }

    /** Returns what the change does to a client that goes on working for now, or may do so. */
    public Notices notices() {
        List<Notice> notices = new ArrayList<>();
        for (Rejection rejection : newRejections()) {
            String text = client + ": " + rejection.why();
            if (rejection.cause() == Cause.NO_RESTART) {
                notices.add(ClientHazards.CANNOT_RESTART
                        .of(text)
                        .withRemedy(rejection.help())
                        .on(client.host()));
            } else if (rejection.cause() == Cause.UNKNOWN_VERSION) {
                notices.add(UNKNOWN_VERSION.of(text + "; " + rejection.help()));
            }
        }
        return Notices.of(notices);
    }

    private static boolean keepsRunning(Rejection rejection) {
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
