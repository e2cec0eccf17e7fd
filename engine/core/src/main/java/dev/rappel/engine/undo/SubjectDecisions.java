package dev.rappel.engine.undo;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.ledger.HostRecord.Moment;
import dev.rappel.engine.ledger.Subject;
import dev.rappel.engine.ledger.Subject.FilePath;
import dev.rappel.engine.module.PackageChange;
import dev.rappel.engine.module.UndoForecast.Kind;
import dev.rappel.engine.module.UndoInspection;
import dev.rappel.engine.module.UndoInspection.Status;
import dev.rappel.engine.undo.Decision.Action;
import dev.rappel.engine.undo.Decision.Reason;
import dev.rappel.engine.undo.SubjectRules.Fact;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Gathers the facts about each subject of one machine, and holds what the {@link SubjectRules} make of them. */
final class SubjectDecisions {
    private static final int MAX_NAMED_PATHS = 3;

    private final MachineStates states;
    private final ReversalMode mode;
    private final Drift drift;
    private final boolean rewritten;
    private final SequencedMap<Subject, SubjectHistory> histories;
    private final long lastProgram;
    private final long lastCommand;

    /** The directories that a subject is below. */
    private final Set<FilePath> ancestors = new HashSet<>();

    /** The files that an act has uploaded into the directory that it has created, as when a release is staged. */
    private final Set<FilePath> uploaded = new HashSet<>();

    /** The directory that was unpacked into, by each top-most path that the reversal of an extraction removes. */
    private final Map<FilePath, SubjectHistory> unpacked = new HashMap<>();

    private final Map<Subject, Violation> violations = new HashMap<>();
    private final Map<Subject, Decision> decisions = new HashMap<>();

    /**
     * @param rewritten whether a service writes its role into its files. A difference is then not the run's own work,
     *     and a backup from before it could bring back an old leader
     */
    SubjectDecisions(MachineStates states, ReversalMode mode, Drift drift, boolean rewritten) {
        this.states = states;
        this.mode = mode;
        this.drift = drift;
        this.rewritten = rewritten;
        this.histories = SubjectHistory.index(states);
        this.lastProgram = lastId(Entry::hasSideEffects);
        this.lastCommand = lastId(change -> change.hasSideEffects() && change.isIrreversible());
        for (SubjectHistory history : histories.values()) {
            if (history.subject() instanceof FilePath path) {
                path.ancestors().forEach(ancestors::add);
                history.uploadsWhenCreated().filter(path::contains).forEach(uploaded::add);
                history.forecastPaths(Kind.REMOVES).forEach(entry -> unpacked.put(entry, history));
            }
        }
        decideAll();
    }

    private long lastId(Predicate<Entry> selected) {
        return states.changes().stream()
                .filter(selected)
                .mapToLong(Entry::id)
                .max()
                .orElse(-1);
    }

    Collection<SubjectHistory> histories() {
        return histories.values();
    }

    Optional<SubjectHistory> history(Subject subject) {
        return Optional.ofNullable(histories.get(subject));
    }

    Decision of(Subject subject) {
        return decisions.getOrDefault(subject, Decision.REVERT);
    }

    /** Whether the subject is one of the run's, and its reversal is planned or only waits for an option. */
    boolean mayRevert(Subject subject) {
        return histories.containsKey(subject) && of(subject).action().mayRevert();
    }

    /** Decides again with these violations, and returns whether any of them is new. */
    boolean add(List<Violation> found) {
        int known = violations.size();
        found.forEach(violation -> violations.putIfAbsent(violation.subject(), violation));
        if (violations.size() > known) {
            decideAll();
        }
        return violations.size() > known;
    }

    private void decideAll() {
        Set<Fact> modeOnly = mode.isUndo() ? Set.of() : Set.of(Fact.ROLLBACK);
        List<Subject> staying = histories.keySet().stream()
                .filter(subject -> mode.options().skips(subject)
                        || (violations.containsKey(subject)
                                && SubjectRules.onViolation(
                                                        violations.get(subject).reason(), modeOnly)
                                                .action()
                                        == Action.SKIP))
                .toList();
        // Longest first, because a directory's decision depends on those of its entries.
        List<SubjectHistory> ordered = histories.values().stream()
                .sorted(Comparator.comparingInt((SubjectHistory history) ->
                                history.subject().text().length())
                        .reversed())
                .toList();
        // Two passes, because the decision about a copy depends on the decision about its source, which may come later
        // in this order.
        Collections.nCopies(2, ordered).stream()
                .flatMap(List::stream)
                .forEach(history -> decisions.put(history.subject(), decide(history, staying)));
    }

