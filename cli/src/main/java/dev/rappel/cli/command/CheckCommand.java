package dev.rappel.cli.command;

import dev.rappel.cli.fleet.FleetCheck;
import dev.rappel.cli.fleet.FleetInput;
import dev.rappel.cli.fleet.FleetOptions;
import dev.rappel.cli.help.Examples;
import dev.rappel.cli.session.ConnectingCommandOptions;
import dev.rappel.cli.session.LoadedPlaybooks;
import dev.rappel.cli.session.OfflineChecks;
import dev.rappel.cli.session.PlaybookOptions;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Validates playbooks, inventories and variable files offline. */
@Command(
        name = "check",
        mixinStandardHelpOptions = true,
        description = {
            "Validates playbooks, inventories and variable files without connecting to any host.",
            "The type of each file is detected from its content. Inventory files are treated as if passed with -i.",
            "It takes the options of `rappel plan` that describe a run, but asks for no login password."
        },
        exitCodeList = {"0:no errors", "64:usage error", "65:errors found"})
@Examples("""
    rappel check site.yml -i hosts.yml
    # An inventory alone, and an Ansible role
    rappel check hosts.yml
    rappel check roles/nginx -i hosts.yml
    """)
public final class CheckCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "FILE",
            arity = "1..*",
            converter = PlaybookFinder.class,
            description = "Files to check, or names of shipped playbooks.")
    private List<Path> files = List.of();

    @Mixin
    private PlaybookOptions options = new PlaybookOptions();

    @Mixin
    private ConnectingCommandOptions runOptions = new ConnectingCommandOptions();

    @Mixin
    private FleetOptions fleetOptions = new FleetOptions();

    private final KnownSecrets secrets = new KnownSecrets();

    @Override
    public Integer call() throws Failure, InterruptedException {
        CommandOutput output = CommandOutput.of(spec, runOptions.json(), secrets);
        return new CheckReport(output, fleetOptions.fleet().isPresent())
                .print(() -> check(output))
                .number();
    }

    private Optional<LoadedPlaybooks> check(CommandOutput output) throws Failure, InterruptedException {
        Optional<String> each = fleetOptions.fleet();
        return each.isPresent()
                ? FleetCheck.run(new FleetInput(files, options, each.get(), runOptions.become()), runOptions, output)
                : Optional.of(OfflineChecks.check(
                        files, fleetOptions.single(options), runOptions.become(), runOptions, secrets));
    }
}
