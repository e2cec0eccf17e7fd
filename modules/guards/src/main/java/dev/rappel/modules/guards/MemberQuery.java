package dev.rappel.modules.guards;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import java.time.Duration;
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
     * Queries a member for the first time. A run retries a probe that fails, as it may while another member restarts.
     *
     * @param waits whether to retry for {@code spare_timeout}, instead of {@link #MAX_RETRIES} times
     */
    Sighting find(ServerProcesses processes, boolean waits) throws Failure, InterruptedException {
        Sighting found = member(processes);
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

    /** Queries the state of all members. */
    Sighting cluster() throws Failure, InterruptedException {
        return record(peers().complete(server.probe(unit)));
    }

    private Sighting record(Sighting sighting) {
        sighting.cluster().ifPresent(view -> history().record(host().name(), unit, view));
        return sighting;
    }
}