    private Decision decide(SubjectHistory history, List<Subject> staying) {
        Subject subject = history.subject();
        // A moved file can be removed from its new place only once it is back in the old one.
        List<Subject> sourceChanges =
                history.isNew() && !isSourceMadeByRun(history) ? sourceChanges(history) : List.of();
        Optional<Subject> tie = staying.stream()
                .filter(other -> isTiedTo(subject, other) || sourceChanges.contains(other))
                .findFirst();
        if (tie.isPresent() && !staying.contains(subject)) {
            return new Decision(Action.SKIP, Reason.TIED, tie.get().text());
        }
        Set<Fact> facts = facts(history);
        Decision decision = SubjectRules.decide(facts);
        Violation violation = violations.get(subject);
        if (violation != null && decision.action() != Action.SKIP) {
            Decision refusal =
                    SubjectRules.onViolation(violation.reason(), facts).withDetail(violation.detail());
            if (refusal.action() == Action.OVERWRITE && decision.action() == Action.KEEP) {
                return decision; // The operator has given up the link, not the data in the directory.
            }
            // `--overwrite` would accept both, so a conflict names both.
            return decision.action() == Action.CONFLICT && refusal.action() == Action.CONFLICT
                    ? refusal.withDetail(violation.detail() + ", and "
                            + explained(decision, history).why())
                    : refusal;
        }
        return explained(decision, history);
    }

    /** A directory that was created, removed or changed as a whole cannot be reverted apart from its contents. */
    private boolean isTiedTo(Subject subject, Subject staying) {
        return subject instanceof FilePath path
                && staying instanceof FilePath other
                && ((other.contains(path) && is(other, history -> history.isTree() || history.isNew()))
                        || (path.contains(other) && is(path, SubjectHistory::isTree)));
    }

    private boolean is(Subject subject, Predicate<SubjectHistory> condition) {
        return history(subject).filter(condition).isPresent();
    }

    private Decision explained(Decision decision, SubjectHistory history) {
        Subject whole = history.isTree() && history.subject() instanceof FilePath root
                ? new Subject.Tree(root)
                : history.subject();
        if (decision.reason() == Reason.LIVE_DATA) {
            return decision.withDetail(mode.blame(states.on(), whole));
        } else if (decision.reason() != Reason.CHANGED) {
            return decision;
        }
        List<String> differences = Stream.concat(
                        differences(history).stream(),
                        drift.editedIn(history.subject()).stream()
                                .limit(MAX_NAMED_PATHS)
                                .map(FilePath::text))
                .toList();
        return decision.withDetail((differences.isEmpty() ? "" : ": " + String.join(", ", differences))
                + (rewritten ? "; if its service has rewritten it, the backup holds old roles" : "")
                + mode.blame(states.on(), whole));
    }

