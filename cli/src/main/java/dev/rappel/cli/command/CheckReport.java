package dev.rappel.cli.command;

import static dev.rappel.engine.text.QuantityText.count;

import dev.rappel.cli.session.LoadedPlaybooks;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.cli.terminal.WaitLine;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Playbook;
import dev.rappel.engine.playbook.read.DocumentKind;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.FutureTask;

/** Runs an offline check and prints its verdict. Shared by {@code check} and {@code run --syntax-check}. */
record CheckReport(CommandOutput output, boolean ofFleet) {
    interface Check {
        /** Returns empty if there are errors that have already been printed. */
        Optional<LoadedPlaybooks> run() throws Failure, InterruptedException;
    }

    ExitCode print(Check check) throws Failure, InterruptedException {
        // Checking never blocks, so it would not notice a stop request. It can be abandoned at any point.
        FutureTask<Optional<LoadedPlaybooks>> checking = new FutureTask<>(check::run);
        Threads.start("check", checking);
        Optional<LoadedPlaybooks> checked;
        try (WaitLine _ = WaitLine.show(output, () -> "checking the files")) {
            checked = Parallel.result(checking);
        }
        return checked.map(this::show).orElse(ExitCode.INVALID);
    }

    private ExitCode show(LoadedPlaybooks loaded) {
        output.problems(loaded.problems());
        if (loaded.problems().hasErrors()) {
            return ExitCode.INVALID;
        } else if (!output.json()) {
            output.text(List.of("ok: "
                    + (ofFleet
                            ? "every cluster"
                            : summary(
                                    loaded.kinds(),
                                    loaded.playbooks(),
                                    loaded.request().inventory()))));
        }
        return ExitCode.DONE;
    }

    private static String summary(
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
