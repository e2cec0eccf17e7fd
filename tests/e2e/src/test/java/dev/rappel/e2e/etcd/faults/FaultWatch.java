package dev.rappel.e2e.etcd.faults;

import dev.rappel.e2e.etcd.FaultMoment;
import dev.rappel.e2e.etcd.Outage;
import dev.rappel.lab.cluster.LabMember;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;

/**
 * Probes each member several times a second, and reports members that Rappel stopped while another
 * one was down.
 */
final class FaultWatch {
    /** The metrics port, which the cluster must serve without TLS. */
    static final int PORT = 2381;

    private static final Duration PROBE_INTERVAL = Duration.ofMillis(150);

    /**
     * The maximum age of the guard's check when a member is stopped. A failure within this window
     * cannot be detected.
     */
    private static final Duration MAX_GUARD_AGE = Duration.ofSeconds(5);

    private final HttpClient client = HttpClient.newHttpClient();
    private final List<Thread> threads = new ArrayList<>();
    private final List<Downtime> downtimes = new ArrayList<>();

    /** An interval in which a member did not respond. */
    private record Downtime(String host, Instant from, Instant to) {}

    FaultWatch(List<LabMember> members) {
        for (LabMember member : members) {
            threads.add(Thread.ofVirtual().start(() -> watch(member)));
        }
    }

    private void watch(LabMember member) {
        HttpRequest health = HttpRequest.newBuilder(
                        URI.create("http://%s:%d/health?serializable=true".formatted(member.address(), PORT)))
                .timeout(Duration.ofSeconds(2))
                .build();
        Instant last = Instant.now();
        boolean down = false;
        try {
            while (true) {
                Instant probedAt = Instant.now();
                if (serves(health)) {
                    if (down) {
                        add(new Downtime(member.name(), last, probedAt));
                    }
                    down = false;
                    last = probedAt;
                } else {
                    down = true;
                }
                TimeUnit.MILLISECONDS.sleep(PROBE_INTERVAL.toMillis());
            }
        } catch (InterruptedException e) {
            if (down) {
                add(new Downtime(member.name(), last, Instant.now()));
            }
        }
    }

    private boolean serves(HttpRequest health) throws InterruptedException {
        try {
            return client.send(health, HttpResponse.BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException e) {
            return false;
        }
    }

    private synchronized void add(Downtime one) {
        downtimes.add(one);
    }

    /** Stops probing. */
    void end() throws InterruptedException {
        threads.forEach(Thread::interrupt);
        for (Thread thread : threads) {
            thread.join();
        }
        client.close();
    }

    /**
     * Describes each stop that lost the quorum. Valid only after {@link #end}.
     *
     * @param stops when systemd began to stop which member
     * @param events the events of all runs in this period
     */
    synchronized List<String> faulty(List<Outage> stops, List<JsonNode> events) {
        List<String> lines = new ArrayList<>();
        for (Outage stop : stops) {
            Instant at = Instant.ofEpochMilli((long) (stop.from() * 1000));
            if (!byRappel(stop.host(), at, events)) {
                continue;
            }
            downtimes.stream()
                    .filter(other -> !other.host().equals(stop.host()))
                    .filter(other -> other.from().plus(MAX_GUARD_AGE).isBefore(at)
                            && other.to().isAfter(at))
                    .forEach(other -> lines.add(stop.host() + " stopped at " + at + ", " + other));
        }
        return lines;
    }

    /** Whether a disruptive act or a rollback was in progress on the host. */
    private static boolean byRappel(String host, Instant at, List<JsonNode> events) {
        boolean working = false;
        for (JsonNode event : events) {
            if (event.path("host").asString("").equals(host)
                    && Instant.parse(event.path("at").asString("")).isBefore(at)) {
                switch (event.path("event").asString("")) {
                    case "act_started" -> working = FaultMoment.disrupts(event);
                    case "undo_started" -> working = true;
                    case "act_ended", "undo_ended" -> working = false;
                    default -> {}
                }
            }
        }
        return working;
    }
}