    private Set<Fact> facts(SubjectHistory history) {
        Subject subject = history.subject();
        List<Entry> pending = history.pending();
        Set<Fact> facts = EnumSet.noneOf(Fact.class);
        BiConsumer<Fact, Boolean> note = (fact, holds) -> {
            if (holds) {
                facts.add(fact);
            }
        };
        note.accept(Fact.ROLLBACK, !mode.isUndo());
        note.accept(Fact.SKIP_GIVEN, mode.options().skips(subject));
        note.accept(Fact.OVERWRITE_GIVEN, mode.options().overwrites(subject));
        note.accept(Fact.RESTORED, pending.isEmpty());
        if (pending.isEmpty()) {
            return facts;
        }
        Entry last = pending.getLast();
        note.accept(Fact.AS_BEFORE, isAsBefore(history));
        note.accept(
                Fact.BACKUP_MISSING,
                pending.stream().anyMatch(change -> history.has(change, Status.NO_BACKUP))
                        || !history.forecastPaths(Kind.LACKS).allMatch(this::comesBack));
        note.accept(
                Fact.SECRET,
                states.at(Moment.PRUNED).of(subject).isKnown()
                        || history.changes().stream().anyMatch(change -> UndoInspection.deletesSecret(change.undo())));
        note.accept(Fact.NEW, history.isNew());
        note.accept(Fact.DIRECTORY, isDirectory(subject));
        note.accept(Fact.CHANGED_REPEATEDLY, pending.size() > 1);
        note.accept(Fact.IRREPLACEABLE, isIrreplaceable(history));
        note.accept(Fact.SOURCE_MADE_BY_RUN, isSourceMadeByRun(history));
        // A command may have edited the subject after its last task, as `sed -i` does after a `template`. The state
        // recorded at the end of the play distinguishes that edit from one made after the run. Without that record, or
        // once reverting has begun, every edit counts as made after the run.
        boolean explainedByRun = !history.isReverting()
                && !rewritten
                && !history.isTree()
                && states.at(Moment.AFTER).of(subject).isKnown()
                && lastProgram > last.id();
        boolean modified = drift.isModified(subject);
        note.accept(
                Fact.CHANGED_SINCE,
                !differences(history).isEmpty() || ((modified || drift.hasOtherVersion(history)) && !explainedByRun));
        note.accept(Fact.EDITED_BY_RUN, modified && explainedByRun);
        // After a later task has set the link again, nothing shows whether a command had repointed it in between.
        note.accept(
                Fact.REPOINTED,
                isLink(subject)
                        && ((modified && lastCommand > last.id())
                                || (pending.size() > 1
                                        && lastCommand > pending.getFirst().id())));
        if (subject instanceof FilePath path) {
            note.accept(
                    Fact.HOLDS_LIVE_DATA, history.wasRemoved() && holdsLiveData(path, history.has(last, Status.KEPT)));
            // The entries of other trees are not known one by one, so their undo steps decide.
            note.accept(
                    Fact.GAINED_CONTENT,
                    (!history.isTree()
                                    || history.forecastPaths(Kind.REMOVES)
                                            .findAny()
                                            .isPresent())
                            && hasOtherContent(path));
        }
        return facts;
    }

    /** An inspection judges the present state, but a copy's source may be restored before the copy is reached. */
    private boolean isIrreplaceable(SubjectHistory history) {
        List<Subject> sourceChanges = sourceChanges(history);
        boolean sourceComesBack = !sourceChanges.isEmpty()
                && sourceChanges.stream().allMatch(this::mayRevert)
                && !isSourceMadeByRun(history);
        return !sourceComesBack && history.pending().stream().anyMatch(change -> history.has(change, Status.KEPT));
    }

    private List<Subject> sourceChanges(SubjectHistory history) {
        return CopySource.of(history)
                .map(source -> source.changedLaterAs(histories))
                .orElse(List.of());
    }

    private boolean isSourceMadeByRun(SubjectHistory history) {
        return CopySource.of(history)
                .filter(source -> source.isMadeByRun(states, histories, unpacked.keySet()))
                .isPresent();
    }

    /** Whether it is a link that is not what its undo steps expect, and so would be left alone by them. */
    boolean isAlteredLink(SubjectHistory history) {
        return isLink(history.subject()) && drift.isModified(history.subject());
    }

    private boolean isLink(Subject subject) {
        return states.now().of(subject).get("type").equals("link");
    }

    private boolean comesBack(FilePath path) {
        return Stream.concat(Stream.of(path), path.ancestors())
                .anyMatch(removed -> is(removed, SubjectHistory::wasRemoved) && mayRevert(removed));
    }

    /**
     * Returns how a subject differs from what the run has left. Differences are ignored if the subject stays in any
     * case, or if an earlier attempt to revert it may have caused them.
     */
    private List<String> differences(SubjectHistory history) {
        boolean keptAsOnlyCopy = history.isNew() && isIrreplaceable(history) && !isSourceMadeByRun(history);
        boolean keptAsDirectory = history.subject() instanceof FilePath path
                && isDirectory(path)
                && !drift.isModified(path)
                && (history.isTree() || hasOtherContent(path));
        return history.isReverting() || keptAsOnlyCopy || keptAsDirectory ? List.of() : drift.differences(history);
    }

    boolean isAsBefore(SubjectHistory history) {
        Optional<PackageChange> versions = history.packageChange();
        if (versions.isPresent()) {
            HostRecord.State now = states.now().of(history.subject());
            return now.isKnown() && Drift.isAsBefore(now, versions.get());
        }
        Entry first = history.changes().getFirst();
        // A path inside a directory that is restored as a whole is never as before: the restored directory brings back
        // the version that the path had when the directory was backed up.
        boolean inTree = history.subject() instanceof FilePath path
                && path.ancestors().anyMatch(above -> is(above, SubjectHistory::isTree));
        // The inspection of a first change that only set the mode knows nothing of the content.
        boolean inspectsAll = history.changes().size() == 1
                || history.acts().stream().limit(1).anyMatch(Drift::replacesContent);
        return !first.isReverting()
                && !inTree
                && inspectsAll
                && history.has(first, Status.REVERTED)
                && !history.has(first, Status.NO_BACKUP);
    }

