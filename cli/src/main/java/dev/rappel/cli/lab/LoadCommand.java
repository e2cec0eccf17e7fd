package dev.rappel.cli.lab;

import dev.rappel.cli.help.Examples;
import dev.rappel.cli.progress.CommandProgress;
import dev.rappel.cli.terminal.Streams;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.RunningLab;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.lab.load.LoadSnapshot;
import dev.rappel.lab.load.LoadSpec;
import dev.rappel.lab.patroni.RowCounter;
import dev.rappel.lab.patroni.RowReport;
import dev.rappel.lab.process.ProgressListener;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

/** {@code rappel lab load}: generates load and verifies every acknowledged write. */
@Command(
        name = "load",
        mixinStandardHelpOptions = true,
        description = {
            "Writes and reads through all members, then verifies every acknowledged write.",
            "Also keeps leases alive, and checks that watches see every write once and in order.",
            "Reports acknowledged and failed requests and the longest gaps. Exits with 3 if a write was lost, a lease"
                    + " ended before its TTL, a watch had a fault, or one of them could not be checked.",
            "In a lab with Patroni, also inserts rows into PostgreSQL and verifies them.",
            "Ctrl-C stops the load early; the writes made so far are still verified."
        })
@Examples("rappel lab load --for 2m --rate 200")
final class LoadCommand implements Callable<Integer> {
    private static final int EXIT_CHECK_FAILED = 3;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private LabNameOption lab = new LabNameOption();

    @Option(names = "--for", paramLabel = "TIME", description = "Duration of the load, such as 5m (default: 30s).")
    private String duration = "30s";

    @Option(
            names = "--writers",
            paramLabel = "N",
            description = "Number of writers, each with one request in flight (default: 4).")
    private int writers = 4;

