package dev.rappel.cli.guards;

import dev.rappel.cli.help.Examples;
import dev.rappel.cli.help.OptionGroup;
import dev.rappel.cli.help.OptionGroup.Heading;
import dev.rappel.cli.session.ConnectingCommandOptions;
import dev.rappel.cli.session.InstalledModules;
import dev.rappel.cli.session.InventoryOptions;
import dev.rappel.cli.session.LoadedPlaybooks;
import dev.rappel.cli.session.PlanCreation;
import dev.rappel.cli.session.PlaybookOptions;
import dev.rappel.cli.session.PlaybookSession;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.cli.terminal.OutputCapabilities;
import dev.rappel.cli.terminal.Streams;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.registry.DeclaredGuard;
import dev.rappel.engine.registry.LoadedGuardFile;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.text.SourceText;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Lists the guards, checks a guard file, or shows the clusters that it finds. */
@Command(
        name = "guards",
        mixinStandardHelpOptions = true,
        modelTransformer = GuardsCommand.OwnDescriptions.class,
        description = {
            "Lists the guards, or checks the health of a service with one.",
            "With an inventory, it queries every host as root, changes nothing, and prints the members of each cluster."
                    + " Without one, it checks and describes the guard's file."
        },
        exitCodeList = {
            "0:success; all members are healthy",
            "4:a member is unhealthy, stopped or cannot be queried, the members' views differ, or no member was found",
            "7:a host is unreachable or refused the login",
            "64:usage error",
            "65:unknown guard, or invalid guard file or inventory"
        })
@Examples("""
    rappel guards
    rappel guards zookeeper -i hosts.yml
    # Start a guard of your own, and see what its probe and rules return
    rappel guards zookeeper --print > mine.yml
    rappel guards mine.yml -i hosts.yml -v
    """)
public final class GuardsCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "NAME|PATH",
            arity = "0..1",
            description = "A bundled guard or a guard file (default: list the guards).")
    private @Nullable String name;

    @Option(names = "--print", description = "Print the guard's file.")
    private boolean print;

    @OptionGroup(Heading.CONNECTION)
    @Option(names = "--no-become", description = "Query as the login user.")
    private boolean noBecome;

    @Mixin
    private InventoryOptions hosts = new InventoryOptions();

    @Mixin
    private ConnectingCommandOptions connectionOptions = new ConnectingCommandOptions();

    /** Describes the shared options by what they do in this command, which has no tasks. */
    static final class OwnDescriptions implements IModelTransformer {
        @Override
        public CommandSpec transform(CommandSpec command) {
            describe(command, "--verbose", "Also show each probe's output and each rule's value.");
            describe(command, "--become", "Query as root (the default).");
            return command;
        }

        private static void describe(CommandSpec command, String name, String description) {
            OptionSpec option = command.findOption(name);
            command.remove(option)
                    .addOption(option.toBuilder().description(description).build());
        }
    }

    @Override
    public Integer call() throws Failure, InterruptedException {
        CommandOutput output =
                new CommandOutput(Streams.out(spec), Streams.err(spec), connectionOptions.json(), new KnownSecrets());
        return output.reportingFailures(() -> call(output).number());
    }

    private ExitCode call(CommandOutput output) throws Failure, InterruptedException {
        checkOptions();
        Modules modules = InstalledModules.get();
        GuardCatalog catalog = new GuardCatalog(modules, output);
        if (name == null) {
            catalog.list();
            return ExitCode.DONE;
        }
        Optional<ServiceGuard> javaGuard = catalog.javaGuard(name);
        if (javaGuard.isPresent()) {
            if (print || hasInventory()) {
                throw notAFile(javaGuard.get());
            }
            catalog.describe(javaGuard.get());
            return ExitCode.DONE;
        }
        DiagnosticCollector problems = new DiagnosticCollector();
        Optional<LoadedGuardFile> file = modules.guardFiles()
                .find(name, List.of(LocalPaths.of("")), new SourceText("the command line", name).all(), problems);
        output.problems(problems);
        if (file.isEmpty()) {
            return ExitCode.INVALID;
        }
        if (hasInventory()) {
            return inspect(file.get().guards(), output);
        }
        if (print) {
            output.text(file.get().source().text().lines().toList());
        } else {
            catalog.describe(name, file.get());
        }
        return ExitCode.DONE;
    }

    private boolean hasInventory() {
        return PlaybookOptions.of(hosts).hasInventory();
    }

    private void checkOptions() throws Failure {
        if (name == null && (print || hasInventory())) {
            throw Failure.of(Failure.Kind.USAGE, (print ? "--print" : "-i") + " needs the name or path of a guard")
                    .help("list them with rappel guards");
        }
        if (print && (hasInventory() || connectionOptions.json())) {
            throw Failure.of(Failure.Kind.USAGE, "--print cannot be combined with -i or --json");
        }
        if (noBecome && connectionOptions.become()) {
            throw Failure.of(Failure.Kind.USAGE, "--no-become cannot be combined with --become");
        }
        // A health check that has lost its inventory must not pass.
        if (!hasInventory()
                && List.of("--limit", "--extra-vars", "--no-become").stream()
                        .anyMatch(spec.commandLine().getParseResult()::hasMatchedOption)) {
            throw Failure.of(Failure.Kind.USAGE, "no inventory was given, so there are no hosts")
                    .help("pass one with -i INVENTORY");
        }
    }

    private static Failure notAFile(ServiceGuard guard) {
        return Failure.of(Failure.Kind.USAGE, "the guard of " + guard.service() + " is not a guard file")
                .help(GuardCatalog.healthPlaybook(guard)
                        .map(playbook -> "check its clusters with `rappel run " + playbook + " -i INVENTORY`")
                        .orElse("the plan of a playbook that interrupts a member shows this guard's verdict"));
    }

    private ExitCode inspect(List<DeclaredGuard> guards, CommandOutput output) throws Failure, InterruptedException {
        PlaybookOptions options = PlaybookOptions.of(hosts);
        try (PlanCreation planning = new PlanCreation(output, connectionOptions, false)) {
            Optional<PlaybookSession> session =
                    planning.open(LoadedPlaybooks.of(Inspector.PLAY, options), options.toRequest(List.of(), false));
            if (session.isEmpty()) {
                return ExitCode.INVALID;
            }
            Inspection inspection = new Inspector(session.get(), guards, !noBecome).inspect();
            boolean verbose = connectionOptions.verbose();
            if (output.json()) {
                new InspectionJson(output.secrets(), verbose).lines(inspection).forEach(output::line);
            } else {
                output.text(InspectionText.lines(inspection, verbose, OutputCapabilities.out(output.secrets())));
            }
            Optional<Failure> failure = inspection.failure();
            if (failure.isPresent()) {
                throw failure.get();
            }
            return ExitCode.DONE;
        }
    }
}
