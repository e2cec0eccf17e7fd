package dev.rappel.engine.undo;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Subject;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.PackageChange;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.UndoForecast;
import dev.rappel.engine.module.UndoInspection;
import dev.rappel.engine.module.UndoInspection.Status;
import dev.rappel.engine.module.Upload;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The reversible changes of one subject, oldest first, and what their inspections say about it. */
final class SubjectHistory {
    private final Subject subject;
    private final List<Entry> changes = new ArrayList<>();
    private final List<Act> acts = new ArrayList<>();
    private final Map<Long, Set<Status>> findings = new HashMap<>();
    private final Map<Long, List<UndoForecast>> forecasts = new HashMap<>();
    private boolean tree;

    private SubjectHistory(Subject subject) {
        this.subject = subject;
    }

    /** Returns the history of each subject, in the order of their first changes. */
    static SequencedMap<Subject, SubjectHistory> index(MachineStates states) {
        SequencedMap<Subject, SubjectHistory> histories = new LinkedHashMap<>();
        for (Entry change : states.changes()) {
            if (!(change.undo() instanceof Undo.Steps)) {
                continue;
            }
            Set<Subject> subjects = subjects(change, states);
            subjects.forEach(subject -> histories
                    .computeIfAbsent(subject, SubjectHistory::new)
                    .changes
                    .add(change));
            Function<Subject, Stream<SubjectHistory>> own = subject -> Stream.of(subject.withoutContents())
                    .filter(subjects::contains)
                    .map(histories::get);
            change.acts()
                    .forEach(act -> Subjects.of(act).stream().flatMap(own).forEach(history -> history.acts.add(act)));
            for (UndoInspection.Finding finding : states.findings(change)) {
                Subject subject = Subject.parse(finding.subject());
                own.apply(subject).forEach(history -> {
                    history.tree |= subject instanceof Subject.Tree;
                    history.findings
                            .computeIfAbsent(change.id(), _ -> EnumSet.noneOf(Status.class))
                            .add(finding.status());
                });
            }
            for (UndoForecast forecast : states.forecasts(change)) {
                own.apply(Subject.parse(forecast.subject()))
                        .forEach(history -> history.forecasts
                                .computeIfAbsent(change.id(), _ -> new ArrayList<>())
                                .add(forecast));
            }
        }
        return histories;
    }

    /** Returns what the acts of a change and its inspections name. */
    static SequencedSet<Subject> subjects(Entry change, MachineStates states) {
        SequencedSet<Subject> subjects = new LinkedHashSet<>(Subjects.of(change));
        states.findings(change)
                .forEach(
                        finding -> subjects.add(Subject.parse(finding.subject()).withoutContents()));
        return subjects;
    }

    Subject subject() {
        return subject;
    }

    List<Entry> changes() {
        return changes;
    }

    /** Returns the changes whose undo steps have not run. */
    List<Entry> pending() {
        return changes.stream()
                .filter(change -> !change.state().hasReached(Entry.State.RESTORED))
                .toList();
    }

    List<Act> acts() {
        return acts;
    }

    /** Whether it is a directory that a change has affected with everything in it. */
    boolean isTree() {
        return tree;
    }

    /** Whether it did not exist before. The new home of a user is left to the undo of that user. */
    boolean isNew() {
        return acts.stream().limit(1).anyMatch(act -> act.kind() == Act.Kind.CREATE) && !(tree && changes.size() == 1);
    }

    /** Returns the targets of the uploads in the act that has created it. */
    Stream<Subject.FilePath> uploadsWhenCreated() {
        return acts.stream()
                .filter(act -> act.kind() == Act.Kind.CREATE && !tree)
                .flatMap(act -> act.steps().stream())
                .flatMap(step -> step instanceof Step.Put(Upload upload)
                        ? Stream.of(new Subject.FilePath(upload.target()))
                        : Stream.empty());
    }

    /** Whether it existed before, and a change has removed it. */
    boolean wasRemoved() {
        return !isNew() && acts.stream().anyMatch(act -> act.kind() == Act.Kind.REMOVE);
    }

    boolean isReverting() {
        return changes.stream().anyMatch(Entry::isReverting);
    }

    boolean has(Entry change, Status status) {
        return findings.getOrDefault(change.id(), Set.of()).contains(status);
    }

    /** Whether an earlier attempt has restored it, even if a failure afterwards makes its steps run again. */
    boolean wasRestored() {
        return changes.stream().allMatch(Entry::isReverting) && has(changes.getFirst(), Status.REVERTED);
    }

    List<String> forecast(Entry change, UndoForecast.Kind kind) {
        return forecasts.getOrDefault(change.id(), List.of()).stream()
                .filter(forecast -> forecast.kind() == kind)
                .map(UndoForecast::value)
                .toList();
    }

    Stream<Subject.FilePath> forecastPaths(UndoForecast.Kind kind) {
        return pending().stream()
                .flatMap(change -> forecast(change, kind).stream())
                .map(Subject.FilePath::new);
    }

    /** Returns a package's versions before its first change and after its last; empty if those are not changed. */
    Optional<PackageChange> packageChange() {
        List<PackageChange> all = acts.stream()
                .flatMap(act -> act.effects(PackageChange.class))
                .filter(change -> Subject.OsPackage.of(change).equals(subject))
                .toList();
        return all.stream()
                .findFirst()
                .map(first -> new PackageChange(
                        first.name(), first.before(), all.getLast().after(), first.units()));
    }
}
