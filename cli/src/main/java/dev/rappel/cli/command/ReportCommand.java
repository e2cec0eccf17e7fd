package dev.rappel.cli.command;

import dev.rappel.cli.help.Examples;
import dev.rappel.cli.session.History;
import dev.rappel.cli.session.RunHistory;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.cli.terminal.Streams;
import dev.rappel.engine.fleet.RecordedFleet;
import dev.rappel.engine.platform.AtomicFile;
import dev.rappel.engine.platform.OutputFile;
import dev.rappel.engine.report.FleetReport;
import dev.rappel.engine.report.HtmlReport;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Writes the report of a run. */
@Command(
        name = "report",
        mixinStandardHelpOptions = true,
        description = {
            "Writes a single-file HTML report of the latest run, or of the named one.",
            "It shows what changed, when, how long each host was interrupted and what clients saw. It is built from the local journal; no host is contacted."
        })
@Examples("""
    rappel report
    rappel report 4GD --out downgrade.html
    """)
public final class ReportCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "RUN", arity = "0..1", description = "A run name, or its last three characters.")
    private @Nullable String name;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "Output file (default: report-RUN.html in the current directory).")
    private @Nullable Path out;

    @Override
    public Integer call() throws Failure {
        History history = History.ofThisUser();
        return switch (name == null ? newest(history) : history.named(name)) {
            case History.Single(RunHistory.Entry entry) ->
                write(
                        entry.run().name(),
                        HtmlReport.of(history.continuedBy(entry), entry.run(), ZoneId.systemDefault()));
            case History.OfFleet(RecordedFleet fleet) ->
                write(
                        fleet.name(),
                        FleetReport.of(history.withReversals(fleet, new KnownSecrets()), ZoneId.systemDefault()));
        };
    }

    private int write(String run, String page) throws Failure {
        Path file = out == null ? Path.of("report-" + run + ".html") : out;
        try {
            // Owner-only, like the journal: the report contains diffs of configuration files.
            OutputFile.of(file).overwrite(page.getBytes(StandardCharsets.UTF_8), AtomicFile.PRIVATE);
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.REFUSED, "cannot write the report to " + file)
                    .why(OutputFile.reason(file, e))
                    .cause(e)
                    .help("choose another path with --out FILE");
        }
        if (!OutputFile.isStandardOutput(file)) {
            Streams.out(spec).println("report of " + run + ": " + file);
        }
        return ExitCode.DONE.number();
    }

    private static History.Run newest(History history) throws Failure {
        List<History.Run> recent = history.currentFirst();
        if (recent.isEmpty()) {
            throw Failure.of(Failure.Kind.REFUSED, "no runs found to report on")
                    .why("no journals found in " + history.runs().directory());
        }
        return recent.getFirst();
    }
}
