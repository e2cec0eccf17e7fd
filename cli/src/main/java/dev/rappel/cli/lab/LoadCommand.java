package dev.rappel.cli.lab;

import dev.rappel.cli.progress.CommandProgress;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.LabLifecycle;
import dev.rappel.lab.RunningLab;
import dev.rappel.lab.cluster.LabCluster;
import dev.rappel.lab.cluster.LabMember;
import dev.rappel.lab.load.ClientPemFiles;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.lab.load.LoadSnapshot;
import dev.rappel.lab.load.LoadSpec;
import dev.rappel.lab.process.ProgressListener;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Callable;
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
            "Reports acknowledged and failed requests and the longest gaps. Exits with 3 if a write was lost."
        },
        footer = {"", "Ctrl-C stops the load early; the writes made so far are still verified."})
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
        new MemberReachabilityCheck(runningLab.name(), runningLab.requireCluster()).check();
        LoadReport report;
        try (CommandProgress view = CommandProgress.open(spec.commandLine().getErr())) {
            report = run(runningLab, time, view.progress());
        }
        PrintWriter out = spec.commandLine().getOut();
        out.print(json ? report.json() + "\n" : report.text());
        out.flush();
        return report.ok() ? 0 : EXIT_WRITE_LOST;
    }

    private LoadSpec load(LabCluster cluster) {
        LoadSpec load = LoadSpec.of(cluster.members().stream()
                        .map(LabMember::clientUrl)
                        .map(URI::create)
                        .toList())
                .threads(writers, readers)
                .keepKeys(keep);
        load = rate == null ? load : load.perSecond(rate);
        return cluster.pki().isPresent()
                ? load.tls(ClientPemFiles.mutual(
                        cluster.pki().get().ca(),
                        cluster.pki().get().client(),
                        cluster.pki().get().clientKey()))
                : load;
    }

    private LoadReport run(RunningLab runningLab, Duration time, ProgressListener progress)
            throws Failure, InterruptedException {
        try (LoadClient client = LoadClient.start(load(runningLab.requireCluster()))) {
            try (ProgressListener.Step step = progress.start("load")) {
                long end = System.nanoTime() + time.toNanos();
                while (System.nanoTime() < end && !Thread.currentThread().isInterrupted()) {
                    Thread.sleep(POLL_INTERVAL);
                    requireRunning(runningLab);
                    step.now(describe(client.snapshot()));
                }
                step.done(describe(client.snapshot()));
            } catch (InterruptedException e) {
                // Ctrl-C stops the load but still produces the report.
                return client.stop();
            }
            return client.stop();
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