    private boolean isDirectory(Subject subject) {
        return states.now().of(subject).get("type").equals("directory");
    }

    /** Whether restoring what the run has removed would displace something that the run has not put there. */
    private boolean holdsLiveData(FilePath path, boolean irreplaceable) {
        if (!isDirectory(path)) {
            return irreplaceable && !states.at(Moment.AFTER).of(path).isKnown();
        }
        Subject tree = new Subject.Tree(path);
        HostRecord.State left = states.at(Moment.AFTER).of(tree);
        // The run has removed this directory, and it exists again. Contents that are as the run left them are the run's
        // own; any others are live data, as when a database has since filled a new data directory. Without a record, or
        // once reverting has altered the directory, only entries that the run did not create count.
        return children(path).findAny().isPresent()
                && !left.equals(states.now().of(tree))
                && ((left.isKnown() && !states.isReverting()) || !holdsOnlyNew(path));
    }

    private Stream<FilePath> children(FilePath directory) {
        return Stream.of(states.now().of(directory).get("entries").split("/", -1))
                .filter(name -> !name.isEmpty())
                .map(directory::child);
    }

    private boolean holdsOnlyNew(FilePath directory) {
        return children(directory)
                .allMatch(child -> holdsOnlyNew(child)
                        && is(
                                child,
                                history -> history.isNew()
                                        && history.changes().stream()
                                                .noneMatch(change -> history.has(change, Status.KEPT))));
    }

    private boolean hasOtherContent(FilePath directory) {
        return children(directory).anyMatch(this::staysInNewDirectory);
    }

    private boolean staysInNewDirectory(FilePath path) {
        SubjectHistory extraction = unpacked.get(path);
        if (histories.containsKey(path) && !mayRevert(path)) {
            return true;
        } else if (extraction != null) {
            return extraction.forecastPaths(Kind.LEAVES).anyMatch(left -> path.contains(left) && isForeign(left));
        }
        // A task that creates a directory also creates its parents, which are no subjects.
        return !histories.containsKey(path) && !ancestors.contains(path) && !uploaded.contains(path);
    }

    /** Whether a path among the unpacked ones is neither a new subject that is removed, nor part of one. */
    private boolean isForeign(FilePath path) {
        // Every path here is below one unpacked path. Below a second one, it comes from another archive that the run
        // has unpacked into the files of the first, and the reversal of that extraction removes it.
        return histories.containsKey(path)
                ? !mayRevert(path)
                : !ancestors.contains(path)
                        && Stream.concat(Stream.of(path), path.ancestors())
                                        .filter(unpacked::containsKey)
                                        .count()
                                < 2;
    }

    /** Returns the unpacked directories that stay although the directory around them is not new. */
    List<FilePath> unpackedWithOtherContent(SubjectHistory history) {
        return history.forecastPaths(Kind.REMOVES)
                .filter(path -> !history.isNew() && staysInNewDirectory(path))
                .toList();
    }

    /** Returns the secret files whose backups were deleted from that of a directory. */
    List<FilePath> secretsLostFromTrees() {
        return states.at(Moment.PRUNED).all().stream()
                .map(state -> new FilePath(state.subject()))
                .filter(secret -> secret.ancestors()
                        .anyMatch(above ->
                                histories.containsKey(above) && of(above).action() != Action.SKIP))
                .sorted(Comparator.comparing(FilePath::text))
                .toList();
    }

    /** Returns the first change of each subject that is as before the run. */
    List<Entry> alreadyRestored() {
        return histories.values().stream()
                .filter(history -> of(history.subject()).action() == Action.NOTHING)
                .map(history -> history.changes().getFirst())
                .toList();
    }

    /** Returns the packages that are still to be reverted. */
    List<PackageChange> pendingPackages() {
        return histories.values().stream()
                .filter(history -> mayRevert(history.subject())
                        && states.now().of(history.subject()).isKnown())
                .flatMap(history -> history.packageChange().filter(_ -> !isAsBefore(history)).stream())
                .toList();
    }
}
