package dev.rappel.cli.session;

import dev.rappel.engine.journal.Journal;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.resolve.WriteScope;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The open journal of a run and the directory that holds it.
 *
 * @param directory empty for a run that keeps no files
 */
public record RunFiles(String name, Optional<Path> directory, Journal journal) implements AutoCloseable {
    /** @param directory an empty directory, whose name is that of the run */
    public static RunFiles in(Path directory, KnownSecrets secrets) throws Failure {
        Path journal = directory.resolve("journal.jsonl");
        secrets.addPublicNames(List.of(journal.toString()));
        return new RunFiles(
                String.valueOf(directory.getFileName()), Optional.of(directory), Journal.create(journal, secrets));
    }

    public static RunFiles none(Plan plan) {
        return new RunFiles(StateDirectory.name(Instant.now(), plan.id()), Optional.empty(), Journal.none());
    }

    /** Creates the files of a new run. A run that changes no host goes without them if they cannot be written. */
    public static RunFiles create(
            StateDirectory state, Instant start, PlanCreation.Result.Created made, Optional<RunHistory.Entry> resumed)
            throws Failure {
        WriteScope planned = made.scope();
        // A run and its continuations are listed and kept together.
        WriteScope scope = resumed.map(RunHistory.Entry::scope)
                .filter(earlier -> earlier.includes(planned))
                .orElse(planned);
        if (resumed.isPresent()) {
            RunHistory.of(state).requireLatest(resumed.get());
        }
        Optional<Path> created = Optional.empty();
        try {
            if (scope != WriteScope.HOSTS) {
                RunRetention.prune(state.runs(), scope);
            }
            Path directory = state.newRun(start, made.plan().id(), scope);
            created = Optional.of(directory);
            if (resumed.isPresent()) {
                resumed.get().markResumedBy(directory);
            }
            return in(directory, made.session().secrets());
        } catch (Failure unwritable) {
            if (scope == WriteScope.HOSTS) {
                throw unwritable;
            }
            created.ifPresent(RunRetention::remove);
            return none(made.plan());
        }
    }

    @Override
    public void close() {
        journal.close();
    }
}
