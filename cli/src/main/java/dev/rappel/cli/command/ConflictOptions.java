package dev.rappel.cli.command;

import dev.rappel.engine.ledger.UndoOptions;
import dev.rappel.engine.text.Failure;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that resolve what blocks an {@code undo}, also when it is resumed. */
final class ConflictOptions {
    @Option(
            names = "--skip",
            paramLabel = "SUBJECT",
            description = "In an undo, leave a path, package, unit or account as it is. Repeatable.")
    private List<String> skip = List.of();

    @Option(
            names = "--overwrite",
            paramLabel = "SUBJECT",
            description = "In an undo, save a subject that has changed since the run, and revert it. Repeatable.")
    private List<String> overwrite = List.of();

    UndoOptions choices() {
        return new UndoOptions(skip, overwrite, List.of(), true);
    }

    void requireAbsent() throws Failure {
        if (!skip.isEmpty() || !overwrite.isEmpty()) {
            throw Failure.of(Failure.Kind.USAGE, "--skip and --overwrite apply only to an undo")
                    .help("resume without them, or revert the run with: rappel undo");
        }
    }
}
