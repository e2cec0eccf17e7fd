package dev.rappel.cli.command;

import static dev.rappel.engine.text.QuantityText.count;

import dev.rappel.ansible.jinja.runtime.JinjaErrorCode;
import dev.rappel.cli.help.Examples;
import dev.rappel.cli.help.OptionGroup;
import dev.rappel.cli.help.OptionGroup.Heading;
import dev.rappel.cli.session.GuardSecrets;
import dev.rappel.cli.session.LoadedPlaybooks;
import dev.rappel.cli.session.PlaybookOptions;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.cli.terminal.WaitLine;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.check.DelegatedHosts;
import dev.rappel.engine.plan.check.MissingLocalFileCheck;
import dev.rappel.engine.plan.check.OfflineTaskCheck;
import dev.rappel.engine.plan.check.UnsupportedFeatureCheck;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Playbook;
import dev.rappel.engine.playbook.read.DocumentKind;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.KnownSecrets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Validates playbooks, inventories and variable files offline. */
@Command(
        name = "check",
        mixinStandardHelpOptions = true,
        description = {
            "Validates playbooks, inventories and variable files without connecting to any host.",
            "The type of each file is detected from its content. Inventory files are treated as if passed with -i."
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

    @OptionGroup(Heading.OUTPUT)
    @Option(names = "--json", description = "Print JSON Lines on standard output.")
    private boolean json;

    private final KnownSecrets secrets = new KnownSecrets();

    @Override
    public Integer call() throws Failure, InterruptedException {
        // Checking never blocks, so it would not notice a stop request. It can be abandoned at any point.
        FutureTask<LoadedPlaybooks> checking = new FutureTask<>(this::check);
        Threads.start("check", checking);
        LoadedPlaybooks loaded;
        try (WaitLine _ = WaitLine.show(CommandOutput.of(spec, json, secrets), () -> "checking the files")) {
            loaded = Parallel.result(checking);
        }
        return show(
                loaded.problems(),
                loaded.kinds(),
                loaded.playbooks(),
                loaded.request().inventory());
    }

    private LoadedPlaybooks check() throws Failure, InterruptedException {
        LoadedPlaybooks loaded = LoadedPlaybooks.of(files, options);
        GuardSecrets.register(loaded, secrets);
        if (!loaded.problems().hasErrors()) {
            CallResolver calls = new CallResolver(loaded.request().modules(), Map.of(), false, secrets);
            UnsupportedFeatureCheck.find(loaded.playbooks(), calls).forEach(loaded.problems()::add);
            if (!loaded.problems().hasErrors()) {
                loaded.request().inventory().ifPresent(inventory -> checkOffline(loaded, inventory, calls));
            }
        }
        return loaded;
    }

    /** Runs the checks that planning performs before it connects. */
    private void checkOffline(LoadedPlaybooks loaded, Inventory inventory, CallResolver calls) {
        // Only a warning: the run may happen on another machine that has the files.
        MissingLocalFileCheck.missing(loaded.playbooks(), inventory)
                .forEach(missing -> loaded.problems().add(missing.asWarning()));
        DelegatedHosts _ = DelegatedHosts.of(loaded.playbooks(), inventory, loaded.problems());
        // Roles declare no variables, so one that is undefined may be meant for `-e` or another inventory.
        OfflineTaskCheck.errors(loaded.playbooks(), calls, inventory, secrets).stream()
                .map(error -> error.code() == JinjaErrorCode.UNDEFINED ? error.asWarning() : error)
                .forEach(loaded.problems()::add);
    }

    private int show(
            DiagnosticCollector problems,
            SequencedMap<Path, DocumentKind> kinds,
            List<Playbook> playbooks,
            Optional<Inventory> inventory) {
        CommandOutput output = CommandOutput.of(spec, json, secrets);
        output.problems(problems);
        if (!problems.hasErrors() && !json) {
            output.text(List.of("ok: " + summary(kinds, playbooks, inventory)));
        }
        return (problems.hasErrors() ? ExitCode.INVALID : ExitCode.DONE).number();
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
