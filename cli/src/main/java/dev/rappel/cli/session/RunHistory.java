package dev.rappel.cli.session;

import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.ledger.OpenHooks;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanDirectory;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.plan.resolve.WriteScope;
import dev.rappel.engine.plan.resume.DrainedHosts;
import dev.rappel.engine.platform.DurableFiles;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The current user's runs that have a journal.
 *
 * @param directory contains one directory per run, named so that they sort by time
 * @param former another such directory; see {@link StateDirectory#former}
 */
public record RunHistory(Path directory, Optional<Path> former) {
    public static final int MAX_RECENT = 5;

    /** How many runs are searched for unfinished ones. */
    private static final int MAX_SEARCHED = 20;

    private static final String RESUMED_BY = "resumed-by";

    public record Entry(Path journal, RecordedRun run) {
        /** Records that a new run continues this one, so that its fleet does not repeat the new run's work. */
        public void markResumedBy(Path newRun) throws Failure {
            Path marker = journal.resolveSibling(RESUMED_BY);
            try {
                Files.writeString(
                        marker,
                        name(newRun) + "\n",
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND,
                        StandardOpenOption.SYNC);
                DurableFiles.flushName(marker);
            } catch (IOException e) {
                throw Failure.of(Failure.Kind.REFUSED, "cannot write " + marker)
                        .because(e)
                        .help("nothing was touched; check free space and permissions");
            }
        }

        WriteScope scope() {
            return RunMarker.read(Objects.requireNonNull(journal.getParent()));
        }

        /** @throws Failure of kind LOCKED if the run's process is alive */
        public void requireEnded() throws Failure {
            if (run.state() instanceof RecordedRun.State.Running) {
                throw Failure.of(Failure.Kind.LOCKED, run.name() + " is still running")
                        .why("started by " + run.start().by())
                        .help("follow it with: rappel status");
            }
        }

        private List<String> resumedBy() throws Failure {
            Path marker = journal.resolveSibling(RESUMED_BY);
            try {
                return Files.exists(marker) ? Files.readAllLines(marker) : List.of();
            } catch (IOException e) {
                throw Failure.of(Failure.Kind.REFUSED, "cannot read " + marker).because(e);
            }
        }
    }

    public static RunHistory ofThisUser() {
        return of(StateDirectory.ofThisUser());
    }

    /** Returns the most recent runs whose journals are readable. */
    public List<Entry> recent() throws Failure {
        return recent(newestFirst(), MAX_RECENT);
    }

    /** Like {@link #recent}, without the runs that could not change a host. */
    List<Entry> recentOnHosts() throws Failure {
        return recent(onHosts(), MAX_RECENT);
    }

    List<Path> onHosts() throws Failure {
        return newestFirst().stream()
                .filter(run -> RunMarker.read(run) == WriteScope.HOSTS)
                .toList();
    }

    private static List<Entry> recent(List<Path> runs, int limit) {
        List<Entry> recent = new ArrayList<>();
        for (Path run : runs) {
            if (recent.size() == limit) {
                break;
            }
            try {
                readEntry(run).ifPresent(recent::add);
            } catch (Failure unreadable) {
                // `damaged` reports it.
            }
        }
        return recent;
    }

    /** Returns why the journals of recent runs cannot be read, newest first. */
    SequencedMap<Path, Failure> damaged() throws Failure {
        SequencedMap<Path, Failure> damaged = new LinkedHashMap<>();
        for (Path run : onHosts().stream().limit(MAX_RECENT).toList()) {
            try {
                var _ = readEntry(run);
            } catch (Failure unreadable) {
                damaged.put(run, unreadable);
            }
        }
        return damaged;
    }

    /** Whether one run was started after another. */
    boolean isNewer(Path run, Entry other) throws Failure {
        List<Path> order = newestFirst();
        return order.indexOf(run) < order.indexOf(other.journal().getParent());
    }

    /** Returns the latest run that could change a host and meets a condition. */
    Optional<Entry> latest(Predicate<RecordedRun> condition) throws Failure {
        for (Path runDirectory : onHosts()) {
            Optional<Entry> found = readEntry(runDirectory).filter(entry -> condition.test(entry.run()));
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the recent runs that have left changes half done, and that no later run has continued, repeated or rolled
     * back. An {@code exec} has no later tasks.
     */
    List<Entry> unfinished() throws Failure {
        List<Entry> unfinished = new ArrayList<>();
        List<RecordedRun> later = new ArrayList<>();
        for (Entry entry : recent(onHosts(), MAX_SEARCHED)) {
            RecordedRun run = entry.run();
            if (!run.isDone()
                    && run.hasChanges()
                    && !run.wasRefused()
                    && !run.isAdHoc()
                    && (later.stream().noneMatch(other -> supersedes(other, run))
                            || !dueHooks(run, later).isEmpty())
                    && withSuccessors(entry).size() == 1) {
                unfinished.add(entry);
            }
            later.add(run);
        }
        return unfinished;
    }

    /** Returns the latest of the recent runs whose changes are still in place and can be reverted. */
    public Optional<RecordedRun> latestUndoable() throws Failure {
        for (Entry entry : recent(onHosts(), MAX_SEARCHED)) {
            RecordedRun run = entry.run();
            if (run.isUndoable()
                    && !(run.state() instanceof RecordedRun.State.Running)
                    && !run.hasIrreversibleOutage()
                    && run.rollbackCommand(new KnownSecrets()).isEmpty()
                    && withSuccessors(entry).size() == 1) {
                return Optional.of(run);
            }
        }
        return Optional.empty();
    }

    /** Returns the latest {@link #unfinished} run of the same inventory whose changes are still on a host of the plan. */
    public Optional<Entry> unfinishedOnHostsOf(Plan plan) throws Failure {
        Set<String> hosts =
                plan.plays().stream().flatMap(play -> play.hosts().stream()).collect(Collectors.toSet());
        return unfinished().stream()
                .filter(entry -> PlanDirectory.inventories(entry.run().plan()).equals(PlanDirectory.inventories(plan))
                        && entry.run().entries().stream().anyMatch(change -> hosts.contains(change.on())))
                .findFirst();
    }

    /** Returns the run that has finished applying a saved plan, unless it has been undone. */
    Optional<RecordedRun> thatApplied(Plan saved) throws Failure {
        List<Path> marked = newestFirst().stream()
                .filter(run -> AppliedPlanMarker.exists(run, saved))
                .toList();
        List<Entry> latest = recent(marked, 1);
        return latest.isEmpty()
                ? Optional.empty()
                : Optional.of(withSuccessors(latest.getFirst()).getLast().run())
                        .filter(run -> run.isDone() && !run.isUndo());
    }

    /** Returns those of the named runs that have begun. */
    List<RecordedRun> begun(List<String> names) throws Failure {
        List<RecordedRun> begun = new ArrayList<>();
        for (String name : names) {
            readEntry(locate(name)).map(Entry::run).ifPresent(begun::add);
        }
        return begun;
    }

    /** Returns the later run that has repeated a stopped one or rolled it back. */
    public Optional<RecordedRun> supersededBy(RecordedRun stopped) throws Failure {
        List<RecordedRun> later = stopped.isDone() ? List.of() : since(stopped.began());
        // A repetition skips the hooks of hosts that it does not change.
        boolean needsResume = !dueHooks(stopped, later).isEmpty();
        return later.reversed().stream()
                .filter(other -> supersedes(other, stopped))
                .filter(other -> !needsResume || isRollback(other.plan(), stopped))
                .findFirst();
    }

    /** Returns the later run that has rolled a stopped one back. */
    public Optional<RecordedRun> rolledBackBy(RecordedRun stopped) throws Failure {
        return since(stopped.began()).stream()
                .filter(other -> supersedes(other, stopped) && isRollback(other.plan(), stopped))
                .findFirst();
    }

    /** Returns the runs that began after a time and could change a host. */
    public List<RecordedRun> since(Instant time) throws Failure {
        List<RecordedRun> later = new ArrayList<>();
        String oldest = StateDirectory.name(time, "");
        for (Path run : onHosts()) {
            if (name(run).compareTo(oldest) >= 0) {
                readEntry(run)
                        .map(Entry::run)
                        .filter(found -> found.began().isAfter(time))
                        .ifPresent(later::add);
            }
        }
        return later;
    }

    /** Returns the last of a fleet's runs that has begun, or the run of this history that has since resumed it. */
    public Optional<Entry> latestOf(StateDirectory fleet, List<String> runs) throws Failure {
        Optional<Entry> last = of(fleet).lastBegun(runs);
        return last.isEmpty() ? last : Optional.of(withSuccessors(last.get()).getLast());
    }

    /** Returns a run and those of this history that have continued it, oldest first. */
    public List<Entry> withSuccessors(Entry first) throws Failure {
        List<Entry> chain = new ArrayList<>();
        for (Optional<Entry> next = Optional.of(first);
                next.isPresent();
                next = lastBegun(next.get().resumedBy())) {
            chain.add(next.get());
        }
        return chain;
    }

    /** @throws Failure of kind STALE if another run has continued this one, whose ledger is therefore out of date */
    public void requireLatest(Entry entry) throws Failure {
        Entry latest = withSuccessors(entry).getLast();
        if (!latest.journal().equals(entry.journal())) {
            throw Failure.of(Failure.Kind.STALE, entry.run().name() + " has been continued in the meantime")
                    .why("by " + latest.run().name() + "; nothing was touched")
                    .help("see its state with: rappel status");
        }
    }

    private Path locate(String run) {
        return former.map(old -> old.resolve(run)).filter(Files::exists).orElse(directory.resolve(run));
    }

    private Optional<Entry> lastBegun(List<String> runs) throws Failure {
        for (String run : runs.reversed()) {
            Optional<Entry> found = readEntry(locate(run));
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    public static RunHistory of(StateDirectory state) {
        return state.runHistory();
    }

    /** Like {@link #named}, but empty for an unknown name. */
    public Optional<Entry> find(String name) throws Failure {
        // Checks on a timer soon repeat the three-character ID of a run that matters more.
        List<Path> runs = newestFirst().stream()
                .filter(run -> name(run).endsWith(name))
                .sorted(Comparator.comparing(run -> RunMarker.read(run) != WriteScope.HOSTS))
                .toList();
        for (Path run : runs) {
            Optional<Entry> found = readEntry(run);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /**
     * Finds a run by name.
     *
     * @param name the run name or a suffix of it, such as the three-character plan ID
     */
    public Entry named(String name) throws Failure {
        Optional<Entry> found = find(name);
        if (found.isPresent()) {
            return found.get();
        }
        String newest =
                newestFirst().stream().limit(MAX_RECENT).map(RunHistory::name).collect(Collectors.joining(", "));
        throw Failure.of(Failure.Kind.REFUSED, "unknown run " + name)
                .why("no journal with that name in " + directory)
                .help(newest.isEmpty() ? "" : "recent runs: " + newest);
    }

    static Optional<Entry> readEntry(Path run) throws Failure {
        Path journal = journalOf(run);
        return Files.exists(journal)
                ? RecordedRun.read(journal).map(read -> new Entry(journal, read))
                : Optional.empty();
    }

    static Path journalOf(Path run) {
        return run.resolve("journal.jsonl");
    }

    private static String name(Path run) {
        return String.valueOf(run.getFileName());
    }

    List<Path> newestFirst() throws Failure {
        List<Path> runs = new ArrayList<>(list(directory));
        if (former.filter(Files::isReadable).isPresent()) {
            runs.addAll(list(former.get()));
        }
        // A name has only the second of the start, and then a random ID.
        Map<Path, String> keys = runs.stream().collect(Collectors.toMap(run -> run, RunOrder::key));
        runs.sort(Comparator.comparing((Path run) -> keys.getOrDefault(run, ""))
                .thenComparingLong(run -> journalOf(run).toFile().lastModified())
                .thenComparing(RunHistory::name)
                .reversed());
        return runs;
    }

    private static List<Path> list(Path directory) throws Failure {
        if (!Files.exists(directory)) {
            return List.of();
        }
        try (Stream<Path> runs = Files.list(directory)) {
            return runs.toList();
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.REFUSED, "cannot list the runs in " + directory)
                    .because(e);
        }
    }

    /** Identifies the tasks and hosts of a run. Its variables may have been corrected since. */
    private static List<Object> work(RecordedRun run) {
        PlanRequest request = run.plan().request();
        return List.of(
                request.line(),
                PlanDirectory.inventories(run.plan()),
                request.task(),
                request.limit(),
                request.tags(),
                request.skipTags());
    }

    /** Whether a later run has repeated a stopped one, or is the rollback that it has offered. */
    static boolean supersedes(RecordedRun later, RecordedRun stopped) {
        return later.isDone()
                && !later.isUndo()
                && (work(later).equals(work(stopped)) || isRollback(later.plan(), stopped));
    }

    /**
     * Whether a plan is that of the rollback playbook which a run offers. The variables may differ from the offer, which
     * masks secrets. So may the name, if it imports the offered playbook.
     */
    public static boolean isRollback(Plan later, RecordedRun stopped) {
        return shareInventory(later, stopped.plan())
                && later.request().limit().equals(stopped.plan().request().limit())
                && stopped.next().stream()
                        .filter(command -> command.purpose() == NextCommand.Purpose.ROLLBACK)
                        .flatMap(command ->
                                ShippedFiles.installed()
                                        .namesOf(
                                                playbookName(command.arguments().get(1)))
                                        .stream())
                        .anyMatch(offered -> later.files().stream()
                                .anyMatch(file -> playbookName(file.path()).equals(offered)));
    }

    private static String playbookName(String path) {
        return path.substring(path.lastIndexOf('/') + 1).replaceFirst("\\.ya?ml$", "");
    }

    static boolean shareInventory(Plan one, Plan other) {
        return RunInputs.of(one).sharesInventoryWith(RunInputs.of(other));
    }

    /** Whether a later run has finished its own hooks on the host of a due hook, or has dismissed that hook. */
    static boolean hasSettled(RecordedRun later, RecordedRun run, OpenHooks due) {
        return (shareInventory(later.plan(), run.plan()) && later.hasClosedHooksOf(due.host()))
                || DrainedHosts.isDismissed(due, run.origin(), later.acceptances());
    }

    /** Omits the hooks that a later run has settled. */
    private static List<OpenHooks> dueHooks(RecordedRun run, List<RecordedRun> later) {
        return run.dueHooks().stream()
                .filter(open -> later.stream()
                        .noneMatch(other -> !other.name().equals(run.name()) && hasSettled(other, run, open)))
                .toList();
    }
}
