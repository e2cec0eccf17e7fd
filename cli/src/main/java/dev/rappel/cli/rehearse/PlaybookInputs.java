package dev.rappel.cli.rehearse;

import dev.rappel.cli.session.GuardSecrets;
import dev.rappel.cli.session.LoadedPlaybooks;
import dev.rappel.cli.session.PlaybookOptions;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.engine.plan.check.MissingLocalFileCheck;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The playbooks and options of a rehearsal. */
record PlaybookInputs(List<Path> playbooks, Optional<Path> rollback, PlaybookOptions options, CommandOutput output) {
    PlaybookInputs with(PlaybookOptions other) {
        return new PlaybookInputs(playbooks, rollback, other, output);
    }

    /** Returns the directory whose {@code group_vars} and {@code host_vars} apply. */
    Path directory() {
        return playbooks.isEmpty() ? LocalPaths.of("") : playbooks.getFirst().resolveSibling("");
    }

    /**
     * Reports errors in the playbooks before time is spent on a twin.
     *
     * @return the variables that the plays or their guards declare as secrets
     */
    Set<String> check() throws Failure, InterruptedException, ReportedFailure {
        if (playbooks.isEmpty()) {
            return Set.of();
        }
        LoadedPlaybooks loaded = LoadedPlaybooks.of(
                Stream.concat(playbooks.stream(), rollback.stream()).toList(), options);
        loaded.requirePlaybooks();
        ReportedFailure.throwIfErrors(loaded.problems(), output);
        return Stream.concat(
                        loaded.plays().stream().flatMap(play -> play.names().secrets().stream()),
                        GuardSecrets.names(loaded).stream())
                .collect(Collectors.toSet());
    }

    /** Returns the tasks of the playbooks, without those of the rollback. */
    List<Task> tasks() throws Failure, InterruptedException {
        return LoadedPlaybooks.of(playbooks, options).playbooks().stream()
                .flatMap(playbook -> playbook.plays().stream())
                .flatMap(play -> play.tasks().stream())
                .toList();
    }

    /** Reports missing local files, such as a release archive. A capture does not need them. */
    void checkLocalFiles() throws Failure, InterruptedException, ReportedFailure {
        LoadedPlaybooks loaded = LoadedPlaybooks.of(playbooks, options);
        loaded.request()
                .inventory()
                .ifPresent(inventory -> MissingLocalFileCheck.missing(loaded.playbooks(), inventory)
                        .forEach(loaded.problems()::add));
        ReportedFailure.throwIfErrors(loaded.problems(), output);
    }
}
