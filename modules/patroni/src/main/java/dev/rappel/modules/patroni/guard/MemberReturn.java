package dev.rappel.modules.patroni.guard;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.Failures;
import dev.rappel.modules.NameValueParser;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.patroni.cluster.ClusterView;
import dev.rappel.modules.patroni.cluster.PatroniQuery;
import dev.rappel.modules.patroni.cluster.PatroniSettings;
import dev.rappel.modules.patroni.cluster.PatroniStatus;
import dev.rappel.modules.patroni.host.HostInstances;
import dev.rappel.modules.patroni.host.PatroniProcess;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Waits until an interrupted member is as healthy as it was.
 *
 * @param unit the member's systemd unit; empty if it runs outside one
 * @param isMember recognizes the member's process
 * @param systemId the system identifier of its data; empty if that is unknown
 * @param before the cluster before the interruption; if empty, the member must lead or replicate
 */
record MemberReturn(
        Optional<String> unit,
        Predicate<PatroniProcess> isMember,
        String systemId,
        PatroniSettings settings,
        Optional<ClusterView> before) {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final String UNIT_STATE = "systemctl show -p ActiveState,Job -- \"$1\"";

    /** Waits for a member that was queried before its interruption. */
    static MemberReturn of(PatroniProcess process, PatroniSettings settings, ClusterView before) {
        return new MemberReturn(
                process.unit(),
                process::isSameMember,
                before.own().status().map(PatroniStatus::systemId).orElse(""),
                settings,
                Optional.of(before));
    }

    /** Waits for a member of which only a journal's record is left. */
    static MemberReturn recorded(String unit, Optional<String> clusterId, PatroniSettings settings) {
        return new MemberReturn(
                Optional.of(unit).filter(name -> name.endsWith(".service")),
                process -> PatroniMember.unitOf(process).equals(unit),
                clusterId.map(id -> ClusterIdentity.parse(id).systemId()).orElse(""),
                settings,
                Optional.empty());
    }

    /** Returns false if the member's unit is stopped and nothing is about to start it. */
    boolean await(HostAccess host) throws Failure, InterruptedException {
        Countdown time = new Countdown(host, settings.startDeadline());
        while (true) {
            Optional<PatroniProcess> now = HostInstances.query(host, unit).processes().stream()
                    .filter(isMember)
                    .findFirst();
            if (now.isEmpty() && isStopped(host)) {
                return false;
            }
            Optional<String> problem = now.isEmpty()
                    ? Optional.of("Patroni is not running")
                    : problem(new PatroniQuery(host, now.get(), settings));
            if (problem.isEmpty()) {
                return true;
            }
            if (time.isOver()) {
                throw Failure.of(
                                Failure.Kind.FAILED,
                                "Patroni on " + host.name() + " has not recovered after "
                                        + DurationText.print(settings.startDeadline()))
                        .why(problem.get())
                        .help(
                                "see Patroni's log on that host; if it is just slow to catch up, raise patroni_start_deadline");
            }
            host.reportProgress("waiting for Patroni " + time + ": " + problem.get());
            host.pause(POLL_INTERVAL);
        }
    }

    private boolean isStopped(HostAccess host) throws Failure, InterruptedException {
        if (unit.isEmpty()) {
            // A resumed run cannot expect anything to start a member that has no unit.
            return before.isEmpty();
        }
        Map<String, String> state = NameValueParser.pairs(host.run(ScriptFactory.reading(UNIT_STATE, unit.get())));
        return Set.of("inactive", "failed").contains(state.getOrDefault("ActiveState", ""))
                && Set.of("", "0").contains(state.getOrDefault("Job", ""));
    }

    private Optional<String> problem(PatroniQuery query) throws Failure, InterruptedException {
        ClusterView view;
        try {
            view = query.now();
        } catch (Failure failure) {
            Failures.throwIfUnreachable(failure);
            return Optional.of(failure.getMessage());
        }
        if (view.leads()) {
            requireSameData(view);
            return Optional.empty();
        }
        if (view.own().isRunning() && !view.own().shouldStream() && !view.own().isLeader()) {
            return Optional.empty();
        }
        Optional<ClusterView> unhealthy = before.filter(
                was -> !was.leads() && was.replicationProblem(was.own()).isPresent());
        if (unhealthy.isEmpty()) {
            return view.replicationProblem(view.own());
        }
        // It was unhealthy before, and the interruption need not have fixed that.
        return unhealthy.get().own().isRunning() && !view.own().isRunning()
                ? view.replicationProblem(view.own())
                : Optional.empty();
    }

    /** A replica that streams has its primary's data, but a leader may have initialized a new database. */
    private void requireSameData(ClusterView view) throws Failure {
        String is = view.own().status().orElseThrow().systemId();
        if (!systemId.isEmpty() && !systemId.equals(is)) {
            throw Failure.of(
                            Failure.Kind.FAILED,
                            "PostgreSQL on " + view.self() + " restarted without its previous data")
                    .why("its system identifier was " + systemId + ", and is now " + is)
                    .help("check its data directory and Patroni's configuration");
        }
    }
}
