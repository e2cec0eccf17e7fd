package dev.rappel.cli.session;

import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.plan.resolve.WriteScope;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Removes the directories of old runs that change no host, such as health checks and backups. All others stay. */
final class RunRetention {
    static final int MAX_READ_ONLY_RUNS = 100;

    private RunRetention() {}

    /** Leaves room for one more run of a scope. Other processes may be pruning at the same time. */
    static void prune(Path runs, WriteScope scope) throws Failure {
        new RunHistory(runs, Optional.empty())
                .newestFirst().stream()
                        .filter(run -> RunMarker.read(run) == scope)
                        .skip(MAX_READ_ONLY_RUNS - 1)
                        .filter(run -> isDisposable(run, scope))
                        .forEach(RunRetention::remove);
    }

    private static boolean isDisposable(Path run, WriteScope scope) {
        try {
            return RunHistory.readEntry(run)
                    .map(RunHistory.Entry::run)
                    .filter(recorded -> (scope == WriteScope.NOTHING && recorded.hasChanges())
                            || recorded.state() instanceof RecordedRun.State.Running)
                    .isEmpty();
        } catch (Failure unreadable) {
            return false;
        }
    }

    /** Removes the marker last, so that a later run finishes a removal that was interrupted. */
    static void remove(Path run) {
        Path marker = RunMarker.file(run, RunMarker.read(run));
        try (Stream<Path> files = Files.list(run)) {
            for (Path file : files.filter(file -> !file.equals(marker)).toList()) {
                Files.deleteIfExists(file);
            }
            Files.deleteIfExists(marker);
            Files.deleteIfExists(run);
        } catch (IOException | UncheckedIOException e) {
            // Another process was first, or the next one tries again.
        }
    }
}
