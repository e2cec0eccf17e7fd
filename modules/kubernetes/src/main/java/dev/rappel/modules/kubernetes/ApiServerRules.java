package dev.rappel.modules.kubernetes;

import dev.rappel.engine.module.GuardHazards;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides whether a cluster can spare an API server. Performs no I/O. */
final class ApiServerRules {
    private static final NoteKind ALREADY_DOWN = new NoteKind("api-server-already-down");
    private static final NoteKind ONLY_SERVER = new NoteKind("only-api-server");
    private static final NoteKind STARTING = new NoteKind("api-server-starting");
    private static final NoteKind READINESS_UNKNOWN = new NoteKind("api-server-readiness-unknown");

    private ApiServerRules() {}

    /**
     * The state of one API server.
     *
     * @param outlook what a plan expects of it by the time of the interruption
     */
    record Status(String name, Readiness readiness, Outlook outlook) {
        private boolean countsAsReady() {
            return outlook == Outlook.RECOVERS || (outlook == Outlook.UNCHANGED && !readiness.isUnready());
        }

        private boolean isAssumedReady() {
            return outlook == Outlook.UNCHANGED && readiness.state() == Readiness.State.UNKNOWN;
        }

        private String describe() {
            return name + " (" + (outlook == Outlook.STOPPED ? "left stopped by this playbook" : readiness.detail())
                    + ")";
        }
    }

    enum Outlook {
        UNCHANGED,
        /** It is not ready, but is starting, or an earlier task starts it. */
        RECOVERS,
        /** An earlier task stops it. */
        STOPPED
    }

    /**
     * Allows the interruption of {@code own} if enough of the others are ready, or if nothing is left to protect.
     *
     * @param unreachable hosts that may run more API servers
     * @param minReady how many of the others must be ready; empty for all
     */
    static GuardVerdict evaluate(Status own, List<Status> others, List<String> unreachable, Optional<Long> minReady) {
        List<Status> ready = others.stream().filter(Status::countsAsReady).toList();
        List<Status> unready =
                others.stream().filter(other -> !other.countsAsReady()).toList();
        Value.MapValue seen = new ResultBuilder()
                .put("ready", names(ready))
                .put("unready", names(unready))
                .fields();
        if (!own.countsAsReady()) {
            return new GuardVerdict.Allowed(
                    seen,
                    true,
                    Notices.of(ALREADY_DOWN.of(
                            ready.isEmpty()
                                    ? "no API server is ready, so the run does not wait for any"
                                    : "the API server on " + own.describe()
                                            + " is not ready, so the run does not wait for it")));
        }
        if (others.isEmpty() && !unreachable.isEmpty() && minReady.orElse(1L) > 0) {
            return new GuardVerdict.Denied(
                    GuardVerdict.Reason.UNKNOWN_STATE,
                    "the API server on " + own.name() + " may be the last one; unreachable: "
                            + String.join(", ", unreachable),
                    "make those hosts reachable first; " + override(0),
                    seen);
        }
        if (ready.size() < Math.min(minReady.orElse(Long.MAX_VALUE), others.size())) {
            return denied(own, ready, unready, seen);
        }
        List<Notice> notices = new ArrayList<>();
        List<Status> assumed = ready.stream().filter(Status::isAssumedReady).toList();
        // By default all others must be ready, but one that is known to be keeps the API available.
        boolean restsOnAssumption = ready.size() - assumed.size() < Math.min(minReady.orElse(1L), ready.size());
        if (restsOnAssumption) {
            notices.add(unconfirmed(assumed));
        } else if (ready.isEmpty()) {
            String text =
                    own.name() + " has the only API server known to be ready: the API is unavailable while it is down";
            notices.add(others.isEmpty() ? ONLY_SERVER.of(text) : KubernetesHazards.API_OUTAGE.of(text, true));
        }
        for (Status status : Stream.concat(Stream.of(own), others.stream()).toList()) {
            if (status.outlook() == Outlook.RECOVERS) {
                notices.add(
                        STARTING.of("the API server on " + status.name() + " is not ready yet; the run waits for it"));
            } else if (status.isAssumedReady() && !restsOnAssumption) {
                notices.add(READINESS_UNKNOWN.of(
                        "the readiness of the API server on " + status.describe() + " is unknown"));
            }
        }
        return new GuardVerdict.Allowed(seen, true, Notices.of(notices));
    }

    private static Hazard unconfirmed(List<Status> assumed) {
        return GuardHazards.CANNOT_ANSWER
                .of("the API stays available only if other API servers are ready, which is unknown: "
                        + assumed.stream().map(Status::describe).collect(Collectors.joining(", ")))
                .about("Kubernetes")
                .withRemedy(
                        "give the task `become: true`, so that the guard can use the API server's client certificate, or allow anonymous requests for /readyz");
    }

    private static GuardVerdict denied(Status own, List<Status> ready, List<Status> unready, Value.MapValue seen) {
        boolean leftStopped = unready.stream().anyMatch(status -> status.outlook() == Outlook.STOPPED);
        return new GuardVerdict.Denied(
                leftStopped ? GuardVerdict.Reason.TOO_FEW_MEMBERS : GuardVerdict.Reason.PEERS_UNHEALTHY,
                (ready.isEmpty()
                                ? "the API server on " + own.name() + " is the last one that is ready"
                                : "another Kubernetes API server is down")
                        + "; not ready: "
                        + unready.stream().map(Status::describe).collect(Collectors.joining(", ")),
                (leftStopped
                                ? "start each one again in the play that stops it"
                                : "bring back the API server on " + String.join(", ", names(unready)) + " first")
                        + "; "
                        + override(ready.size()),
                seen);
    }

    private static String override(int ready) {
        return (ready == 0 ? "to accept an outage of the API" : "to continue with fewer") + ": -e kubernetes_min_ready="
                + ready;
    }

    private static List<String> names(List<Status> statuses) {
        return statuses.stream().map(Status::name).toList();
    }
}
