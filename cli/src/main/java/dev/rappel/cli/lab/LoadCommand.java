package dev.rappel.cli.lab;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rappel.cli.help.Examples;
import dev.rappel.cli.progress.CommandProgress;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.LabLifecycle;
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

/** {@code rappel lab load}: generates load and verifies every acknowledged write. */
@Command(
        name = "load",
        mixinStandardHelpOptions = true,
        description = {
            "Writes and reads through all members, then verifies every acknowledged write.",
            "Reports acknowledged and failed requests and the longest gaps. Exits with 3 if a write was lost.",
            "In a lab with Patroni, also inserts rows into PostgreSQL and verifies them.",
            "Ctrl-C stops the load early; the writes made so far are still verified."
        })
@Examples("rappel lab load --for 2m --rate 200")
final class LoadCommand implements Callable<Integer> {
    private static final int EXIT_WRITE_LOST = 3;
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

    @Option(names = "--keep", description = "Keep the written keys in the cluster.")
    private boolean keep;

    @Option(names = "--json", description = "Print the report as JSON.")
    private boolean json;

    @Override
    public Integer call() throws Failure, InterruptedException {
        Duration time = LabOptionParser.time("--for", duration);
        RunningLab runningLab = LabLifecycle.ofThisUser().open(lab.name());
        new MemberReachabilityCheck(runningLab).check();
        Reports reports;
        try (CommandProgress view = CommandProgress.open(spec.commandLine().getErr())) {
            reports = run(runningLab, time, view.progress());
        }
        PrintWriter out = spec.commandLine().getOut();
        out.print(json ? reports.json() + "\n" : reports.text());
        out.flush();
        return reports.ok() ? 0 : EXIT_WRITE_LOST;
    }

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

    private LoadSpec load(RunningLab runningLab) throws Failure {
        LoadSpec load = runningLab.loadSpec().threads(writers, readers).keepKeys(keep);
        return rate == null ? load : load.perSecond(rate);
    }

    private Reports run(RunningLab runningLab, Duration time, ProgressListener progress)
            throws Failure, InterruptedException {
        List<LabHost> databases = runningLab.patroniHosts();
        Optional<RowCounter> rows = databases.isEmpty() ? Optional.empty() : Optional.of(RowCounter.start(databases));
        try (LoadClient client = LoadClient.start(load(runningLab))) {
            watch(
                    runningLab,
                    time,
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

    /** Shows the load's status until the time is up or the user interrupts it. */
    private static void watch(RunningLab runningLab, Duration time, ProgressListener progress, Supplier<String> status)
            throws Failure {
        try (ProgressListener.Step step = progress.start("load")) {
            long end = System.nanoTime() + time.toNanos();
            while (System.nanoTime() < end) {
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
