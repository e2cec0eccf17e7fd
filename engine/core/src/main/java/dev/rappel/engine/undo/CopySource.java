package dev.rappel.engine.undo;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.ledger.Subject;
import dev.rappel.engine.ledger.Subject.FilePath;
import dev.rappel.engine.module.UndoForecast.Kind;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The file on the host from which a subject was copied or unpacked.
 *
 * @param copy the change that has done so
 * @param created when the file was created, if its file system says
 */
record CopySource(FilePath path, Entry copy, Optional<BigDecimal> created) {
    static Optional<CopySource> of(SubjectHistory history) {
        return history.pending().reversed().stream()
                .flatMap(change -> history.forecast(change, Kind.SOURCE).stream()
                        .map(source -> new CopySource(
                                new FilePath(source),
                                change,
                                history.forecast(change, Kind.SOURCE_CREATED).stream()
                                        .findFirst()
                                        .flatMap(CopySource::seconds))))
                .findFirst();
    }

    /** A file system without creation times reports zero or a question mark. */
    private static Optional<BigDecimal> seconds(String text) {
        return text.matches("[1-9]\\d*(\\.\\d+)?") ? Optional.of(new BigDecimal(text)) : Optional.empty();
    }

    private Stream<FilePath> withAncestors() {
        return Stream.concat(Stream.of(path), path.ancestors());
    }

    /** Returns the subjects by which the run has changed or removed it since, as it does when it moves a file. */
    List<Subject> changedLaterAs(Map<Subject, SubjectHistory> histories) {
        return withAncestors()
                .flatMap(subject -> Stream.ofNullable(histories.get(subject)))
                .filter(history -> history.subject().equals(path) || history.isTree())
                .filter(history -> history.pending().stream().anyMatch(change -> change.id() > copy.id()))
                .map(SubjectHistory::subject)
                .toList();
    }

    /** @param unpacked the top-most paths that the run has unpacked */
    boolean isMadeByRun(MachineStates states, Map<Subject, SubjectHistory> histories, Set<FilePath> unpacked) {
        SubjectHistory known = histories.get(path);
        if (known != null && !known.wasRemoved()) {
            return known.isNew();
        }
        // The ledger does not know what a command has created, or moved into a new directory. The file system does.
        Optional<BigDecimal> began = seconds(
                states.at(HostRecord.Moment.BEFORE).of(States.Aspect.MACHINE).get("time"));
        return (created.isPresent() && began.isPresent())
                ? created.get().compareTo(began.get()) >= 0
                : withAncestors().anyMatch(unpacked::contains);
    }
}
