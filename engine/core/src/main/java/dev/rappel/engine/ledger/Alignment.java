package dev.rappel.engine.ledger;

import dev.rappel.engine.ledger.Outline.PlayAddress;
import dev.rappel.engine.ledger.Outline.TaskAddress;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the tasks of a recorded playbook in the current one, which may have been edited since.
 *
 * <p>Tasks are paired by keys of decreasing strength: name and content, then either, then the module alone. Tasks that
 * share a key are paired in order if there are as many as before, and otherwise by their neighbours. If those do not
 * decide either, the recorded tasks are ambiguous: guessing could repeat a migration or skip one.
 */
public final class Alignment {
    /** @param group the index that its play has in the current playbook; empty if that play is gone */
    private record Candidate(TaskIndex position, Optional<Integer> group, TaskAddress address) {}

    private final Outline current;
    private final Pairing<Integer> plays;
    private final Pairing<Candidate> tasks;
    private final Map<TaskIndex, TaskIndex> moved = new HashMap<>();
    private final Set<TaskIndex> ambiguous = new HashSet<>();

    private Alignment(Outline recorded, Outline current) {
        this.current = current;
        this.plays = pairPlays(recorded, current);
        this.tasks = new Pairing<>(candidates(recorded, plays::partnerOf), candidates(current, Optional::of));
        pairTasks();
        tasks.pairs().forEach((before, now) -> moved.put(before.position(), now.position()));
        tasks.undecided().forEach(candidate -> ambiguous.add(candidate.position()));
    }

    /**
     * Returns the ledger with its positions translated to the current playbook.
     *
     * @throws Failure of kind REFUSED if a task that has changed a host cannot be identified
     */
    public static Ledger align(Ledger ledger, Outline current) throws Failure {
        return !ledger.isResumed() || ledger.outline().equals(current)
                ? ledger.with(current)
                : new Alignment(ledger.outline(), current).translate(ledger);
    }

    /**
     * Returns the changes of another run at their positions in the current playbook, without those of removed tasks.
     *
     * @throws Failure of kind REFUSED if one of their tasks cannot be identified
     */
    public static List<InheritedChange> align(List<InheritedChange> changes, Outline recorded, Outline current)
            throws Failure {
        if (recorded.equals(current)) {
            return changes;
        }
        Alignment alignment = new Alignment(recorded, current);
        alignment.requireUnambiguous(
                changes.stream().map(InheritedChange::entry).toList());
        return alignment.translate(changes);
    }

    /**
     * Returns those changes of another job whose tasks the current playbook has too, at their positions in it. A command
     * that was cut off needs the same arguments, as in a repeated {@code exec}. Any other change needs its whole play, as
     * in a playbook that imports the other.
     */
    public static List<InheritedChange> shared(List<InheritedChange> changes, Outline recorded, Outline current) {
        List<InheritedChange> shared = new ArrayList<>();
        for (InheritedChange change : changes) {
            Place place = change.entry().place();
            if (place.task() == Place.REMOVED) {
                continue;
            }
            PlayAddress play = recorded.plays().get(place.play());
            Optional<TaskIndex> position = positionInSamePlay(play, place.task(), current);
            if (position.isEmpty() && change.role() == InheritedChange.Role.CUT_OFF) {
                position = positionOfSameCall(play.tasks().get(place.task()), current);
            }
            position.map(at -> new Place(at.play(), at.task(), place.iteration(), place.host(), place.title()))
                    .ifPresent(moved -> shared.add(change.with(change.entry().at(moved))));
        }
        return shared;
    }

    private static Optional<TaskIndex> positionInSamePlay(PlayAddress play, int task, Outline current) {
        int index = current.plays().indexOf(play);
        return index < 0 ? Optional.empty() : Optional.of(new TaskIndex(index, task));
    }

    private static Optional<TaskIndex> positionOfSameCall(TaskAddress call, Outline current) {
        return candidates(current, Optional::of).stream()
                .filter(task -> task.address().module().equals(call.module())
                        && task.address().content().equals(call.content()))
                .map(Candidate::position)
                .findFirst();
    }

