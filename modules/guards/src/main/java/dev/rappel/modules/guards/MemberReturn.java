package dev.rappel.modules.guards;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import dev.rappel.modules.Countdown;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Waits until an interrupted member is back.
 *
 * @param clusterId its cluster before the interruption
 * @param mustBeHealthy false if it was not healthy before, and only has to answer
 * @param earlierPids the processes that need not prove stable, because they have survived a command
 */
record MemberReturn(MemberQuery query, Optional<String> clusterId, boolean mustBeHealthy, List<String> earlierPids) {

    /** A unit that systemd has restarted this often will not come up. */
    private static final int MAX_RESTARTS = 3;

    private static final String LOG_HINT = "see the service's log on that host";

    /** Returns false if the member's unit is stopped and nothing is about to start it. */
    boolean await() throws Failure, InterruptedException {
        return await(query.server().variables().startDeadline());
    }

    /** Like {@link #await}, but settles for a running process after {@code spare_timeout}. */
    boolean awaitIfPossible() throws Failure, InterruptedException {
        try {
            return await(query.server().variables().spareTimeout());
        } catch (Failure failure) {
            if (failure.kind() != Failure.Kind.FAILED || !isRunning()) {
                throw failure;
            }
            return true;
        }
    }

    /** Waits for the process of a server that cannot be queried. Returns false if nothing starts it. */
    boolean awaitProcess() throws Failure, InterruptedException {
        Countdown time =
                new Countdown(query.host(), query.server().file().document().startDeadline());
        while (true) {
            ServerProcesses processes = query.server().processes(query.unit());
            if (processes.running().contains(query.unit())) {
                return true;
            }
            if (time.isOver()
                    || processes
                            .state(query.unit())
                            .filter(ServerProcesses.UnitState::isStarting)
                            .isEmpty()) {
                return false;
            }
            query.host().reportProgress("waiting for " + query.service() + " " + time + ": it is not running");
            query.host().pause(MemberQuery.POLL_INTERVAL);
        }
    }

    private boolean isRunning() throws Failure, InterruptedException {
        return query.server().processes(query.unit()).running().contains(query.unit());
    }

    private boolean await(Duration deadline) throws Failure, InterruptedException {
        GuardVariables variables = query.server().variables();
        Countdown time = new Countdown(query.host(), deadline);
        Optional<Countdown> stable = Optional.empty();
        int firstRestarts = Integer.MAX_VALUE;
        while (true) {
            ServerProcesses processes = query.server().processes(query.unit());
            Optional<ServerProcesses.UnitState> state = processes.state(query.unit());
            if (!processes.running().contains(query.unit())
                    && state.filter(ServerProcesses.UnitState::isStopped).isPresent()) {
                return false;
            }
            int restarts = state.map(ServerProcesses.UnitState::restarts).orElse(0);
            firstRestarts = Math.min(firstRestarts, restarts);
            if (restarts - firstRestarts >= MAX_RESTARTS) {
                throw failure("keeps exiting")
                        .why("systemd has restarted it " + restarts + " times")
                        .help(LOG_HINT);
            }
            Optional<String> problem = problem(query.member(processes));
            if (problem.isEmpty()) {
                stable = stable.or(() -> Optional.of(new Countdown(query.host(), variables.stableFor())));
                if (stable.orElseThrow().isOver()
                        || earlierPids.equals(processes.pids().get(query.unit()))) {
                    return true;
                }
                query.host()
                        .reportProgress("checking that " + query.service() + " stays healthy " + stable.orElseThrow());
            } else if (time.isOver()) {
                throw failure("has not recovered after " + DurationText.print(deadline))
                        .why(problem.get())
                        .help(LOG_HINT + "; if it is just slow, raise " + query.service() + "_start_deadline");
            } else {
                stable = Optional.empty();
                query.host().reportProgress("waiting for " + query.service() + " " + time + ": " + problem.get());
            }
            query.host().pause(MemberQuery.POLL_INTERVAL);
        }
    }

    /** @throws Failure if the member has left its cluster */
    private Optional<String> problem(Sighting sighting) throws Failure {
        return switch (sighting) {
            case Sighting.Absent _ -> Optional.of("it is not running");
            case Sighting.Unknown(Failure failure) -> Optional.of(failure.getMessage());
            case Sighting.Standalone _ -> {
                if (clusterId.isPresent()) {
                    throw failure("has restarted as a standalone server").help("check its configuration");
                }
                yield Optional.empty();
            }
            case Sighting.Clustered(ClusterView view) -> {
                // A member that is still joining may report a provisional id.
                if (view.self().healthy()) {
                    requireSameCluster(view);
                }
                yield Optional.of(view.self().problem())
                        .filter(_ -> mustBeHealthy
                                ? !view.self().healthy()
                                : !view.self().answers());
            }
        };
    }

    private void requireSameCluster(ClusterView view) throws Failure {
        if (mustBeHealthy
                && query.server().file().document().permanentId()
                && clusterId.filter(id -> !id.equals(view.id())).isPresent()) {
            throw failure("has restarted in another cluster")
                    .why("its cluster was " + clusterId.orElseThrow() + ", and is now " + view.id())
                    .help("check its data directory and its configuration");
        }
    }

    private Failure failure(String what) {
        return Failure.of(
                Failure.Kind.FAILED, query.service() + " on " + query.host().name() + " " + what);
    }
}
