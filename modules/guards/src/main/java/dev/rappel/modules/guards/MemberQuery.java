package dev.rappel.modules.guards;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Stream;

/** Queries one member and its cluster, and records what it sees in the run's {@link ServiceHistory}. */
record MemberQuery(ServerQuery server, String unit) {

    static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private static final int MAX_RETRIES = 2;

    HostAccess host() {
        return server.host();
    }

    String service() {
        return server.file().service();
    }

    PeerQuery peers() {
        return new PeerQuery(server, unit);
    }

    ServiceHistory history() {
        return ServiceHistory.of(host(), service());
    }

    /** Queries the member's own state, and leaves its peers' hosts alone unless that state depends on them. */
    Sighting member(ServerProcesses processes) throws Failure, InterruptedException {
        Sighting own = server.probe(processes, unit).sighting();
        GuardDefinition file = server.file();
        boolean needsPeers = Stream.concat(Stream.of(file.healthy()), file.leader().stream())
                .anyMatch(condition -> condition.names().contains("members"));
        return record(needsPeers ? peers().complete(own) : own);
    }

    Sighting member() throws Failure, InterruptedException {
        return member(server.processes(unit));
    }

    /**
     * Retries the first probe of a member in a run if that has failed, as it may while another member restarts.
     *
     * @param waits whether to retry for {@code spare_timeout}, instead of {@link #MAX_RETRIES} times
     */
    Sighting retry(Sighting first, boolean waits) throws Failure, InterruptedException {
        // No attempt can repair an invalid variable.
        if (!(first instanceof Sighting.Unknown(Failure cause)) || cause.kind() == Failure.Kind.INVALID) {
            return first;
        }
        Sighting found = first;
        Countdown time = new Countdown(host(), server.variables().spareTimeout());
        int retries = 0;
        while (found instanceof Sighting.Unknown(Failure failure)
                && !host().isPlanning()
                && (waits ? !time.isOver() : retries++ < MAX_RETRIES)) {
            if (waits) {
                host().reportProgress("waiting for " + service() + " " + time + ": " + failure.getMessage());
            }
            host().pause(POLL_INTERVAL);
            found = member();
        }
        return found;
    }

    /** Whether the job has started the server, or made it join a cluster. */
    boolean isNew() {
        return history().isNew(server.settings(), host().name(), unit);
    }

    /** Whether the job has started or added every member that has answered so far. Queries the peers' hosts if need be. */
    boolean isInNewCluster(ClusterView view) throws InterruptedException {
        if (!isNew()) {
            return false;
        }
        // Kept, because a plan gets a new history with each call.
        ServiceHistory history = history();
        history.recordNew(view, Set.of(view.list().self()));
        if (!history.hasOnlyNewMembers(view)) {
            history.recordNew(view, peers().newMembers(view));
        }
        return history.hasOnlyNewMembers(view);
    }

    /** Queries the state of all members. */
    Sighting cluster() throws Failure, InterruptedException {
        return record(peers().complete(server.probe(unit)));
    }

    private Sighting record(Sighting sighting) {
        if (sighting instanceof Sighting.Clustered(ClusterView view)) {
            history().record(host().name(), unit, view);
        } else if (sighting instanceof Sighting.Standalone) {
            history().recordStandalone(host().name(), unit);
        }
        return sighting;
    }
}
