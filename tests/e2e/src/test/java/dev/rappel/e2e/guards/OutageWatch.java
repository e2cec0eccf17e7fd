package dev.rappel.e2e.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.text.Failure;
import dev.rappel.lab.host.LabHost;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Records when members are down, from systemd's journal and from refused connections. It uses none of Rappel's output. */
final class OutageWatch implements AutoCloseable {
    /** Prints the time and {@code stop} or {@code start} when a stop job begins or a start job succeeds. */
    private static final String UNIT_EVENTS = """
        journalctl --sync
        events() { journalctl -q -o short-unix --since "@$2" "UNIT=$1" "${@:4}" | sed "s/\\.//; s/ .*/ $3/"; }
        { events "$1" "$2" stop MESSAGE_ID=de5b426a63be47a7b6ac3eaac82e2f6f
          events "$1" "$2" start MESSAGE_ID=39f53479d3a045ac8e11786248231fbf JOB_RESULT=done; } | sort -n
        """;

    /** From the beginning of a unit's stop to the end of its next start, in microseconds. */
    private record Outage(LabHost host, long from, long to) {}

    private final ServiceLab lab;
    private final String unit;
    private final int port;
    private final Instant since = Instant.now().truncatedTo(ChronoUnit.MICROS);
    private final Set<List<LabHost>> closedTogether = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor();

    OutageWatch(ServiceLab lab, String unit, int port) {
        this.lab = lab;
        this.unit = unit;
        this.port = port;
        var _ = sampler.scheduleWithFixedDelay(this::samplePorts, 0, 250, TimeUnit.MILLISECONDS);
    }

    private void samplePorts() {
        // The second pass excludes a member that returned while the others were sampled.
        List<LabHost> closed = lab.hosts().stream().filter(this::isClosed).toList();
        closedTogether.add(closed.stream().filter(this::isClosed).toList());
    }

    private boolean isClosed(LabHost host) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host.address(), port), 1000);
            return false;
        } catch (IOException e) {
            // A timeout may be the effect of a busy machine.
            return e instanceof ConnectException;
        }
    }

    private List<Outage> outages() throws Failure, InterruptedException {
        long begin = ChronoUnit.MICROS.between(Instant.EPOCH, since);
        List<Outage> outages = new ArrayList<>();
        for (LabHost host : lab.hosts()) {
            List<Long> stops = new ArrayList<>();
            String events = lab.exec(host, UNIT_EVENTS, unit, Long.toString(since.getEpochSecond()));
            for (String event : events.lines().toList()) {
                long time = Long.parseLong(event.substring(0, event.indexOf(' ')));
                if (time >= begin && event.endsWith("stop")) {
                    stops.add(time);
                } else if (!stops.isEmpty()) {
                    outages.add(new Outage(host, stops.getFirst(), time));
                    stops.clear();
                }
            }
            if (!stops.isEmpty()) {
                outages.add(new Outage(host, stops.getFirst(), Long.MAX_VALUE));
            }
        }
        outages.sort(Comparator.comparingLong(Outage::from));
        return outages;
    }

    /** Returns the host of each stop or restart so far, in order. */
    List<LabHost> interrupted() throws Failure, InterruptedException {
        return outages().stream().map(Outage::host).toList();
    }

    /** Whether two units were down, or two ports were closed, at the same time. */
    boolean sawOverlap() throws Failure, InterruptedException {
        List<Outage> outages = outages();
        assertThat(closedTogether).as("samples of the ports").isNotEmpty();
        for (int i = 1; i < outages.size(); i++) {
            if (outages.get(i).from() < outages.get(i - 1).to()) {
                return true;
            }
        }
        return closedTogether.stream().anyMatch(closed -> closed.size() > 1);
    }

    @Override
    public void close() {
        sampler.shutdownNow();
    }
}
