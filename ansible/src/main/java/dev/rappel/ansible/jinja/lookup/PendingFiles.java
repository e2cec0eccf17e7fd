package dev.rappel.ansible.jinja.lookup;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.jinja.runtime.Evaluation;
import dev.rappel.ansible.jinja.runtime.FileSearch;
import dev.rappel.engine.value.PlannedFiles;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;

/** Ends an evaluation as unknown if it depends on a local file that an earlier task has yet to write. */
record PendingFiles(Evaluation evaluation) {

    /** For a lookup that needs only to know whether the file exists. */
    void deferIfWritten(Path file) {
        deferIf(isDefined(PlannedFiles.KNOWN_PATHS) && isDefined(PlannedFiles.written(file)));
    }

    /** For a lookup that reads the file, which a write to any directory above it may replace. */
    void deferIfReplaced(Path file) {
        if (isDefined(PlannedFiles.KNOWN_PATHS)) {
            Stream.iterate(file, Objects::nonNull, Path::getParent).forEach(this::deferIfWritten);
        }
    }

    /** For a lookup that lists the directory. */
    void deferIfEntriesChange(Path directory) {
        deferIfReplaced(directory);
        deferIf(isDefined(PlannedFiles.KNOWN_PATHS) && isDefined(PlannedFiles.writtenIn(directory)));
    }

    /** For a lookup that has not found its file. */
    void deferIfAnyMayBeCreated() {
        deferIf(isDefined(PlannedFiles.UNKNOWN_PATHS));
    }

    private boolean isDefined(String name) {
        return evaluation.context().variables().apply(name) instanceof Binding.Known;
    }

    private void deferIf(boolean pending) {
        if (pending) {
            evaluation.context().files().search().ifPresent(FileSearch::nameResolved);
            var _ = evaluation.select(Lookups.PENDING_FILE);
        }
    }
}
