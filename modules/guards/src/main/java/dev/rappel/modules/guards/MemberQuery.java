package dev.rappel.modules.guards;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.stream.Stream;

/** Queries one member and its cluster, and records what it sees in the run's {@link ServiceHistory}. */
record MemberQuery(ServerQuery server, String unit) {

    static final Duration POLL_INTERVAL = Duration.ofMillis(500);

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

    /** Queries the state of all members. */
    Sighting cluster() throws Failure, InterruptedException {
        return record(peers().complete(server.probe(unit)));
    }

    private Sighting record(Sighting sighting) {
        sighting.cluster().ifPresent(view -> history().record(host().name(), unit, view));
        return sighting;
    }
}