    private List<InheritedChange> translate(List<InheritedChange> changes) {
        return changes.stream()
                .map(change ->
                        change.with(change.entry().at(translate(change.entry().place()))))
                .filter(change -> change.entry().place().task() != Place.REMOVED)
                .toList();
    }

    private static Pairing<Integer> pairPlays(Outline recorded, Outline current) {
        Pairing<Integer> pairing = new Pairing<>(indexes(recorded), indexes(current));
        List<Function<PlayAddress, Object>> keys = List.of(
                play -> play,
                PlayAddress::tasks,
                play -> List.of(play.name(), modules(play)),
                PlayAddress::name,
                Alignment::modules,
                _ -> true);
        for (Function<PlayAddress, Object> key : keys) {
            pairing.pairEqualGroups(
                    index -> Optional.of(key.apply(recorded.plays().get(index))),
                    index -> Optional.of(key.apply(current.plays().get(index))));
        }
        return pairing;
    }

    private static List<Integer> indexes(Outline outline) {
        return IntStream.range(0, outline.plays().size()).boxed().toList();
    }

    private static List<String> modules(PlayAddress play) {
        return play.tasks().stream().map(TaskAddress::module).toList();
    }

    private static List<Candidate> candidates(Outline outline, Function<Integer, Optional<Integer>> group) {
        List<Candidate> candidates = new ArrayList<>();
        for (int play : indexes(outline)) {
            List<TaskAddress> addresses = outline.plays().get(play).tasks();
            for (int task = 0; task < addresses.size(); task++) {
                candidates.add(new Candidate(new TaskIndex(play, task), group.apply(play), addresses.get(task)));
            }
        }
        return candidates;
    }

    private void pairTasks() {
        tasks.pairOrHold(task -> key(task, task.group(), task.address().content(), Optional.of(task.address())));
        tasks.pairOrHold(task -> key(task, task.address().content(), Optional.of(task.address())));
        tasks.pairOrHold(task -> key(task, task.group(), task.address().content()));
        tasks.pairOrHold(task -> key(task, task.group(), task.address().name()));
        tasks.pairOrHold(task -> key(task, task.address().name()));
        tasks.pairHeldByNeighbours();
        Pairing.Key<Candidate> module = task -> key(task, task.group());
        if (tasks.recorded().stream().allMatch(task -> task.address().content().isEmpty())) {
            // Without content, nothing shows that an unnamed task is not among those with its module.
            tasks.pairOrHold(module);
            tasks.pairHeldByNeighbours();
        } else {
            tasks.pairEqualGroups(module, module);
        }
    }

    /** Returns the task's module and the given parts, or empty if one of them is. */
    private static Optional<Object> key(Candidate task, Optional<?>... parts) {
        return Stream.of(parts).allMatch(Optional::isPresent)
                ? Optional.of(List.of(task.address().module(), List.of(parts)))
                : Optional.empty();
    }

    private Ledger translate(Ledger ledger) throws Failure {
        if (ledger.undoing().isEmpty()) {
            requireUnambiguous(ledger.entries());
        }
        List<BatchFailure> failures = new ArrayList<>();
        for (BatchFailure failure : ledger.failures()) {
            failures.add(translate(failure));
        }
        return new Ledger(
                ledger.origin(),
                current,
                ledger.entries().stream()
                        .map(entry -> entry.at(translate(entry.place())))
                        .toList(),
                ledger.outcomes().stream()
                        .map(outcome -> outcome.at(translate(outcome.place())))
                        .filter(outcome -> outcome.place().task() != Place.REMOVED)
                        .toList(),
                ledger.phases().stream().map(this::translate).toList(),
                ledger.safeguards(),
                ledger.batches().stream()
                        .map(batch -> new Ledger.Batch(
                                plays.partnerOf(batch.play()).orElse(Place.REMOVED),
                                batch.hosts(),
                                batch.pinned(),
                                batch.ended()))
                        .toList(),
                failures,
                ledger.undoing(),
                ledger.lookups().stream()
                        .map(lookup -> new Ledger.Lookup(translate(lookup.place()), lookup.result()))
                        .filter(lookup -> lookup.place().task() != Place.REMOVED)
                        .toList(),
                ledger.records(),
                ledger.due().stream().map(this::translate).toList(),
                ledger.undoOptions(),
                ledger.leftOut(),
                ledger.playbookRollback(),
                ledger.openHooks().stream()
                        .map(open -> new OpenHooks(
                                open.host(),
                                plays.partnerOf(open.play()).orElse(Place.REMOVED),
                                open.stage(),
                                open.titles()))
                        .toList(),
                ledger.totals(),
                translate(ledger.inherited()));
    }

