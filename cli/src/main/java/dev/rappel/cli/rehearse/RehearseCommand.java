package dev.rappel.cli.rehearse;

import dev.rappel.cli.command.PlaybookFinder;
import dev.rappel.cli.help.Examples;
import dev.rappel.cli.session.ConnectingCommandOptions;
import dev.rappel.cli.session.PlaybookOptions;
import dev.rappel.cli.session.StateDirectory;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.cli.terminal.SignalHandling;
import dev.rappel.engine.platform.OutputFile;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import dev.rappel.lab.load.LoadSpec;
import dev.rappel.rehearsal.Bundle;
import dev.rappel.rehearsal.TwinBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs a playbook on a copy of a cluster. */
@Command(
        name = "rehearse",
        mixinStandardHelpOptions = true,
        description = {
            "Runs a playbook and its rollback on a twin of an etcd cluster, under load, and compares the data.",
            "Production is only read: each member's binaries, unit and configuration, one snapshot, and the plan.",
            "The twin is a lab that cannot reach production. It needs root and Docker; --capture does not."
        },
        exitCodeList = {
            "0:the rehearsal passed, or the bundle was written",
            "3:the rehearsal failed",
            "4:the cluster cannot be copied, or the twin cannot be built on this machine",
            "7:a production host is unreachable or refused the login",
            "10:the rehearsal is incomplete: the twin did not perform every change",
            "64:usage error",
            "65:invalid input file, or a damaged bundle",
            "130, 143:stopped on request"
        })
@Examples("""
    rappel rehearse etcd-downgrade-3.7-to-3.6 -i prod.yml -e etcd_archive=FILE
    # Capture production on the jump host, and rehearse on another machine
    rappel rehearse --capture prod.bundle -i prod.yml
    rappel rehearse etcd-defrag --from prod.bundle --keep
    """)
public final class RehearseCommand implements Callable<Integer> {
    private static final String DEFAULT_MEMBERS = "etcd";

