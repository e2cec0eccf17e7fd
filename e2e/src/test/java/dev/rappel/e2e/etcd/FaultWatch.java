package dev.rappel.e2e.etcd;

import com.fasterxml.jackson.databind.JsonNode;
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

/**
 * Asks every member by itself, several times a second, whether it serves, and tells which stops of
 * Rappel's came while another member was away.
 */
final class FaultWatch {
    /** The port at which the cluster must be told to answer without certificates. */
    static final int PORT = 2381;

    private static final Duration EACH = Duration.ofMillis(150);

    /**
     * The greatest age of the guard's answer when a member is stopped. Who goes down within it is
     * not noticed by anybody.
     */
    private static final Duration FRESH = Duration.ofSeconds(5);

    private final HttpClient client = HttpClient.newHttpClient();
    private final List<Thread> threads = new ArrayList<>();
    private final List<Away> away = new ArrayList<>();

    /** A time in which a member did not answer. */
    private record Away(String host, Instant from, Instant to) {}

    FaultWatch(List<LabMember> members) {
        for (LabMember member : members) {
            threads.add(Thread.ofVirtual().start(() -> watch(member)));
        }
    }

    private void watch(LabMember member) {
        HttpRequest health =
                HttpRequest.newBuilder(
                                URI.create(
                                        "http://%s:%d/health?serializable=true"
                                                .formatted(member.address(), PORT)))
                        .timeout(Duration.ofSeconds(2))
                        .build();
        Instant last = Instant.now();
        boolean gone = false;
        try {
            while (true) {
                Instant asked = Instant.now();
                if (serves(health)) {
                    if (gone) {
                        add(new Away(member.name(), last, asked));
                    }
                    gone = false;
                    last = asked;
                } else {
                    gone = true;
                }
                TimeUnit.MILLISECONDS.sleep(EACH.toMillis());
            }
        } catch (InterruptedException e) {
            if (gone) {
                add(new Away(member.name(), last, Instant.now()));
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

    private synchronized void add(Away one) {
        away.add(one);
    }

    /** Ends the watch. */
    void end() throws InterruptedException {
        threads.forEach(Thread::interrupt);
        for (Thread thread : threads) {
            thread.join();
        }
        client.close();
    }

    /**
     * Stops that cost the quorum, each as a line. Only known once the watch has ended.
     *
     * @param stops when systemd began to stop which member
     * @param events of all runs of the time
     */
    synchronized List<String> faulty(List<Outage> stops, List<JsonNode> events) {
        List<String> lines = new ArrayList<>();
        for (Outage stop : stops) {
            Instant at = Instant.ofEpochMilli((long) (stop.from() * 1000));
            if (!byRappel(stop.host(), at, events)) {
                continue;
            }
            away.stream()
                    .filter(other -> !other.host().equals(stop.host()))
                    .filter(other ->
                            other.from().plus(FRESH).isBefore(at) && other.to().isAfter(at))
                    .forEach(other -> lines.add(stop.host() + " stopped at " + at + ", " + other));
        }
        return lines;
    }

    /** Whether an act that interrupts, or a rollback, was under way on the host. */
    private static boolean byRappel(String host, Instant at, List<JsonNode> events) {
        boolean working = false;
        for (JsonNode event : events) {
            if (event.path("host").asText().equals(host)
                    && Instant.parse(event.path("at").asText()).isBefore(at)) {
                switch (event.path("event").asText()) {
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
