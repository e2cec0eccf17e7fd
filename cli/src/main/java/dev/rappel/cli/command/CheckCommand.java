package dev.rappel.cli.command;

import static dev.rappel.engine.text.QuantityText.count;

import dev.rappel.cli.fleet.FleetCheck;
import dev.rappel.cli.fleet.FleetInput;
import dev.rappel.cli.fleet.FleetOptions;
import dev.rappel.cli.help.Examples;
import dev.rappel.cli.session.ConnectingCommandOptions;
import dev.rappel.cli.session.LoadedPlaybooks;
import dev.rappel.cli.session.OfflineChecks;
import dev.rappel.cli.session.PlaybookOptions;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.cli.terminal.WaitLine;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Playbook;
import dev.rappel.engine.playbook.read.DocumentKind;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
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
        // Checking never blocks, so it would not notice a stop request. It can be abandoned at any point.
        FutureTask<Optional<LoadedPlaybooks>> checking = new FutureTask<>(() -> check(output));
        Threads.start("check", checking);
        Optional<LoadedPlaybooks> checked;
        try (WaitLine _ = WaitLine.show(output, () -> "checking the files")) {
            checked = Parallel.result(checking);
        }
        return checked.map(loaded -> show(output, loaded))
                .orElse(ExitCode.INVALID)
                .number();
    }

    private Optional<LoadedPlaybooks> check(CommandOutput output) throws Failure, InterruptedException {
        Optional<String> each = fleetOptions.fleet();
        return each.isPresent()
                ? FleetCheck.run(new FleetInput(files, options, each.get(), runOptions.become()), runOptions, output)
                : Optional.of(OfflineChecks.check(files, fleetOptions.single(options), runOptions, secrets));
    }

    private ExitCode show(CommandOutput output, LoadedPlaybooks loaded) {
        output.problems(loaded.problems());
        if (loaded.problems().hasErrors()) {
            return ExitCode.INVALID;
        } else if (!output.json()) {
            output.text(List.of("ok: "
                    + (fleetOptions.fleet().isPresent()
                            ? "every cluster"
                            : summary(
                                    loaded.kinds(),
                                    loaded.playbooks(),
                                    loaded.request().inventory()))));
        }
        return ExitCode.DONE;
    }

    private String summary(
            SequencedMap<Path, DocumentKind> kinds, List<Playbook> playbooks, Optional<Inventory> inventory) {
        List<String> parts = new ArrayList<>();
        if (!playbooks.isEmpty()) {
            parts.add(count(playbooks.stream().mapToInt(p -> p.plays().size()).sum(), "play"));
            parts.add(count(playbooks.stream().mapToInt(Playbook::taskCount).sum(), "task"));
        }
        inventory.ifPresent(i -> parts.add(
                playbooks.isEmpty()
                        ? count(i.hosts().size(), "host")
                        : count(
                                playbooks.stream()
                                        .flatMap(p -> p.plays().stream())
                                        .map(Play::hosts)
                                        .flatMap(List::stream)
                                        .distinct()
                                        .count(),
                                "host")));
        boolean obvious = kinds.size() == 1 && kinds.firstEntry().getValue() == DocumentKind.PLAYBOOK;
        if (!obvious) {
            kinds.forEach((file, kind) -> parts.add(file + " read as " + kind));
        }
        return String.join(", ", parts);
    }
}