    @Option(
            names = "--readers",
            paramLabel = "N",
            description = "Number of readers, each with one request in flight (default: 2).")
    private int readers = 2;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "Rate limit per second, applied separately to writes and reads (default: unlimited).")
    private @Nullable Integer rate;

    @Option(names = "--read-rate", paramLabel = "N", description = "Rate limit per second for reads (default: --rate).")
    private @Nullable Integer readRate;

    @Option(
            names = "--value-size",
            paramLabel = "SIZE",
            description = "Size of each value, such as 4KB (default: " + LoadSpec.DEFAULT_VALUE_SIZE + " bytes).")
    private @Nullable String valueSize;

    @Option(
            names = "--leases",
            paramLabel = "N",
            description = "Number of leases to keep alive; 0 for none (default: " + LoadSpec.DEFAULT_LEASES + ").")
    private int leases = LoadSpec.DEFAULT_LEASES;

    @Option(
            names = "--watches",
            paramLabel = "N",
            description = "Number of watches; 0 for none (default: " + LoadSpec.DEFAULT_WATCHES
                    + "). An open watch delays a member's stop by about 7 s.")
    private int watches = LoadSpec.DEFAULT_WATCHES;

    @Option(
            names = "--warm-up",
            paramLabel = "TIME",
            description = "Also report the requests after this time separately, as the phase 'measured'.")
    private @Nullable String warmUp;

    @Option(names = "--keep", description = "Keep the written keys in the cluster.")
    private boolean keep;

    @Option(names = "--json", description = "Print the report as JSON.")
    private boolean json;

    @Override
    public Integer call() throws Failure, InterruptedException {
        Duration time = LabOptionParser.time("--for", duration);
        Optional<Duration> warmUpTime =
                warmUp == null ? Optional.empty() : Optional.of(LabOptionParser.time("--warm-up", warmUp));
        if (warmUpTime.isPresent() && warmUpTime.get().compareTo(time) >= 0) {
            throw Failure.of(Failure.Kind.USAGE, "--warm-up must be shorter than --for")
                    .help("the warm-up is part of the load's duration");
        }
        RunningLab runningLab = lab.open();
        new MemberReachabilityCheck(runningLab).check();
        Reports reports;
        try (CommandProgress view = CommandProgress.open(Streams.err(spec))) {
            reports = run(runningLab, new Timing(time, warmUpTime), view.progress());
        }
        PrintWriter out = Streams.out(spec);
        out.print(json ? reports.json() + "\n" : reports.text());
        out.flush();
        return reports.ok() ? 0 : EXIT_CHECK_FAILED;
    }

    /** The duration of the load, which includes the warm-up. */
    private record Timing(Duration total, Optional<Duration> warmUp) {}

    /** The report on etcd, and that on PostgreSQL if the lab has Patroni. */
    private record Reports(LoadReport keys, Optional<RowReport> rows) {
        boolean ok() {
            return keys.ok() && rows.map(RowReport::ok).orElse(true);
        }

        String text() {
            return keys.text() + rows.map(report -> "\n" + report.text() + "\n").orElse("");
        }

        String json() {
            ObjectNode tree = keys.jsonTree();
            rows.ifPresent(report -> tree.set("rows", report.json()));
            return tree.toPrettyString();
        }
    }

    private LoadSpec load(RunningLab runningLab) throws Failure, InterruptedException {
        LoadSpec load = runningLab
                .loadSpec()
                .threads(writers, readers)
                .keepKeys(keep)
                .leases(leases)
                .watches(watches);
        if (rate != null) {
            load = load.perSecond(rate);
        }
        if (readRate != null) {
            load = load.readsPerSecond(readRate);
        }
        if (valueSize != null) {
            load = load.valueSize(Math.clamp(LabOptionParser.bytes("--value-size", valueSize), 0, Integer.MAX_VALUE));
        }
        return load;
    }

    private Reports run(RunningLab runningLab, Timing timing, ProgressListener progress)
            throws Failure, InterruptedException {
        List<LabHost> databases = runningLab.patroniHosts();
        Optional<RowCounter> rows = databases.isEmpty() ? Optional.empty() : Optional.of(RowCounter.start(databases));
        try (LoadClient client = LoadClient.start(load(runningLab))) {
            showStatus(
                    runningLab,
                    client,
                    timing,
                    progress,
                    () -> describe(client.snapshot())
                            + rows.map(counter -> ", " + counter.acknowledged() + " rows")
                                    .orElse(""));
            Optional<RowReport> rowReport =
                    rows.isPresent() ? Optional.of(rows.get().stop()) : Optional.empty();
            return new Reports(client.stop(), rowReport);
        } finally {
            rows.ifPresent(RowCounter::close);
        }
    }

    /** Shows the load's status until the time is up or the user interrupts it, and marks the end of the warm-up. */
    private static void showStatus(
            RunningLab runningLab, LoadClient client, Timing timing, ProgressListener progress, Supplier<String> status)
            throws Failure {
        try (ProgressListener.Step step = progress.start("load")) {
            long start = System.nanoTime();
            long warmUpNanos = timing.warmUp().map(Duration::toNanos).orElse(Long.MAX_VALUE);
            boolean measuring = false;
            while (System.nanoTime() - start < timing.total().toNanos()) {
                if (!measuring && System.nanoTime() - start >= warmUpNanos) {
                    client.mark("measured");
                    measuring = true;
                }
                Thread.sleep(POLL_INTERVAL);
                requireRunning(runningLab);
                step.now(status.get());
            }
            step.done(status.get());
        } catch (InterruptedException ignored) {
            // Ctrl-C stops the load but still produces the report.
        }
    }

    /** Fails if the lab was removed, since another lab may reuse its addresses. */
    private static void requireRunning(RunningLab runningLab) throws Failure {
        if (!Files.exists(runningLab.inventory())) {
            throw Failure.of(Failure.Kind.UNREACHABLE, "lab " + runningLab.name() + " no longer exists")
                    .why("it was removed during the load; no writes were verified");
        }
    }

    private static String describe(LoadSnapshot snapshot) {
        return String.format(
                Locale.ROOT,
                "%d writes (%d failed), %d reads (%d failed), longest write gap %d ms",
                snapshot.writes(),
                snapshot.writesFailed(),
                snapshot.reads(),
                snapshot.readsFailed(),
                snapshot.longestWriteGap().toMillis());
    }
}
