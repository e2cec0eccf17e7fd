package dev.rappel.engine.ledger;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Undo;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which changes of a host's open transaction a rollback reverts.
 *
 * <ol>
 *   <li>Once a service has been seen to serve with the play's changes and an irreversible act has then finished, the
 *       changes before that act stay: it may have migrated data that the old version cannot read.
 *   <li>A host that did not fail itself is not interrupted a second time.
 *   <li>Neither rule keeps an edit that no service has loaded, because it would take effect at an arbitrary later
 *       restart.
 * </ol>
 *
 * @param reverted the changes to revert, oldest first
 * @param kept the reversible changes that stay
 * @param irreversible the changes that cannot be reverted
 * @param pointOfNoReturn the act because of which changes stay
 */
public record RollbackScope(
        List<Entry> reverted, List<Entry> kept, List<Entry> irreversible, Optional<Entry> pointOfNoReturn) {

    public RollbackScope {
        reverted = List.copyOf(reverted);
        kept = List.copyOf(kept);
        irreversible = List.copyOf(irreversible);
    }

    /**
     * @param open the host's open transaction, oldest first
     * @param failed whether the host itself has failed
     */
    public static RollbackScope of(List<Entry> open, boolean failed) {
        int point = lastIndex(open, PointOfNoReturn::isPassedBy);
        int lastLoad = lastIndex(open, entry -> hasLoaded(entry, open));
        // The changes up to the last start before the point of no return stay. A stop between that start and the
        // irreversible act is still reverted, so that the service does not remain down.
        int loadedBefore = lastIndex(open.subList(0, point + 1), entry -> hasLoaded(entry, open));
        int finished = failed ? -1 : lastIndex(open, RollbackScope::needsSecondInterruption);
        Set<Entry> staying = new HashSet<>(open.subList(0, Math.max(loadedBefore, finished) + 1));
        if (lastLoad > point) {
            // The service was started again after the point of no return, as in: restart, edit, migrate, restart.
            // No edit from before that point is still waiting for a restart, so all of them stay.
            open.subList(0, point + 1).stream().filter(RollbackScope::isEdit).forEach(staying::add);
        }
        // An irreversible act may have made a new file the only copy of some data.
        open.subList(0, lastIndex(open, Entry::isIrreversible) + 1).stream()
                .filter(RollbackScope::mayRemoveData)
                .forEach(staying::add);
        List<Entry> reversible =
                open.stream().filter(entry -> !entry.isIrreversible()).toList();
        if (point >= 0
                && lastLoad == lastIndex(open, Entry::controlsService)
                && reversible.stream().filter(RollbackScope::isEdit).allMatch(staying::contains)) {
            // With no file to restore, reverting the stops and starts would only interrupt the service again.
            staying.addAll(reversible);
        }
        return new RollbackScope(
                reversible.stream().filter(entry -> !staying.contains(entry)).toList(),
                reversible.stream().filter(staying::contains).toList(),
                open.stream().filter(Entry::isIrreversible).toList(),
                point < 0 ? Optional.empty() : Optional.of(open.get(point)));
    }

    /** Returns the scope of an {@code undo}, which passes a point of no return once the operator has accepted that. */
    public static RollbackScope everything(List<Entry> entries) {
        Map<Boolean, List<Entry>> byKind = entries.stream().collect(Collectors.partitioningBy(Entry::isIrreversible));
        return new RollbackScope(
                byKind.getOrDefault(false, List.of()),
                List.of(),
                byKind.getOrDefault(true, List.of()),
                Optional.empty());
    }

    /** Returns the scope of the changes to some new paths and to the new directories above them. */
    public RollbackScope newPaths(Predicate<String> wanted) {
        Map<String, Act.Kind> first = new HashMap<>();
        reverted.forEach(entry -> entry.acts().forEach(act -> first.putIfAbsent(act.place(), act.kind())));
        List<String> named = first.keySet().stream()
                .filter(path -> path.startsWith("/") && wanted.test(path))
                .toList();
        Predicate<Act> selected = act -> first.get(act.place()) == Act.Kind.CREATE
                && named.stream()
                        .anyMatch(path ->
                                first.get(path) == Act.Kind.CREATE && (path + "/").startsWith(act.place() + "/"));
        Map<Boolean, List<Entry>> split = reverted.stream()
                .collect(Collectors.partitioningBy(entry -> isEdit(entry)
                        && entry.isInEffect()
                        && entry.acts().stream().anyMatch(selected)));
        return new RollbackScope(
                split.getOrDefault(true, List.of()), split.getOrDefault(false, List.of()), List.of(), Optional.empty());
    }

    /** Returns the edits that can still be restored if the services must not be touched: those after the last start. */
    public List<Entry> unloadedEdits() {
        long lastLoad = Stream.concat(reverted.stream(), irreversible.stream())
                .filter(Entry::loadsService)
                .mapToLong(Entry::id)
                .max()
                .orElse(-1);
        return reverted.stream()
                .filter(entry -> entry.id() > lastLoad && isEdit(entry))
                .toList();
    }

    /**
     * Returns the entries whose checkpoints describe the state that reverting these changes returns to: for each
     * machine and user, the last one that was taken no later than the first change.
     */
    public List<Entry> checkpointsFor(List<Entry> changes) {
        List<Entry> all = Stream.concat(kept.stream(), reverted.stream())
                .sorted(Comparator.comparingLong(Entry::id))
                .toList();
        Map<List<Object>, Entry> first = new LinkedHashMap<>();
        changes.stream()
                .filter(entry -> entry.undo() instanceof Undo.Steps)
                .forEach(entry -> first.putIfAbsent(access(entry), entry));
        return first.values().stream()
                .flatMap(change -> all.reversed().stream()
                        .filter(entry ->
                                entry.id() <= change.id() && access(entry).equals(access(change)))
                        .filter(entry -> entry.intent().checkpoint().isPresent())
                        .limit(1))
                .toList();
    }

    /** Whether the next change needs a new checkpoint, because a rollback could stop right before it. */
    public static boolean needsCheckpoint(List<Entry> open, String machine, RunAs user) {
        // A rollback that keeps some changes keeps those up to a start or restart. Consecutive edits are therefore
        // reverted together and share one checkpoint, but the first edit after a restart needs its own.
        for (Entry entry : open.reversed()) {
            if (entry.loadsService() || !entry.isInEffect()) {
                return true;
            }
            if (entry.intent().checkpoint().isPresent() && access(entry).equals(List.of(machine, user))) {
                return false;
            }
        }
        return true;
    }

    private static List<Object> access(Entry entry) {
        return List.of(entry.invocation().machine(), entry.invocation().user());
    }

    /** Returns why one of these changes cannot be reverted from what the journal holds; empty if it can. */
    public static Optional<String> whyUnrecorded(Entry entry, List<Entry> changes) {
        if (Stream.concat(entry.undoSteps().stream(), entry.restartSteps().stream())
                .anyMatch(StoredValues::isIncomplete)) {
            return Optional.of("its rollback needs a secret, which the journal does not hold");
        }

        return entry.invocation().has(Invocation.Trait.UNCHECKED_UNDO)
                        && !entry.undoSteps().isEmpty()
                        && changes.stream().anyMatch(later -> later.id() >= entry.id() && hasLoaded(later, changes))
                ? Optional.of("an older version of rappel did not record whether its data would still be readable")
                : Optional.empty();
    }

    private static boolean mayRemoveData(Entry entry) {
        return entry.invocation().has(Invocation.Trait.UNCHECKED_UNDO)
                && entry.acts().stream().anyMatch(act -> act.kind() == Act.Kind.CREATE);
    }

    private static boolean isEdit(Entry entry) {
        return entry.undo() instanceof Undo.Steps && !entry.controlsService();
    }

    /**
     * Whether a service has come up with the files as they were at this entry. A successful start does not show that
     * while a member that this or an earlier entry took down is not back.
     */
    private static boolean hasLoaded(Entry entry, List<Entry> open) {
        return entry.loadsService()
                && (entry.has(Entry.Mark.SERVED)
                        || (entry.hasSucceeded()
                                && open.stream()
                                        .noneMatch(other -> other.id() <= entry.id() && other.leavesMemberDown())));
    }

    private static boolean needsSecondInterruption(Entry entry) {
        return (entry.isGuarded() && !entry.leavesMemberDown()) || entry.has(Entry.Mark.MEMBER_RETURNED);
    }

    private static int lastIndex(List<Entry> entries, Predicate<Entry> wanted) {
        int index = entries.size() - 1;
        while (index >= 0 && !wanted.test(entries.get(index))) {
            index--;
        }
        return index;
    }
}