    private Ledger.DueBlocks translate(Ledger.DueBlocks due) {
        int play = translate(due.play(), Place.REMOVED).play();
        return new Ledger.DueBlocks(
                due.host(), play, translate(due.blocks(), due.play(), play).orElse(List.of()), due.titles());
    }

    /** Returns empty if one of the blocks has been removed or moved to another play. */
    private Optional<List<BatchFailure.OpenBlock>> translate(List<BatchFailure.OpenBlock> recorded, int from, int to) {
        List<BatchFailure.OpenBlock> blocks = new ArrayList<>();
        for (BatchFailure.OpenBlock block : recorded) {
            List<TaskIndex> bounds = Stream.of(block.start(), block.always(), block.end() - 1)
                    .map(task -> translate(from, task))
                    .toList();
            if (bounds.stream().anyMatch(bound -> bound.task() == Place.REMOVED || bound.play() != to)) {
                return Optional.empty();
            }
            blocks.add(new BatchFailure.OpenBlock(
                    bounds.get(0).task(), bounds.get(1).task(), bounds.get(2).task() + 1));
        }
        return Optional.of(blocks);
    }

    private void requireUnambiguous(List<Entry> changes) throws Failure {
        List<String> titles = changes.stream()
                .map(Entry::place)
                .filter(place -> ambiguous.contains(place.taskIndex()))
                .map(place -> "\"" + place.title() + "\"")
                .distinct()
                .toList();
        if (!titles.isEmpty()) {
            throw refusal("several tasks now look like " + String.join(", ", titles)
                    + ", so it is ambiguous which of them has already run");
        }
    }

    private static Failure refusal(String why) {
        return Failure.of(Failure.Kind.REFUSED, "the edited playbook cannot be matched with the run")
                .why(why + "; nothing was touched")
                .help("give the new tasks names of their own, or restore the playbook; then resume again");
    }

    private TaskIndex translate(int play, int task) {
        TaskIndex position = moved.get(new TaskIndex(play, task));
        // The changes of a task that is gone can still be rolled back, with the variables of some play.
        return position != null
                ? position
                : new TaskIndex(
                        plays.partnerOf(play)
                                .orElse(Math.min(play, current.plays().size() - 1)),
                        Place.REMOVED);
    }

    private Place translate(Place place) {
        TaskIndex position = translate(place.play(), place.task());
        return new Place(position.play(), position.task(), place.iteration(), place.host(), place.title());
    }

    private Ledger.Phase translate(Ledger.Phase phase) {
        TaskIndex position = translate(phase.play(), phase.task());
        return new Ledger.Phase(phase.host(), position.play(), position.task(), phase.module(), phase.result());
    }

    private BatchFailure translate(BatchFailure failure) throws Failure {
        TaskIndex failed = translate(failure.play(), failure.task());
        List<BatchFailure.HostState> hosts = new ArrayList<>();
        for (BatchFailure.HostState host : failure.hosts()) {
            List<BatchFailure.OpenBlock> blocks = translate(host.blocks(), failure.play(), failed.play())
                    .orElseThrow(() -> refusal("a block whose `always` is still due has been removed or moved"));
            hosts.add(new BatchFailure.HostState(host.host(), host.failure(), host.crashed(), blocks));
        }
        return new BatchFailure(failed.play(), failed.task(), hosts);
    }
}