    /** Enough to notice a gap of 10 ms. */
    private static final int DEFAULT_RATE = 100;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "PLAYBOOK",
            arity = "0..*",
            converter = PlaybookFinder.class,
            description = "Playbook files, or names listed by `rappel playbooks`. Optional with --capture.")
    private List<Path> playbooks = List.of();

    @Option(
            names = "--members",
            paramLabel = "PATTERN",
            description = "The hosts of the cluster to copy (default: " + DEFAULT_MEMBERS + ").")
    private @Nullable String members;

    @Option(names = "--capture", paramLabel = "FILE", description = "Only write the bundle, to rehearse elsewhere.")
    private @Nullable Path capture;

    @Option(names = "--from", paramLabel = "FILE", description = "Rehearse on a bundle, without access to production.")
    private @Nullable Path from;

    @Option(
            names = "--rollback",
            paramLabel = "PLAYBOOK",
            converter = PlaybookFinder.class,
            description = "The playbook that reverts the change (default: the one that the playbook names).")
    private @Nullable Path rollback;

    @Option(
            names = "--keep",
            description = "Leave the twin running as the playbook leaves it, and print its endpoints.")
    private boolean keep;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "Writes per second on the twin, and as many reads (default: " + DEFAULT_RATE + ").")
    private int rate = DEFAULT_RATE;

    @Option(
            names = "--leases",
            paramLabel = "N",
            description = "Leases to keep alive on the twin; 0 for none (default: " + LoadSpec.DEFAULT_LEASES + ").")
    private int leases = LoadSpec.DEFAULT_LEASES;

    @Option(
            names = "--watches",
            paramLabel = "N",
            description = "Watches on the twin; 0 for none (default: " + LoadSpec.DEFAULT_WATCHES
                    + "). An open watch delays a member's stop by about 7 s.")
    private int watches = LoadSpec.DEFAULT_WATCHES;

    @Option(names = "--name", paramLabel = "LAB", description = "Name of the twin's lab (default: rehearsal).")
    private String name = "rehearsal";

    @Option(
            names = "--build-timeout",
            paramLabel = "TIME",
            description =
                    "Time limit for each step of building the twin, such as restoring the snapshot (default: 10m).")
    private String buildTimeout = DurationText.print(TwinBuilder.DEFAULT_TIMEOUT);

    @Mixin
    private PlaybookOptions options = new PlaybookOptions();

    @Mixin
    private ConnectingCommandOptions connectionOptions = new ConnectingCommandOptions();

    @Override
    public Integer call() throws Failure, InterruptedException {
        CommandOutput output = CommandOutput.of(
                spec, connectionOptions.json(), StateDirectory.ofThisUser().newSecrets());
        return output.reportingFailures(() -> {
            checkUsage();
            options.markRehearsal();
            try {
                return (capture == null ? rehearse(output) : capture(bundleFile(capture), output)).number();
            } catch (ReportedFailure reported) {
                return reported.code().number();
            }
        });
    }

    private void checkUsage() throws Failure {
        if (capture != null && (from != null || keep || rollback != null)) {
            throw usage("--capture builds no twin, so it cannot be combined with --from, --keep or --rollback");
        } else if (capture != null && Files.exists(capture) && !Bundle.isBundle(capture)) {
            throw usage("--capture would replace " + capture + ", which is not a bundle");
        } else if (capture == null && playbooks.isEmpty()) {
            throw usage("no playbook was given");
        } else if (from != null && (options.hasInventory() || members != null)) {
            throw usage("--from takes the hosts from the bundle, so it cannot be combined with -i or --members");
        } else if (rate < 1) {
            throw usage("--rate must be at least 1");
        } else if (Math.min(leases, watches) < 0 || Math.max(leases, watches) > LoadSpec.MAX_LEASES_OR_WATCHES) {
            throw usage("--leases and --watches take a number from 0 to " + LoadSpec.MAX_LEASES_OR_WATCHES);
        }
    }

    /** Returns the file behind any links. A bundle is not written in order, so it cannot go to a stream. */
    private static Path bundleFile(Path named) throws Failure {
        try {
            Path file = OutputFile.of(named)
                    .regularFile()
                    .orElseThrow(() -> usage("--capture needs a regular file, which " + named + " is not"));
            return Files.isSymbolicLink(named) ? file : named;
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.USAGE, "cannot write the bundle to " + named)
                    .why(OutputFile.reason(named, e))
                    .help("choose another path with --capture FILE")
                    .cause(e);
        }
    }

    private static Failure usage(String what) {
        return Failure.of(Failure.Kind.USAGE, what).help("rappel rehearse --help");
    }

    private ExitCode capture(Path file, CommandOutput output) throws Failure, InterruptedException, ReportedFailure {
        Production production = production(output);
        production.capture(file);
        new RehearsalView(output)
                .captured(Bundle.open(file), production.inventory().secrets());
        return ExitCode.DONE;
    }

    private TwinBuilder builder() throws Failure {
        return TwinBuilder.ofThisUser()
                .timeout(DurationText.parse(buildTimeout)
                        .filter(Duration::isPositive)
                        .orElseThrow(() -> usage("--build-timeout takes a duration such as 30m")));
    }

    private Production production(CommandOutput output) throws Failure, InterruptedException, ReportedFailure {
        return Production.load(
                Objects.requireNonNullElse(members, DEFAULT_MEMBERS), inputs(output), connectionOptions, output);
    }

    private PlaybookInputs inputs(CommandOutput output) {
        return new PlaybookInputs(playbooks, Optional.ofNullable(rollback), options, output);
    }

    private ExitCode rehearse(CommandOutput output) throws Failure, InterruptedException, ReportedFailure {
        TwinBuilder builder = builder();
        try (var _ = builder.reserve(name);
                Workspace workspace = Workspace.create()) {
            SignalHandling signals = spec.root().userObject() instanceof SignalHandling.Source root
                    ? root.signals()
                    : SignalHandling.none();
            TwinRehearsal rehearsal = new TwinRehearsal(
                    builder,
                    name,
                    keep,
                    new LoadOptions(rate, leases, watches),
                    workspace,
                    connectionOptions,
                    signals,
                    output);
            if (from != null) {
                return rehearsal.run(Bundle.open(from), inputs(output), Map.of(), new ProductionPlan.Unknown());
            }
            Production production = production(output);
            inputs(output).checkLocalFiles();
            rehearsal.checkMachine();
            Path bundle = workspace.scratch().resolve("production.bundle");
            production.capture(bundle);
            return rehearsal.run(
                    Bundle.open(bundle),
                    inputs(output),
                    production.inventory().secrets(),
                    production.plan(inputs(output), workspace.output()));
        }
    }
}
