package dev.rappel.modules.kubernetes;

import dev.rappel.engine.module.BackgroundTask;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.ResultBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Probes every API server from the first interruption until the end of the run, for the availability report. */
final class ApiServerMonitor implements BackgroundTask {
    private static final Duration INTERVAL = Duration.ofMillis(500);

    private final Countdown clock = Countdown.realTime(Duration.ZERO);
    private final OutageLog log;
    private final List<Thread> threads;

    private ApiServerMonitor(List<ReadinessProbe> probes) {
        log = new OutageLog(probes.stream().map(ReadinessProbe::name).sorted().toList());
        threads = probes.stream()
                .map(probe -> Threads.start("readyz-" + probe.name(), () -> poll(probe)))
                .toList();
    }

    /** Starts the cluster's monitor, unless it is already running. */
    static void start(HostAccess host, ReadinessProbe own, OtherApiServers others) throws Failure {
        List<ReadinessProbe> probes = Stream.concat(
                        Stream.of(own), others.servers().stream().map(OtherApiServers.Server::probe))
                .toList();
        host.startBackground(
                "API servers"
                        + own.local()
                                .clusterId()
                                .map(id -> " of " + id.substring(0, 8))
                                .orElse(""),
                () -> new ApiServerMonitor(probes));
    }

    private void poll(ReadinessProbe probe) {
        try {
            while (true) {
                // An outage lasts from the start of the first failed request to the end of the first successful one.
                Duration sent = clock.elapsed();
                boolean unready = probe.check().isUnready();
                log.observe(probe.name(), unready, unready ? sent : clock.elapsed());
                Thread.sleep(INTERVAL);
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void phase(String host, String task, String module, boolean rolling) {}

    @Override
    public String line() {
        return log.ready() + " of " + threads.size() + " ready";
    }

    @Override
    public Value.MapValue sample() {
        return new ResultBuilder().put("ready", log.ready()).fields();
    }

    @Override
    public Value.MapValue end() {
        threads.forEach(Thread::interrupt);
        log.end(clock.elapsed());
        ResultBuilder totals = new ResultBuilder();
        log.totals().forEach((server, total) -> totals.put(server, total.toMillis()));
        return new ResultBuilder()
                .put("servers", threads.size())
                .put("most_unready", log.mostAtOnce())
                .put("unready_ms", totals.fields())
                .fields();
    }

    @Override
    public List<String> summary() {
        if (log.mostAtOnce() == 0) {
            return List.of("all " + threads.size() + " stayed ready");
        }
        return List.of(
                "at most " + log.mostAtOnce() + " of " + threads.size() + " unready at a time",
                "unready for: "
                        + log.totals().entrySet().stream()
                                .map(total -> String.format(
                                        Locale.ROOT,
                                        "%s %.1f s",
                                        total.getKey(),
                                        total.getValue().toMillis() / 1e3))
                                .collect(Collectors.joining(", ")));
    }
}
