package dev.rappel.cli.command;

import dev.rappel.cli.fleet.FleetInput;
import dev.rappel.cli.fleet.FleetOptions;
import dev.rappel.cli.fleet.FleetPlanCommand;
import dev.rappel.cli.fleet.ParallelOption;
import dev.rappel.cli.help.Examples;
import dev.rappel.cli.session.ConnectingCommandOptions;
import dev.rappel.cli.session.PlanCreation;
import dev.rappel.cli.session.PlaybookOptions;
import dev.rappel.cli.session.SavedPlan;
import dev.rappel.cli.session.StateDirectory;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.engine.fleet.Shard;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.saved.PlanFile;
import dev.rappel.engine.platform.OutputFile;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.text.syntax.ShellWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Shows what a run would change, without changing anything. */
@Command(
        name = "plan",
        mixinStandardHelpOptions = true,
        description = {
            "Shows what a run of the playbooks would change, without changing anything.",
            "The plan is saved for `rappel run`, which rejects it if the hosts or files have changed since."
        },
        exitCodeList = {
            "0:success",
            "2:with --detailed-exitcode: changes are pending or possible",
            "4:the plan is blocked",
            "7:a host is unreachable or refused the login",
            "64:usage error",
            "65:invalid input file"
        })
@Examples("""
    rappel plan etcd-defrag -i hosts.yml
    rappel plan site.yml -i hosts.yml -e version=2.0.0 --out change.json
    # Detect drift in a script
    rappel plan site.yml -i hosts.yml --no-save --detailed-exitcode
    """)
public final class PlanCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "PLAYBOOK",
            arity = "1..*",
            converter = PlaybookFinder.class,
            description = "Playbook files, or names listed by `rappel playbooks`.")
    private List<Path> files = List.of();

    @Mixin
    private PlaybookOptions options = new PlaybookOptions();

    @Mixin
    private ConnectingCommandOptions connectionOptions = new ConnectingCommandOptions();

    @Mixin
    private FleetOptions fleetOptions = new FleetOptions();

    @Mixin
    private ParallelOption parallel = new ParallelOption();

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "File to save the plan to (default: plan-….json in the current directory).")
    private @Nullable Path out;

    @Option(names = "--no-save", description = "Do not save the plan.")
    private boolean noSave;

    @Option(
            names = "--detailed-exitcode",
            description =
                    "Exit with 2 if there are changes or if changes can only be determined at run time, and with 0 if"
                            + " there are none.")
    private boolean detailed;

    @Override
    public Integer call() throws Failure, InterruptedException {
        KnownSecrets secrets = StateDirectory.ofThisUser().newSecrets();
        CommandOutput output = CommandOutput.of(spec, connectionOptions.json(), secrets);
        // The saved plan must be all that a pipeline reads.
        CommandOutput shown = out != null && !noSave && OutputFile.isStandardOutput(out)
                ? new CommandOutput(output.err(), output.err(), output.json(), secrets)
                : output;
        return shown.reportingFailures(() -> call(shown));
    }

    private int call(CommandOutput output) throws Failure, InterruptedException {
        Optional<SavedPlan> old = SavedPlan.among(files);
        if (old.isPresent()) {
            throw Failure.of(Failure.Kind.USAGE, old.get().file() + " is already a plan")
                    .help("rappel show " + ShellWords.quote(old.get().file().toString()) + " prints it, and "
                            + SavedPlan.runCommand(old.get().file()) + " applies it; or plan again: rappel plan "
                            + old.get().plan().request().quotedArguments());
        }
        Optional<String> each = fleetOptions.fleet();
        if (each.isPresent()) {
            return new FleetPlanCommand(output, connectionOptions)
                    .plan(
                            new FleetInput(files, options, each.get(), connectionOptions.become()),
                            fleetOptions.shard().orElse(Shard.ALL),
                            parallel,
                            this::destination,
                            detailed)
                    .number();
        }
        parallel.requireAbsent();
        try (PlanCreation planning = new PlanCreation(output, connectionOptions, connectionOptions.become())) {
            return switch (planning.plan(files, fleetOptions.single(options))) {
                case PlanCreation.Result.Failed failed -> failed.code().number();
                case PlanCreation.Result.Created made ->
                    new PlanReport(output, connectionOptions)
                            .print(made, save(made.plan(), output), detailed)
                            .number();
            };
        }
    }

    /** Returns the file that the plan can be run from. */
    private Optional<Path> save(Plan plan, CommandOutput output) throws Failure {
        Optional<Path> file = destination(plan.id(), plan.mayChange() && !plan.blocked(), plan.files());
        return file.isPresent()
                        && SavedPlan.report(PlanFile.write(plan, file.get(), output.secrets()), file.get(), output)
                ? file
                : Optional.empty();
    }

    /** @param worthSaving whether the plan is saved even without {@code --out} */
    private Optional<Path> destination(String id, boolean worthSaving, List<Plan.FileHash> inputs) throws Failure {
        if (noSave || (out == null && !worthSaving)) {
            return Optional.empty();
        }
        Path file = out == null ? LocalPaths.of("plan-" + id + ".json") : out;
        if (Files.isRegularFile(file) && inputs.stream().anyMatch(input -> isSameFile(file, input.path()))) {
            throw Failure.of(Failure.Kind.USAGE, "--out " + file + " would overwrite a file that the plan reads")
                    .help("name another file, such as plan.json");
        }
        return Optional.of(file);
    }

    private static boolean isSameFile(Path file, String other) {
        try {
            return Files.isSameFile(file, Path.of(other));
        } catch (IOException | InvalidPathException noSuchFile) {
            return false;
        }
    }

    static ExitCode code(Plan plan, boolean detailed) {
        if (plan.blocked()) {
            return ExitCode.REFUSED;
        }
        return detailed && plan.hasPendingWork() ? ExitCode.CHANGES_PRESENT : ExitCode.DONE;
    }
}
